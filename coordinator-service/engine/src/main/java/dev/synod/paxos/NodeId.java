package dev.synod.paxos;

/**
 * The id of a node. It belongs to one disk: a node that lost its disk must come back with a new id.
 *
 * @param number 1 or more
 */
public record NodeId(int number) implements Comparable<NodeId> {

    /** A node that replaces a lost one by itself takes an id with the same remainder by this number. */
    public static final int SERIES = 1_000;

    public NodeId {
        if (number < 1) {
            throw new IllegalArgumentException("a node id must be 1 or more, not " + number);
        }
    }

    /** Whether the two ids end with the same three digits, so that one node may have replaced the other. */
    public boolean isOfSeries(NodeId other) {
        return number % SERIES == other.number % SERIES;
    }

    @Override
    public int compareTo(NodeId other) {
        return Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return Integer.toString(number);
    }
}
