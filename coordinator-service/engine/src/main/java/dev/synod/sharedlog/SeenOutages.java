package dev.synod.sharedlog;

import dev.synod.node.port.Outage;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Remembers when a replica did not reach its database. The log cannot tell such a time from one without any instance:
 * it has no rows of either.
 */
final class SeenOutages {

    private static final int MOST = 10;

    /** By the monotonic clock. */
    private record Nanos(long from, long until) {}

    private OptionalLong lastServed = OptionalLong.empty();
    private boolean isAway;
    private volatile List<Nanos> ended = List.of();

    /** Called under the replica's lock, after each call of the database. */
    void note(ReplicaStatus.Condition condition, long now) {
        isAway |= condition == ReplicaStatus.Condition.UNREACHABLE;
        if (condition == ReplicaStatus.Condition.SERVING) {
            if (isAway && lastServed.isPresent()) {
                var newest = new Nanos(lastServed.getAsLong(), now);
                ended = Stream.concat(Stream.of(newest), ended.stream()).limit(MOST).toList();
            }
            isAway = false;
            lastServed = OptionalLong.of(now);
        }
    }

    /** Any thread may call this, with the time of both clocks. */
    List<Outage> at(Instant wall, long now) {
        return ended.stream()
                .map(time -> new Outage(wall.minusNanos(now - time.from()), wall.minusNanos(now - time.until())))
                .toList();
    }
}
