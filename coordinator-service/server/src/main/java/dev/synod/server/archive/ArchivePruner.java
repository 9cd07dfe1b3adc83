package dev.synod.server.archive;

import dev.synod.coordination.name.TopicName;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Deletes the events that are older than their {@link Retention}. It visits one topic after the other, in small steps
 * between which the writer archives. Only the writer's thread uses it.
 */
final class ArchivePruner {

    private static final Duration MOST_BETWEEN_PASSES = Duration.ofMinutes(10);

    /** So an event stays at most a tenth longer than a short retention says. */
    private static final int PASSES_IN_A_RETENTION = 10;

    private final CircuitBreakerArchive archive;
    private final ArchiveSource source;
    private final Retention retention;
    private final Duration betweenPasses;

    /** Empty between two passes. */
    private Optional<TopicName> topic = Optional.empty();

    private long nextPass = System.nanoTime();

    ArchivePruner(CircuitBreakerArchive archive, ArchiveSource source) {
        this.archive = archive;
        this.source = source;
        retention = archive.settings().retention();
        var part = retention.shortest().dividedBy(PASSES_IN_A_RETENTION);
        betweenPasses = part.compareTo(MOST_BETWEEN_PASSES) < 0 ? part : MOST_BETWEEN_PASSES;
    }

    /** Takes the next step if one is due. Returns whether another one is due right now. */
    boolean step() {
        if (topic.isPresent()) {
            if (prune(topic.get()) == 0) {
                var visited = topic.get().text();
                topic = archive.use(open -> open.topicAfter(visited));
            }
        } else if (System.nanoTime() - nextPass >= 0) {
            nextPass = System.nanoTime() + betweenPasses.toNanos();
            if (retention.ofApplications().isPresent()) {
                archive.use(Archive::forgetEndsWithoutEvents);
            }
            topic = archive.use(open -> open.topicAfter(""));
        }
        return topic.isPresent();
    }

    /** An application's event stays while a cursor has not passed it, however old it is. */
    private int prune(TopicName name) {
        var kept = retention.of(name);
        if (kept.isEmpty()) {
            return 0;
        }
        var read = name.isReserved() ? Optional.of(Long.MAX_VALUE) : source.readByAll(name);
        var before = Instant.now().minus(kept.get());
        return read.map(through -> archive.use(open -> open.deleteOldest(name, before, through))).orElse(0);
    }
}
