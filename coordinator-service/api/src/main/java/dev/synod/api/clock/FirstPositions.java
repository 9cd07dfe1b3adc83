package dev.synod.api.clock;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The first position of a cluster, followed by those of the clusters that it was restored from, newest first. A session
 * or fencing token below the first one is not this cluster's. Answers have them in the header {@value #HEADER}, such as
 * {@code 1799434800000000,1767225600000000}.
 */
public final class FirstPositions {

    public static final String HEADER = "Synod-First-Position";

    /** Of a cluster that began with position 1, and was not restored. */
    public static final FirstPositions ONE = of(List.of(1L));

    /** Keeps the header short, however often a state is restored. */
    private static final int MOST = 8;

    private final List<Long> positions;
    private final String text;

    private FirstPositions(List<Long> positions) {
        this.positions = positions;
        text = positions.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Takes 1 to 8 positions, each below the one before. Throws {@link IllegalArgumentException} for others. */
    public static FirstPositions of(List<Long> positions) {
        boolean isValid = !positions.isEmpty() && positions.size() <= MOST && positions.get(positions.size() - 1) > 0;
        for (int i = 1; i < positions.size(); i++) {
            isValid &= positions.get(i) < positions.get(i - 1);
        }
        if (!isValid) {
            throw new IllegalArgumentException("no cluster has the first positions " + positions);
        }
        return new FirstPositions(List.copyOf(positions));
    }

    /** Reads the value of the header. Throws {@link IllegalArgumentException} for any other text. */
    public static FirstPositions parse(String header) {
        return of(Arrays.stream(header.split(",", -1)).map(one -> Long.valueOf(one.strip())).toList());
    }

    /** Returns those of a cluster that is restored from this one. The oldest always stays among them. */
    public FirstPositions restoredAt(long first) {
        var all = new ArrayList<>(positions);
        all.add(0, first);
        if (all.size() > MOST) {
            all.remove(MOST - 1);
        }
        return of(all);
    }

    /** The first position of the cluster itself. */
    public long first() {
        return positions.get(0);
    }

    /** The first position of the cluster that began with an empty state. No event is older. */
    public long oldest() {
        return positions.get(positions.size() - 1);
    }

    /**
     * Returns where the next cluster began after the one that issued this fencing token. The token's holder has seen
     * nothing from there on.
     */
    public long after(long token) {
        return positions.stream().filter(first -> first > token).min(Long::compare).orElse(Long.MAX_VALUE);
    }

    /** All of them, newest first. */
    public List<Long> all() {
        return positions;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FirstPositions that && positions.equals(that.positions);
    }

    @Override
    public int hashCode() {
        return positions.hashCode();
    }

    /** The value of the header. */
    @Override
    public String toString() {
        return text;
    }
}
