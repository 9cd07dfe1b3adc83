package dev.synod.server.http;

import com.netflix.concurrency.limits.limit.AIMDLimit;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.server.rest.http.ClientPlaces;
import dev.synod.server.rest.http.ClientRoom;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * Decides how many requests an instance serves at once, the more important ones first. While ordinary requests take
 * long, it admits fewer of them: then the others are refused quickly instead of waiting as well.
 */
public final class Admission {

    static final Problem FULL = Problem.of(
            ProblemType.OVERLOADED,
            "This instance has too many requests, so nothing was done. Try again later, or another instance.",
            Map.of());

    /** When ordinary requests take longer than this, there are too many at once. */
    private static final Duration SLOW = Duration.ofMillis(70);

    /** So many are admitted however long they take, because the other nodes may be far away. */
    private static final int FEWEST = 64;

    private final ClientPlaces places = new ClientPlaces();

    /** Large bodies take time to arrive, so these requests have places of their own. */
    private final ClientPlaces sending = new ClientPlaces();

    /** How many places the requests of {@link RequestPriority#KEEPING} have. Keep-alives wait there for each other. */
    private final AtomicInteger keeping = new AtomicInteger();

    private final LongAdder refused = new LongAdder();
    private final HeapLimits limits;
    private final ClientRoom bodies;
    private final AIMDLimit ordinary;

    Admission(HeapLimits limits) {
        this.limits = limits;
        bodies = new ClientRoom(limits.bodyBytes());
        int most = RequestPriority.ORDINARY.share(limits.requests());
        ordinary = AIMDLimit.newBuilder()
                .timeout(SLOW.toNanos(), TimeUnit.NANOSECONDS)
                .minLimit(Math.min(FEWEST, most))
                .initialLimit(most)
                .maxLimit(most)
                .build();
    }

    HeapLimits limits() {
        return limits;
    }

    /** The memory for large bodies, in bytes. */
    ClientRoom bodies() {
        return bodies;
    }

    /** How many requests have got no place. */
    double refused() {
        return refused.sum();
    }

    private int most(RequestPriority priority) {
        int share = priority.share(limits.requests());
        return priority == RequestPriority.ORDINARY ? Math.min(share, ordinary.getLimit() + keeping.get()) : share;
    }

    /**
     * The priority that a request gets. Anybody can write the first line of a keep-alive, so the last places need known
     * credentials. Those are checked only if no other place is left.
     *
     * @param claimed the priority of its first line
     * @param isKnown whether the request comes from a known caller
     */
    RequestPriority priority(RequestPriority claimed, BooleanSupplier isKnown) {
        var lower = RequestPriority.UNAUTHENTICATED;
        boolean needsReservedPlace = claimed.compareTo(lower) > 0 && places.taken() >= most(lower);
        return needsReservedPlace && !isKnown.getAsBoolean() ? lower : claimed;
    }

    /** How many such requests may wait for a place. The last of them waits about twice as long as a request takes. */
    int longestQueue(RequestPriority priority) {
        return 2 * most(priority);
    }

    /** Takes a place for a request; false if there is none. */
    boolean enter(RequestSlot slot, RequestPriority priority) {
        boolean hasEntered = slot.enter(places, most(priority));
        if (hasEntered && priority == RequestPriority.KEEPING) {
            keeping.incrementAndGet();
            slot.whenItLeaves(keeping::decrementAndGet);
        }
        return hasEntered;
    }

    /** Takes a place for a request with a large body; false if there is none. */
    boolean enterLarge(RequestSlot slot) {
        return slot.enter(sending, limits.sending());
    }

    void countRefusal() {
        refused.increment();
    }

    /** Notes how long a request took, if it did not wait for a change or for a slow client. */
    void served(RequestSlot slot, RequestPriority priority) {
        if (priority == RequestPriority.ORDINARY) {
            slot.serviceNanos().ifPresent(this::took);
        }
    }

    /** Notes how many nanoseconds an ordinary request took. Among few, a slow one is no reason to admit fewer. */
    void took(long nanos) {
        int taken = places.taken();
        if (nanos <= SLOW.toNanos() || taken - keeping.get() > FEWEST) {
            ordinary.onSample(0, nanos, taken, false);
        }
    }
}
