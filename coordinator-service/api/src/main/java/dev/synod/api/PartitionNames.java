package dev.synod.api;

import java.util.Optional;

/**
 * The elections of a group of partitions. The instances that take keys of the group {@code tenants} are the candidates
 * in {@code tenants:partitions}. The owner of the key {@code acme} is the leader of {@code tenants:partitions:acme}.
 */
public final class PartitionNames {

    /** So many keys an instance owns or awaits at most, in all groups. A session has at most 1,000 candidates. */
    public static final int MOST_KEYS = 900;

    /** No group has this in its name. */
    public static final String MARK = ":partitions";

    private PartitionNames() {}

    /** The election whose candidates take the group's keys. */
    public static String ofMembers(String group) {
        return group + MARK;
    }

    /** With which the election of each key begins. */
    public static String beforeKey(String group) {
        return group + MARK + ":";
    }

    /** Under this name of an election, the instances of a group with {@code count} say how many keys they mean. */
    public static String ofCount(String group) {
        return group + MARK + ".count";
    }

    /** The group whose {@link #ofCount} this is; empty for any other name. */
    public static Optional<String> countedIn(String name) {
        return Optional.of(name.substring(0, Math.max(0, name.indexOf(MARK)))).filter(one -> ofCount(one).equals(name));
    }

    /** The end of the name of a key's election. */
    public static String keyOf(String election) {
        return election.substring(election.indexOf(MARK) + MARK.length() + 1);
    }

    /** The group to which an election belongs; empty if it is another election. */
    public static Optional<String> groupOf(String election) {
        int mark = election.indexOf(MARK);
        int end = mark + MARK.length();
        return mark > 0 && (end == election.length() || election.charAt(end) == ':')
                ? Optional.of(election.substring(0, mark))
                : Optional.empty();
    }
}
