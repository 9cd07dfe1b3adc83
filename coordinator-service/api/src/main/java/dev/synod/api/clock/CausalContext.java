package dev.synod.api.clock;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The events that a process knows of. Each request and response carries it in the header {@link #HEADER}.
 *
 * <p>It stays short: if it would name too many processes, the oldest give way to {@link VectorClock#FLOOR}. Then some
 * events count as known that were concurrent. The order of events is never lost.
 *
 * <p>Source: Lamport (1978), section "Logical Clocks", the timestamp that a message carries; Mattern (1989), section
 * "Vector Time".
 *
 * @param lamport the highest Lamport time of the known events
 * @param vector how many events of each process are known
 */
public record CausalContext(LamportClock lamport, VectorClock vector) implements Comparable<CausalContext> {

    /** The HTTP header that carries a context as text. */
    public static final String HEADER = "Synod-Context";

    /**
     * The largest {@link VectorClock#length} of a context that is stored or sent. Even with the largest numbers in the
     * other places, the whole header is then shorter than 2,048 characters.
     */
    public static final int MOST_CHARACTERS = 1_930;

    /** The most characters that {@link #parse} accepts. Other clients may merge contexts without shortening them. */
    public static final int LONGEST_TEXT = 16 * 1_024;

    /** Knows no event. */
    public static final CausalContext EMPTY = new CausalContext(LamportClock.ZERO, VectorClock.EMPTY);

    /**
     * Reads the format of {@link #toString}, {@code lamport=45;billing-0@1042=17,web-1@988=3}, with the components in
     * any order.
     *
     * @throws IllegalArgumentException if the text is not in this format; the message says what is wrong
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static CausalContext parse(String text) {
        return ClockParser.context(text);
    }

    /**
     * Returns a context that knows everything this or the other context knows, and is short enough for a header.
     *
     * <p>If both are too long together, only the newer one keeps its processes. All events up to the Lamport time of
     * the older one then count as known. Spec: {@code CausalClocks.tla}, {@code KeptOfTwo}.
     */
    public CausalContext merge(CausalContext other) {
        var both = union(other);
        if (both.isShort()) {
            return both;
        }
        boolean isNewer = lamport.compareTo(other.lamport) > 0;
        var newer = isNewer ? this : other;
        var older = isNewer ? other : this;
        return newer.lamport.equals(older.lamport) || !newer.isShort()
                ? newer.withoutProcesses()
                : new CausalContext(newer.lamport, newer.vector.withFloor(older.lamport.time()));
    }

    /**
     * Sorts by Lamport time, and then in an arbitrary but fixed way. This keeps hash tables fast whatever contexts
     * clients send. It does not say what happened before what: {@link VectorClock#compare} does.
     */
    @Override
    public int compareTo(CausalContext other) {
        int byTime = lamport.compareTo(other.lamport);
        return byTime != 0 ? byTime : vector.compareComponents(other.vector);
    }

    /** Returns a context that names no process: all events up to its Lamport time count as known. */
    public CausalContext withoutProcesses() {
        return new CausalContext(lamport, VectorClock.EMPTY.withFloor(lamport.time()));
    }

    /**
     * Returns exactly what this and the other context know, whatever its length. Returns one of the two if it already
     * knows everything. For the cluster, which knows the time of each event and so gives up less than {@link #merge}.
     */
    public CausalContext union(CausalContext other) {
        var merged = new CausalContext(lamport.receive(other.lamport), vector.merge(other.vector));
        if (merged.equals(this)) {
            return this;
        }
        return merged.equals(other) ? other : merged;
    }

    /** Returns the context that also knows the event with this stamp, and all events before it. */
    public CausalContext with(CausalStamp stamp) {
        return merge(stamp.context());
    }

    /** Returns this context, with all Lamport times above {@code highest} lowered to it. */
    public CausalContext atMost(LamportClock highest) {
        long floor = Math.min(vector.floor(), highest.time());
        return new CausalContext(
                lamport.compareTo(highest) > 0 ? highest : lamport,
                vector.without(VectorClock.FLOOR).withFloor(floor));
    }

    public boolean isEmpty() {
        return lamport.time() == 0 && vector.isEmpty();
    }

    /** Whether the context is short enough for a header. */
    public boolean isShort() {
        return vector.length() <= MOST_CHARACTERS;
    }

    @JsonValue
    @Override
    public String toString() {
        return "lamport=" + lamport + (vector.isEmpty() ? "" : ";" + vector);
    }
}
