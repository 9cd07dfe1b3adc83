package dev.synod.api.clock;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** Builds a vector clock from components in any order, and checks each component. */
public final class VectorClockBuilder {

    private String[] processes = new String[8];
    private long[] counts = new long[8];
    private int size;
    private boolean isAscending = true;

    /**
     * Adds a component.
     *
     * @throws IllegalArgumentException if the name is not valid or repeats the previous one, or the count is below 1
     */
    public void add(String process, long count) {
        addValid(ProcessNameRule.checked(process), count);
    }

    /** As {@link #add}, for a name that is known to be valid. */
    void addValid(String process, long count) {
        if (count < 1) {
            throw new IllegalArgumentException(
                    "the component of " + process + " must be 1 or more, not " + count + "; leave it out if it is 0");
        }
        int order = size == 0 ? -1 : processes[size - 1].compareTo(process);
        if (order == 0) {
            throw twice(process);
        }
        isAscending &= order < 0;
        if (size == processes.length) {
            processes = Arrays.copyOf(processes, 2 * size);
            counts = Arrays.copyOf(counts, 2 * size);
        }
        processes[size] = process;
        counts[size++] = count;
    }

    /**
     * Returns the clock with all components so far.
     *
     * @throws IllegalArgumentException if a process was added twice
     */
    public VectorClock clock() {
        if (!isAscending) {
            sort();
        }
        return VectorClock.sorted(Arrays.copyOf(processes, size), Arrays.copyOf(counts, size));
    }

    private void sort() {
        var sorted = new TreeMap<String, Long>();
        for (int i = 0; i < size; i++) {
            if (sorted.putIfAbsent(processes[i], counts[i]) != null) {
                throw twice(processes[i]);
            }
        }
        int next = 0;
        for (Map.Entry<String, Long> component : sorted.entrySet()) {
            processes[next] = component.getKey();
            counts[next++] = component.getValue();
        }
        isAscending = true;
    }

    private static IllegalArgumentException twice(String process) {
        return new IllegalArgumentException("the component of " + process + " must appear only once");
    }
}
