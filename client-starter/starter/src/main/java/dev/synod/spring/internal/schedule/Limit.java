package dev.synod.spring.internal.schedule;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lets a number of calls run at once. The others wait for their turn, without a thread. */
public final class Limit {

    private final int most;
    private final Function<CallOrder, CompletableFuture<Boolean>> counted;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int running;

    /** Whether a thread is starting calls. One that ends at once then does not start the next one recursively. */
    private boolean isStarting;

    private Limit(int most, Function<CallOrder, CompletableFuture<Boolean>> counted) {
        this.most = most;
        this.counted = counted;
    }

    /** One call after the other, however long each takes. */
    public static Limit oneAtATime() {
        return new Limit(1, CallOrder::over);
    }

    /** So many calls at once, not counting hung ones. */
    public static Limit of(int most) {
        return new Limit(most, CallOrder::overOrHung);
    }

    /** Runs a quick action when it is the order's turn. */
    public void admit(CallOrder order, Runnable begin) {
        synchronized (this) {
            waiting.add(() -> {
                var unused = counted.apply(order).thenRun(this::ended);
                begin.run();
            });
        }
        startWaiting();
    }

    private void ended() {
        synchronized (this) {
            running--;
        }
        startWaiting();
    }

    private void startWaiting() {
        for (var next = take(false); next != null; next = take(true)) {
            next.run();
        }
    }

    private synchronized @Nullable Runnable take(boolean isStarter) {
        if (isStarting && !isStarter) {
            return null;
        }
        var next = running < most ? waiting.poll() : null;
        isStarting = next != null;
        running += isStarting ? 1 : 0;
        return next;
    }
}
