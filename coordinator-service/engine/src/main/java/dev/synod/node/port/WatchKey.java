package dev.synod.node.port;

import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.TopicName;

/** The object whose changes a waiting request watches. */
public sealed interface WatchKey extends Comparable<WatchKey> {

    /**
     * Each change of a run, each request, and the end of each pause is an event in this topic. A request that watches
     * it is also checked when a session ends or gets a note, since that may concern the jobs of this session or others.
     */
    static WatchKey ofJobs() {
        return new OfTopic(new TopicName("synod.runs"));
    }

    record OfHold(LockName lock, HoldName hold) implements WatchKey {}

    /** A hold of several locks. */
    record OfMultiHold(HoldName hold) implements WatchKey {}

    record OfElection(ElectionName election) implements WatchKey {}

    /** All elections of a group of partitions. */
    record OfPartitions(String group) implements WatchKey {}

    record OfTopic(TopicName topic) implements WatchKey {}

    @Override
    default int compareTo(WatchKey other) {
        return switch (this) {
            case OfHold one when other instanceof OfHold same -> one.lock().equals(same.lock())
                    ? one.hold().compareTo(same.hold())
                    : one.lock().compareTo(same.lock());
            case OfMultiHold one when other instanceof OfMultiHold same -> one.hold().compareTo(same.hold());
            case OfElection one when other instanceof OfElection same -> one.election().compareTo(same.election());
            case OfPartitions one when other instanceof OfPartitions same -> one.group().compareTo(same.group());
            case OfTopic one when other instanceof OfTopic same -> one.topic().compareTo(same.topic());
            default -> getClass().getName().compareTo(other.getClass().getName());
        };
    }
}
