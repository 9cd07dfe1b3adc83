package dev.synod.server.archive;

import dev.synod.coordination.name.TopicName;
import java.time.Duration;
import java.util.Optional;

/**
 * How long an archive keeps events.
 *
 * @param ofCluster for the topics {@code synod.*}
 * @param ofApplications for all other topics; empty to keep their events for ever
 */
public record Retention(Duration ofCluster, Optional<Duration> ofApplications) {

    public static final Retention DEFAULT = new Retention(Duration.ofDays(7), Optional.empty());

    /** Empty if the topic's events stay. */
    Optional<Duration> of(TopicName topic) {
        return topic.isReserved() ? Optional.of(ofCluster) : ofApplications;
    }

    Duration shortest() {
        return ofApplications.filter(kept -> kept.compareTo(ofCluster) < 0).orElse(ofCluster);
    }
}
