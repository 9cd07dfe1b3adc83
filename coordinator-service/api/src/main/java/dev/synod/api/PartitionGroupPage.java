package dev.synod.api;

import java.util.List;
import java.util.Optional;

/**
 * A page of the listing of the groups of partitions.
 *
 * @param next pass it as {@code after} to get the next page; null on the last page
 */
public record PartitionGroupPage(List<GroupSummary> partitions, Optional<String> next) {

    /**
     * A group of partitions in numbers.
     *
     * @param members how many instances take keys
     * @param keys the most keys that one of them knows
     * @param owned how many keys have an owner
     */
    public record GroupSummary(String group, int members, int keys, int owned) {

        public static GroupSummary of(PartitionGroup group) {
            var offers = group.instances().stream().flatMap(instance -> instance.offer().stream()).toList();
            return new GroupSummary(
                    group.group(),
                    offers.size(),
                    offers.stream().mapToInt(PartitionGroup.KeyOffer::keys).max().orElse(0),
                    group.instances().stream().mapToInt(instance -> instance.owned().size()).sum());
        }
    }
}
