package dev.synod.spring;

import java.util.Collection;

/** A bean that knows the keys of a group of partitions: see {@link Partitioned#keysFrom}. */
@FunctionalInterface
public interface PartitionKeys {

    /** All keys of the group, in any order. Each is some text that is not empty. If this throws, the last keys stay. */
    Collection<String> keys();
}
