package dev.synod.spring.observability;

import dev.synod.spring.outbox.OutboxBacklog;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What waits in the application's outboxes, as their relays last saw it. */
record OutboxReport(List<OutboxBacklog> topics) {

    private static final Duration LATE = Duration.ofMinutes(1);
    private static final int MOST_FAILURES = 10;

    long events() {
        return topics.stream().mapToLong(OutboxBacklog::events).sum();
    }

    Duration age() {
        return topics.stream().map(OutboxBacklog::age).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    boolean isLate() {
        return age().compareTo(LATE) > 0;
    }

    /** By topic, for those that have waited longest. */
    Map<String, String> failures() {
        var failures = new TreeMap<String, String>();
        topics.stream()
                .filter(topic -> topic.failure().isPresent())
                .sorted(Comparator.comparing(OutboxBacklog::age).reversed())
                .limit(MOST_FAILURES)
                .forEach(topic -> failures.put(topic.topic(), topic.failure().orElseThrow()));
        return failures;
    }
}
