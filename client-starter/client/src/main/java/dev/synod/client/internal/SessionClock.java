package dev.synod.client.internal;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import java.util.function.Supplier;

/**
 * Remembers what the cluster has said that a session knows. The session's commands then go without the thread's causal
 * context if it has nothing new. Otherwise each node would store, read and merge up to 2 KB for no change.
 */
final class SessionClock {

    private CausalContext known = CausalContext.EMPTY;

    /** Sends a command that names the session. If it succeeds, the thread's context is the session's clock. */
    <T> T command(Supplier<T> request) {
        T answer = send(request);
        remember(CausalContextHolder.current());
        return answer;
    }

    /** Sends a release. That also succeeds if the hold is gone, and then the session has learned nothing. */
    void release(Runnable request) {
        send(() -> {
            request.run();
            return true;
        });
    }

    /** As {@link #release}, with a result. */
    <T> T send(Supplier<T> request) {
        var ofThread = CausalContextHolder.current();
        if (ofThread.isEmpty() || !knows(ofThread)) {
            return request.get();
        }
        CausalContextHolder.replace(CausalContext.EMPTY);
        try {
            return request.get();
        } finally {
            if (CausalContextHolder.current().isEmpty()) { // no answer has brought the session's clock
                CausalContextHolder.replace(ofThread);
            }
        }
    }

    private synchronized boolean knows(CausalContext context) {
        return known.lamport().compareTo(context.lamport()) >= 0 && known.vector().dominates(context.vector());
    }

    /** The answers of several threads may come in any order. */
    private synchronized void remember(CausalContext answered) {
        if (!knows(answered)) {
            known = answered;
        }
    }
}
