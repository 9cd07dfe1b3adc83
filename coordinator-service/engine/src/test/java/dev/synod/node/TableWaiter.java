package dev.synod.node;

import dev.synod.service.RequestWaiter;
import java.util.concurrent.CompletableFuture;

/** Waits while the time of a {@link Table} passes. There is always room for one who waits. */
public class TableWaiter implements RequestWaiter {

    private final Table table;
    private final Runnable meanwhile;
    private final Runnable afterwards;
    private boolean hasWaited;

    /** @param meanwhile happens once, when a request first waits for a change */
    public TableWaiter(Table table, Runnable meanwhile) {
        this(table, meanwhile, () -> {});
    }

    /** @param afterwards happens after each wait for a change, before the request goes on */
    TableWaiter(Table table, Runnable meanwhile, Runnable afterwards) {
        this.table = table;
        this.meanwhile = meanwhile;
        this.afterwards = afterwards;
    }

    @Override
    public long nanos() {
        return table.all().getFirst().status().lastTurnNanos();
    }

    @Override
    public <T> T join(CompletableFuture<T> answer) {
        return table.wait(answer);
    }

    @Override
    public boolean enter() {
        return true;
    }

    @Override
    public void leave() {
        // There is always room.
    }

    @Override
    public <T> Waited<T> await(CompletableFuture<T> change) {
        if (!hasWaited) {
            hasWaited = true;
            meanwhile.run();
        }
        var answer = table.wait(change);
        afterwards.run();
        return new Waited.Answered<>(answer);
    }
}
