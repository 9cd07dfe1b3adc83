package dev.synod.api.clock;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Counts how many events of each process are known. One clock knows everything that the other knows, or the two are
 * concurrent. Immutable; components that are 0 are left out.
 *
 * <p>Stored in two parallel arrays; clocks with the same processes can share the names. Every command merges clocks,
 * and a merge that finds nothing new allocates nothing.
 *
 * <p>Source: Fidge, Timestamps in Message-Passing Systems That Preserve the Partial Ordering (1988); Mattern, Virtual
 * Time and Global States of Distributed Systems (1989), section "Vector Time".
 */
public final class VectorClock {

    /**
     * The name of the component that stands for processes that were left out: all events up to this Lamport time count
     * as known. It merges like any other component. Spec: {@code CausalClocks.tla}, {@code Short}.
     */
    public static final String FLOOR = "synod.floor";

    /** The process that publishes the changes of the cluster itself. */
    public static final String CLUSTER = "synod";

    /** Knows of no event. */
    public static final VectorClock EMPTY = new VectorClock(new String[0], new long[0]);

    private final String[] processes;
    private final long[] counts;

    private VectorClock(String[] processes, long[] counts) {
        this.processes = processes;
        this.counts = counts;
    }

    /**
     * Keeps the arrays without a copy. The processes must be sorted, without duplicates and valid; the counts 1 or
     * more.
     */
    static VectorClock sorted(String[] processes, long[] counts) {
        return processes.length == 0 ? EMPTY : new VectorClock(processes, counts);
    }

    /**
     * Returns the clock with these components.
     *
     * @throws IllegalArgumentException if a count is below 1 or missing, or a process name is not valid
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static VectorClock from(Map<String, ? extends @Nullable Long> components) {
        var gathered = new VectorClockBuilder();
        for (var component : components.entrySet()) {
            Long count = component.getValue();
            if (count == null) {
                throw new IllegalArgumentException("the component of " + component.getKey() + " must be a number");
            }
            gathered.add(component.getKey(), count);
        }
        return gathered.clock();
    }

    /**
     * Reads the format of {@link #toString}, {@code billing-0@1042=17,web-1@988=3}, with the components in any order.
     *
     * @throws IllegalArgumentException if the text is not in this format; the message says what is wrong
     */
    public static VectorClock parse(String text) {
        return ClockParser.vector(text);
    }

    /** Returns how many events of this process are known; 0 if none. */
    public long of(String process) {
        int found = Arrays.binarySearch(processes, process);
        return found < 0 ? 0 : counts[found];
    }

    /** Returns the Lamport time up to which all events count as known; 0 if no process was left out. */
    public long floor() {
        return of(FLOOR);
    }

    /** Returns the clock that also knows all events up to this Lamport time. */
    public VectorClock withFloor(long time) {
        return time == 0 ? this : merge(new VectorClock(new String[] {FLOOR}, new long[] {time}));
    }

    /**
     * Returns the clock after one more event of this process.
     *
     * @throws IllegalStateException if the count is already 2^63-1. No process has so many events: some caller sent a
     *     wrong count
     */
    public VectorClock tick(String process) {
        int found = Arrays.binarySearch(processes, process);
        if (found < 0) {
            return with(ProcessNameRule.checked(process), -found - 1);
        }
        if (counts[found] == Long.MAX_VALUE) {
            throw new IllegalStateException("the component of " + process + " cannot tick beyond " + counts[found]
                    + ": some caller sent a wrong count");
        }
        long[] ticked = counts.clone();
        ticked[found]++;
        return new VectorClock(processes, ticked);
    }

    private VectorClock with(String process, int place) {
        String[] names = new String[processes.length + 1];
        long[] grown = new long[names.length];
        System.arraycopy(processes, 0, names, 0, place);
        System.arraycopy(counts, 0, grown, 0, place);
        names[place] = process;
        grown[place] = 1;
        System.arraycopy(processes, place, names, place + 1, processes.length - place);
        System.arraycopy(counts, place, grown, place + 1, counts.length - place);
        return new VectorClock(names, grown);
    }

    /**
     * Returns the smallest clock that knows everything either of the two knows. Returns one of the two if it already
     * does.
     */
    public VectorClock merge(VectorClock other) {
        return switch (compare(other)) {
            case EQUAL, AFTER -> this;
            case BEFORE -> other;
            case CONCURRENT -> union(other);
        };
    }

    private VectorClock union(VectorClock other) {
        String[] names = new String[processes.length + other.processes.length];
        long[] latest = new long[names.length];
        int size = 0;
        int mine = 0;
        int theirs = 0;
        while (mine < processes.length || theirs < other.processes.length) {
            int order = order(mine, other, theirs);
            names[size] = order <= 0 ? processes[mine] : other.processes[theirs];
            latest[size++] = Math.max(order <= 0 ? counts[mine++] : 0, order >= 0 ? other.counts[theirs++] : 0);
        }
        if (size == processes.length) {
            names = processes;
        } else if (size == other.processes.length) {
            names = other.processes;
        }
        return new VectorClock(
                names.length == size ? names : Arrays.copyOf(names, size),
                latest.length == size ? latest : Arrays.copyOf(latest, size));
    }

    /** Compares what the two clocks know. {@link Relation#BEFORE} means that the other clock knows more. */
    public Relation compare(VectorClock other) {
        boolean isAhead = false;
        boolean isBehind = false;
        int mine = 0;
        int theirs = 0;
        while (mine < processes.length || theirs < other.processes.length) {
            int order = order(mine, other, theirs);
            long known = order <= 0 ? counts[mine++] : 0;
            long others = order >= 0 ? other.counts[theirs++] : 0;
            isAhead |= known > others;
            isBehind |= known < others;
            if (isAhead && isBehind) {
                return Relation.CONCURRENT;
            }
        }
        if (isAhead) {
            return Relation.AFTER;
        }
        return isBehind ? Relation.BEFORE : Relation.EQUAL;
    }

    /** Says which clock has the next component: below 0 this one, above 0 the other, 0 both. */
    @SuppressWarnings("ReferenceEquality") // It only saves time: clocks often share the array, or names.
    private int order(int mine, VectorClock other, int theirs) {
        if (processes == other.processes) {
            return 0;
        }
        if (mine == processes.length) {
            return 1;
        }
        if (theirs == other.processes.length) {
            return -1;
        }
        return processes[mine] == other.processes[theirs] ? 0 : processes[mine].compareTo(other.processes[theirs]);
    }

    /** A total order in which only equal clocks are 0 apart. It has no causal meaning. */
    int compareComponents(VectorClock other) {
        int byCounts = Arrays.compare(counts, other.counts);
        return byCounts != 0 ? byCounts : Arrays.compare(processes, other.processes);
    }

    /** Whether this clock knows all that the other knows. */
    public boolean dominates(VectorClock other) {
        return switch (compare(other)) {
            case EQUAL, AFTER -> true;
            case BEFORE, CONCURRENT -> false;
        };
    }

    /** Returns the clock without the events of this process. */
    public VectorClock without(String process) {
        return Arrays.binarySearch(processes, process) < 0 ? this : retain(known -> !known.equals(process));
    }

    /** Returns an equal clock with these instances of the names. Clocks that share their names take less memory. */
    @SuppressWarnings("ReferenceEquality") // the instances are what matters
    public VectorClock withNames(UnaryOperator<String> same) {
        String[] names = new String[processes.length];
        boolean hasThem = true;
        for (int i = 0; i < names.length; i++) {
            names[i] = same.apply(processes[i]);
            hasThem &= names[i] == processes[i];
        }
        return hasThem ? this : sorted(names, counts);
    }

    /** Returns the clock with only the processes that pass the test; this clock if all pass. */
    public VectorClock retain(Predicate<String> passes) {
        int size = 0;
        while (size < processes.length && passes.test(processes[size])) {
            size++;
        }
        if (size == processes.length) {
            return this;
        }
        String[] names = processes.clone();
        long[] kept = counts.clone();
        for (int i = size + 1; i < processes.length; i++) {
            if (passes.test(processes[i])) {
                names[size] = processes[i];
                kept[size++] = counts[i];
            }
        }
        return sorted(Arrays.copyOf(names, size), Arrays.copyOf(kept, size));
    }

    /** The number of characters that the components take as text, without {@link #FLOOR} and {@link #CLUSTER}. */
    public int length() {
        int length = 0;
        for (int i = 0; i < processes.length; i++) {
            length += length(processes[i], counts[i]);
        }
        return length;
    }

    /** The number of characters that one component adds to {@link #length()}. */
    public static int length(String process, long count) {
        if (process.equals(FLOOR) || process.equals(CLUSTER)) {
            return 0;
        }
        int digits = 1;
        for (long rest = count; rest > 9; rest /= 10) {
            digits++;
        }
        return process.length() + digits + 2;
    }

    /** The number of components. */
    public int size() {
        return processes.length;
    }

    public boolean isEmpty() {
        return processes.length == 0;
    }

    /** Passes each component to {@code reader}, sorted by process. */
    public void forEach(ObjLongConsumer<String> reader) {
        for (int i = 0; i < processes.length; i++) {
            reader.accept(processes[i], counts[i]);
        }
    }

    /** Returns the components, sorted by process. */
    @JsonValue
    public SortedMap<String, Long> components() {
        var components = new TreeMap<String, Long>();
        forEach(components::put);
        return Collections.unmodifiableSortedMap(components);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof VectorClock clock
                && Arrays.equals(counts, clock.counts)
                && Arrays.equals(processes, clock.processes);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(processes) + Arrays.hashCode(counts);
    }

    @Override
    public String toString() {
        var text = new StringBuilder(40 * processes.length);
        for (int i = 0; i < processes.length; i++) {
            text.append(i == 0 ? "" : ",").append(processes[i]).append('=').append(counts[i]);
        }
        return text.toString();
    }
}
