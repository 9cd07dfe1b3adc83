package dev.synod.node.request;

import dev.synod.paxos.MessageLimits;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Commands that wait to be proposed. Small ones do not wait for large ones, which could take seconds: after each large
 * one, as many small ones are next as could have its size, but at most {@link #SMALL_IN_A_ROW}. Otherwise they leave in
 * the order in which they came.
 */
public final class CommandQueue<T> {

    /** Which commands may be proposed now. */
    public enum Admitted {
        NONE,

        /** Those of at most {@link MessageLimits#SMALL} bytes. */
        SMALL,

        ALL
    }

    private static final int SMALL_IN_A_ROW = 256;

    private record Large<T>(T command, int size) {}

    private final NavigableMap<Long, T> small = new TreeMap<>();
    private final NavigableMap<Long, Large<T>> large = new TreeMap<>();

    /** How many small commands go before the next large one. */
    private int smallFirst = SMALL_IN_A_ROW;

    /** The places of urgent commands are negative. */
    private long lastUrgentPlace = Long.MIN_VALUE;

    private long lastPlace;

    /**
     * Adds a command at the end.
     *
     * @param size in bytes
     * @return its place
     */
    long add(T command, int size) {
        put(++lastPlace, command, size);
        return lastPlace;
    }

    /** Adds a command after the other urgent ones and before the rest, and returns its place. */
    long addUrgent(T command, int size) {
        put(++lastUrgentPlace, command, size);
        return lastUrgentPlace;
    }

    private void put(long place, T command, int size) {
        if (size <= MessageLimits.SMALL) {
            small.put(place, command);
        } else {
            large.put(place, new Large<>(command, size));
        }
    }

    /** Removes the command at this place, if it still waits. */
    void remove(long place) {
        small.remove(place);
        large.remove(place);
    }

    int size() {
        return small.size() + large.size();
    }

    /** How many urgent commands wait. */
    int urgent() {
        return small.headMap(0L).size() + large.headMap(0L).size();
    }

    /** Whether a command waits that may be proposed. */
    boolean has(Admitted admitted) {
        return switch (admitted) {
            case NONE -> false;
            case SMALL -> !small.isEmpty();
            case ALL -> size() > 0;
        };
    }

    /** Removes and returns the first command that may be proposed; empty if there is none. */
    Optional<T> next(Admitted admitted) {
        if (!has(admitted)) {
            return Optional.empty();
        }
        boolean isSmall = admitted == Admitted.SMALL
                || large.isEmpty()
                || (!small.isEmpty() && (smallFirst > 0 || small.firstKey() < 0));
        if (isSmall) {
            smallFirst = Math.max(0, smallFirst - 1);
            return Optional.of(small.pollFirstEntry().getValue());
        }
        var next = large.pollFirstEntry().getValue();
        smallFirst = Math.min(SMALL_IN_A_ROW, next.size() / MessageLimits.SMALL);
        return Optional.of(next.command());
    }
}
