package dev.synod.spring.adapter;

import dev.synod.spring.internal.transaction.TransactionEnd;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the locks that were unlocked in a transaction that has not ended. A shutdown still waits for their work. */
final class PendingHolds {

    private final AtomicInteger count = new AtomicInteger();

    /** Counts the lock until this thread's transaction has ended, unless it is lost. Call it before the release. */
    void add(LimitedHold hold) {
        if (hold.isValid()) {
            count.incrementAndGet();
            TransactionEnd.afterCompletion(status -> count.decrementAndGet());
        }
    }

    int count() {
        return count.get();
    }
}
