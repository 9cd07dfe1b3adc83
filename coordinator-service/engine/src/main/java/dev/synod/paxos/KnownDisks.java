package dev.synod.paxos;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The disks by which a node knows the voters of its cluster. In one cluster, an id belongs to one disk for ever. So
 * they tell it apart from another cluster of the same name.
 *
 * @param latest those of the latest configuration
 * @param all those of every configuration that the node has read since it started, from its journal or from others
 */
public record KnownDisks(Map<NodeId, DiskId> latest, Map<NodeId, DiskId> all) {

    /** What a node knows before the founding, and before it has learned anything. */
    public static final KnownDisks NONE = new KnownDisks(Map.of(), Map.of());

    public KnownDisks {
        latest = Collections.unmodifiableSortedMap(new TreeMap<>(latest));
        all = Collections.unmodifiableSortedMap(new TreeMap<>(all));
    }

    /** Returns what is known after one more configuration was read, which need not be the latest. */
    KnownDisks with(VoterSet read, VoterSet latestVoters) {
        var more = new TreeMap<>(all);
        more.putAll(read.disks());
        return new KnownDisks(latestVoters.disks(), more);
    }
}
