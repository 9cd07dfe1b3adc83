package dev.synod.server.rest.connection;

import com.netflix.concurrency.limits.limit.AIMDLimit;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.server.rest.http.ClientPlaces;
import dev.synod.server.rest.http.ProblemResponses;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.apache.tomcat.util.net.SocketWrapperBase;
import tools.jackson.databind.json.JsonMapper;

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

    /** Large bodies arrive while a thread waits for them, so these requests have places of their own. */
    private final ClientPlaces sending = new ClientPlaces();

    /** How many places the requests of {@link RequestPriority#KEEPING} have. Keep-alives wait there for each other. */
    private final AtomicInteger keeping = new AtomicInteger();

    private final LongAdder refused = new LongAdder();
    private final HeapLimits limits;
    private final LargeBuffers largeBuffers;
    private final Predicate<HttpServletRequest> isKnown;
    private final AIMDLimit ordinary;
    private final byte[] refusal;

    /** For a port at which nobody authenticates. */
    public Admission(HeapLimits limits, JsonMapper mapper) {
        this(limits, mapper, request -> true);
    }

    /** @param isKnown whether a request comes from a known caller, by its header; it must not block */
    public Admission(HeapLimits limits, JsonMapper mapper, Predicate<HttpServletRequest> isKnown) {
        this.limits = limits;
        this.isKnown = isKnown;
        largeBuffers = new LargeBuffers(limits.requests());
        int most = RequestPriority.ORDINARY.share(limits.requests());
        ordinary = AIMDLimit.newBuilder()
                .timeout(SLOW.toNanos(), TimeUnit.NANOSECONDS)
                .minLimit(Math.min(FEWEST, most))
                .initialLimit(most)
                .maxLimit(most)
                .build();
        var json = mapper.writeValueAsString(FULL);
        refusal = ("HTTP/1.1 %d \r\nContent-Type: %s\r\nRetry-After: %s\r\nConnection: close\r\n"
                        + "Content-Length: %d\r\n\r\n%s")
                .formatted(
                        FULL.status(),
                        ProblemResponses.CONTENT_TYPE,
                        ProblemResponses.retryAfter(),
                        json.length(),
                        json)
                .getBytes(StandardCharsets.US_ASCII);
    }

    HeapLimits limits() {
        return limits;
    }

    LargeBuffers largeBuffers() {
        return largeBuffers;
    }

    /** The requests that were refused before Tomcat saw them. */
    public double refused() {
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
     * @param coming how many others will soon take a place
     */
    RequestPriority priority(RequestPriority claimed, HttpServletRequest request, int coming) {
        var lower = RequestPriority.UNAUTHENTICATED;
        boolean needsReservedPlace = claimed.compareTo(lower) > 0 && places.taken() + coming >= most(lower);
        return needsReservedPlace && !isKnown.test(request) ? lower : claimed;
    }

    /**
     * Whether a request that can wait in a queue must do so. It leaves an eighth of the places to those that cannot.
     * Otherwise the queue would get each place that becomes free.
     *
     * @param coming how many others will soon take one
     */
    boolean mustWait(RequestPriority priority, int coming) {
        return refuses(priority, coming + most(priority) / 8);
    }

    /** How many such requests may wait for a place. The last of them waits about twice as long as a request takes. */
    int longestQueue(RequestPriority priority) {
        return 2 * most(priority);
    }

    /** Takes a place for the connection's next request; false if there is none. */
    boolean enter(ServedConnection connection, RequestPriority priority) {
        boolean hasEntered = connection.enter(places, most(priority), 0);
        if (hasEntered && priority == RequestPriority.KEEPING) {
            keeping.incrementAndGet();
            connection.whenItLeaves(keeping::decrementAndGet);
        }
        return hasEntered;
    }

    /** Takes a place for a request whose body of so many bytes may not have arrived yet; false if there is none. */
    boolean enterLarge(ServedConnection connection, long bytes) {
        return connection.enter(sending, limits.sending(), bytes);
    }

    /**
     * Whether large requests are in service, and may soon have half of their places.
     *
     * @param coming how many others may soon take one
     */
    boolean isBusyWithLarge(int coming) {
        return sending.taken() > 0 && sending.taken() + coming >= limits.sending() / 2;
    }

    /**
     * Whether a large request finds no place, even if a slow client leaves.
     *
     * @param coming how many others will soon take one
     */
    boolean refusesLarge(int coming) {
        return sending.taken() + coming >= limits.sending() && !sending.makeRoom();
    }

    /**
     * Whether even requests of lower importance find a place.
     *
     * @param coming how many others will soon take one
     */
    boolean isQuiet(int coming) {
        return places.taken() + coming < Math.min(most(RequestPriority.WAITING), most(RequestPriority.ORDINARY));
    }

    /**
     * Whether such a request finds no place, even if a slow client leaves.
     *
     * @param coming how many others will soon take one
     */
    boolean refuses(RequestPriority priority, int coming) {
        return places.taken() + coming >= most(priority) && !places.makeRoom();
    }

    /** Refuses the request in the socket's buffer. Returns false if the client has gone, or reads no answers. */
    boolean refuse(SocketWrapperBase<?> socket) {
        refused.increment();
        socket.getSocketBufferHandler().getReadBuffer().clear();
        try {
            socket.write(false, refusal, 0, refusal.length);
            return !socket.flush(false);
        } catch (IOException gone) {
            return false;
        }
    }

    /** Notes how long a request took, if it did not wait for a change or for a slow client. */
    void served(ServedConnection connection, RequestPriority priority) {
        if (priority == RequestPriority.ORDINARY && connection.hasServiceTime()) {
            took(System.nanoTime() - connection.began());
        }
    }

    /** Notes how many nanoseconds an ordinary request took. Among few, a slow one is no reason to admit fewer. */
    void took(long nanos) {
        int taken = places.taken();
        if (nanos <= SLOW.toNanos() || taken - keeping.get() > FEWEST) {
            ordinary.onSample(0, nanos, taken, false);
        }
    }

    void disconnectLate() {
        places.disconnectLate();
        sending.disconnectLate();
    }
}
