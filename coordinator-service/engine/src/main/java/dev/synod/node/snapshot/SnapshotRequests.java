package dev.synod.node.snapshot;

import dev.synod.node.port.NodeClock;
import dev.synod.node.port.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The clients that want a snapshot. A node applies nothing while it reads its state for one. So it rests after each, or
 * clients could keep a president from all other work.
 */
public final class SnapshotRequests {

    /** The rest is so many times as long as the last snapshot took. */
    private static final int REST = 4;

    private final SnapshotService snapshots;
    private final NodeClock clock;
    private final List<CompletableFuture<Snapshot>> waiting = new ArrayList<>();
    private long restEnds;
    private boolean isMaking;

    public SnapshotRequests(SnapshotService snapshots, NodeClock clock) {
        this.snapshots = snapshots;
        this.clock = clock;
        restEnds = clock.nanos();
    }

    public void add(CompletableFuture<Snapshot> made) {
        waiting.add(made);
        serve();
    }

    /**
     * Makes one snapshot for all that wait, if the rest is over. Those that come meanwhile get the next one: they may
     * have seen later decrees.
     */
    public void serve() {
        waiting.removeIf(CompletableFuture::isDone); // their clients have given up
        if (waiting.isEmpty() || isMaking || clock.nanos() - restEnds < 0) {
            return;
        }
        isMaking = true;
        var served = List.copyOf(waiting);
        long begun = clock.nanos();
        snapshots.make(snapshot -> {
            long now = clock.nanos();
            restEnds = now + REST * (now - begun);
            isMaking = false;
            served.forEach(made -> made.complete(snapshot));
            waiting.removeIf(CompletableFuture::isDone);
        });
    }

    /** Tells all that wait that the node has ended. */
    public void failAll() {
        waiting.forEach(made -> made.completeExceptionally(new IllegalStateException("the node has ended")));
        waiting.clear();
    }
}
