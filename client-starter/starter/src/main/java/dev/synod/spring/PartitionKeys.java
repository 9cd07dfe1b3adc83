package dev.synod.spring;

import java.util.Collection;

/** A bean that knows the keys of a group of partitions: see {@link Partitioned#keysFrom}. */
@FunctionalInterface
public interface PartitionKeys {

    /**
     * All keys of the group, in any order. Each is any text; null and the empty text are left out. If this throws, the
     * last keys stay.
     */
    Collection<String> keys();
}
