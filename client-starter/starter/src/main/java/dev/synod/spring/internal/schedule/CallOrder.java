package dev.synod.spring.internal.schedule;

import dev.synod.client.Lease;
import dev.synod.spring.internal.call.LeaseSource;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One call of a method that somebody has asked for: for a firing, for a key, or just under the lead. The runner calls
 * the bean's proxy, and the method's guard finds the order there.
 */
public final class CallOrder {

    private final LeaseSource source;
    private final String what;
    private final CompletableFuture<Boolean> over = new CompletableFuture<>();
    private final CompletableFuture<Boolean> overOrHung = new CompletableFuture<>();

    /** How many are not done with it: its caller, and the work, which may go on in another thread. */
    private final AtomicInteger open = new AtomicInteger(1);

    /**
     * @param source gives the call its lease
     * @param what for people, such as "the call for the key acme"
     */
    public CallOrder(LeaseSource source, String what) {
        this.source = source;
        this.what = what;
    }

    /** A source whose calls are runs of a job. */
    public interface OfRun {

        /** The fencing token of the call's run; empty if it has none. */
        OptionalLong runToken(Lease lease);
    }

    public LeaseSource source() {
        return source;
    }

    String what() {
        return what;
    }

    /** Completes when the call has ended, was never made, or was given up by force. */
    public CompletableFuture<Boolean> over() {
        return over;
    }

    /** As {@link #over}, but also completes when the call hangs: from then on, nothing else waits for it. */
    public CompletableFuture<Boolean> overOrHung() {
        return overOrHung;
    }

    void hold() {
        open.incrementAndGet();
    }

    void release() {
        if (open.decrementAndGet() == 0) {
            end();
        }
    }

    void end() {
        over.complete(true);
        overOrHung.complete(true);
    }
}
