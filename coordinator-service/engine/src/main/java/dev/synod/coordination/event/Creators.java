package dev.synod.coordination.event;

import dev.synod.coordination.Counting;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Stores which caller created each topic, or each job, so that one caller cannot take all places.
 *
 * <p>A caller's share is nine tenths of the places that the others leave. So a single caller gets nearly all, and the
 * next one always finds some. Source: Choudhury and Hahne, "Dynamic queue length thresholds for shared-memory packet
 * switches", 1998.
 */
public final class Creators {

    /** How long a topic or a job must have been unused, by the decrees' wall clocks, to lose its place to anybody. */
    public static final Duration UNUSED = Duration.ofDays(30);

    /** A caller may have so many entries for each place that is still free. */
    private static final int FOR_EACH_FREE = 9;

    /** The memory of an entry and of its caller's counter, without the caller's name. */
    private static final int ENTRY = 100;

    private final StateMeter meter;
    private final Map<String, String> callers = new TreeMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    public Creators(StateMeter meter) {
        this.meter = meter;
    }

    /** Notes who has created an entry, if the caller is known. */
    public void created(String name, Optional<String> caller) {
        caller.ifPresent(known -> put(name, known));
    }

    private void put(String name, String caller) {
        callers.put(name, caller);
        counts.merge(caller, 1, Integer::sum);
        meter.grow(size(caller));
    }

    public void removed(String name) {
        String caller = callers.remove(name);
        if (caller != null) {
            counts.computeIfPresent(caller, (same, count) -> count == 1 ? null : count - 1);
            meter.shrink(size(caller));
        }
    }

    private static long size(String caller) {
        return ENTRY + Counting.sizeOf(caller);
    }

    /** Returns the caller that created an entry; empty if that is not known. */
    public Optional<String> of(String name) {
        return Optional.ofNullable(callers.get(name));
    }

    /** Returns how many of the entries a caller has created. */
    public int count(String caller) {
        return counts.getOrDefault(caller, 0);
    }

    /** Returns whether a caller has entries, and may not have more while so many places are free. */
    public boolean hasReachedShare(String caller, int free) {
        return count(caller) > 0 && count(caller) >= (long) FOR_EACH_FREE * free;
    }

    /** Returns the caller that has created more than half of all {@code entries}, if one is known to have. */
    public Optional<String> ofMost(int entries) {
        return counts.keySet().stream().filter(caller -> 2L * count(caller) > entries).findFirst();
    }

    public boolean isEmpty() {
        return callers.isEmpty();
    }

    /** Returns whether it knows only the creators of these entries. */
    public boolean isWithin(Set<String> names) {
        return names.containsAll(callers.keySet());
    }

    /** Returns about how many bytes they take. This visits every entry. */
    public long bytes() {
        return callers.values().stream().mapToLong(Creators::size).sum();
    }

    /** Writes the creator of each entry that exists. */
    public void write(Collection<String> names, Writer out) {
        names.forEach(name -> out.optional(of(name), Writer::text));
    }

    /** Reads into an empty instance what was written for the same names. */
    public void read(Collection<String> names, Reader in) {
        names.forEach(name -> in.optional(Reader::text).ifPresent(caller -> put(name, caller)));
    }
}
