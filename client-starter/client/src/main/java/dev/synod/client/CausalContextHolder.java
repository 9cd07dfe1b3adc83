package dev.synod.client;

import dev.synod.api.clock.CausalContext;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the causal context of the current thread: the events that it knows of. A request to Synod sends the context
 * unless its session knows it, and each answer extends it. Code that hands work to another thread or process has to
 * pass the context on.
 */
public final class CausalContextHolder {

    private static final Logger LOG = LoggerFactory.getLogger(CausalContextHolder.class);
    private static final ThreadLocal<CausalContext> KNOWN = new ThreadLocal<>();

    private CausalContextHolder() {}

    /** The context of the current thread; empty if it knows of no events. */
    public static CausalContext current() {
        var known = KNOWN.get();
        return known == null ? CausalContext.EMPTY : known;
    }

    /** Merges another context into the current thread's. */
    public static void learn(CausalContext context) {
        if (!context.isEmpty()) {
            KNOWN.set(current().merge(context));
        }
    }

    /**
     * Replaces the thread's context with that of Synod's answer to a request that sent the whole context. The answer
     * leaves out processes that have ended; otherwise a long-lived thread would collect more and more of them.
     *
     * @param answered ignored if empty
     */
    public static void answered(CausalContext answered) {
        if (!answered.isEmpty()) {
            KNOWN.set(answered);
        }
    }

    /** Runs {@code work} with the given context, and then restores the thread's own. */
    public static <T> T with(CausalContext context, Supplier<T> work) {
        var before = KNOWN.get();
        replace(context);
        try {
            return work.get();
        } finally {
            if (before == null) {
                KNOWN.remove();
            } else {
                KNOWN.set(before);
            }
        }
    }

    /** As {@link #with}, for work without a result. */
    public static void runWith(CausalContext context, Runnable work) {
        with(context, () -> {
            work.run();
            return context;
        });
    }

    /**
     * Sends a request. If Synod rejects the thread's context, clears the context and sends the request once more: the
     * context came from a process that uses another cluster, or from before this cluster was set up again.
     */
    public static <T> T telling(Supplier<T> request) {
        try {
            return request.get();
        } catch (SynodException.Refused refused) {
            if (current().isEmpty() || !refused.isOf(CausalContext.HEADER)) {
                throw refused;
            }
            LOG.warn("Synod rejected the causal context, which is cleared: {}", refused.getMessage());
            replace(CausalContext.EMPTY);
            return request.get();
        }
    }

    /**
     * Replaces the context of the current thread. For code that carries contexts between threads. A context that is too
     * long for a header loses the names of its processes; only other clients of Synod make such contexts.
     */
    public static void replace(CausalContext context) {
        if (context.isEmpty()) {
            KNOWN.remove();
        } else {
            KNOWN.set(context.isShort() ? context : context.withoutProcesses());
        }
    }
}
