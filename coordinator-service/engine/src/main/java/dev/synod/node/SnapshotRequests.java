package dev.synod.node;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The clients that want a snapshot. A node applies nothing while it makes one. So it rests after each, or clients could
 * keep a president from all other work.
 */
final class SnapshotRequests {

    /** The rest is so many times as long as the last snapshot took. */
    private static final int REST = 4;

    private final SnapshotService snapshots;
    private final NodeClock clock;
    private final List<CompletableFuture<Snapshot>> waiting = new ArrayList<>();
    private long restEnds;
    private boolean isMaking;

    SnapshotRequests(SnapshotService snapshots, NodeClock clock) {
        this.snapshots = snapshots;
        this.clock = clock;
        restEnds = clock.nanos();
    }

    void add(CompletableFuture<Snapshot> made) {
        waiting.add(made);
        serve();
    }

    /** Makes one snapshot for all that wait, if the rest is over. It also serves those that come while it is made. */
    void serve() {
        if (waiting.isEmpty() || isMaking || clock.nanos() - restEnds < 0) {
            return;
        }
        isMaking = true;
        long begun = clock.nanos();
        snapshots.make(snapshot -> {
            long now = clock.nanos();
            restEnds = now + REST * (now - begun);
            isMaking = false;
            waiting.forEach(made -> made.complete(snapshot));
            waiting.clear();
        });
    }

    /** Tells all that wait that the node has ended. */
    void failAll() {
        waiting.forEach(made -> made.completeExceptionally(new IllegalStateException("the node has ended")));
        waiting.clear();
    }
}
