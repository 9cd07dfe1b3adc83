package dev.synod.server.archive;

import java.util.Collections;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a cluster from another of the same name, such as one that was installed again. In one cluster, a node's id
 * belongs to one disk for ever.
 *
 * @param byNode the id of each disk, by the id of its node
 * @param hasArchived whether the cluster has ever written to an archive. A restored one begins without
 */
public record VoterDisks(Map<Integer, String> byNode, boolean hasArchived) {

    static VoterDisks parse(String text) {
        return new VoterDisks(Stream.of(text.split(" "))
                .map(entry -> entry.split("=", 2))
                .collect(Collectors.toMap(entry -> Integer.valueOf(entry[0]), entry -> entry[1])), true);
    }

    /** Whether both know a node, and by different disks. */
    boolean contradicts(VoterDisks other) {
        return byNode.entrySet().stream()
                .anyMatch(own -> !other.byNode.getOrDefault(own.getKey(), own.getValue()).equals(own.getValue()));
    }

    /** A cluster has no voter in common with its own archive only after it has replaced all that began it. */
    boolean areStrangersTo(VoterDisks other) {
        return !hasArchived && Collections.disjoint(byNode.keySet(), other.byNode.keySet());
    }

    String text() {
        return byNode.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(" "));
    }
}
