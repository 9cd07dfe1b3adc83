package dev.synod.server.archive;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The open archive of one cluster. Events are written in the order of the ledger, always all events of a decree. One
 * transaction stores the events and the position that they reach, so that each event is stored exactly once, also after
 * a crash. Database errors are thrown unchanged.
 */
public final class Archive implements AutoCloseable {

    /** Approximate maximum number of events per transaction. */
    public static final int LARGEST = 500;

    static final TopicName SESSIONS = new TopicName("synod.sessions");

    /** Each other event in {@link #SESSIONS} is the end of a session. */
    static final String OPENED = "session.opened";

    private final String cluster;
    private final ArchiveDatabase database;
    private final Function<StampedEvent, String> json;

    private Archive(String cluster, ArchiveDatabase database, Function<StampedEvent, String> json) {
        this.cluster = cluster;
        this.database = database;
        this.json = json;
    }

    /**
     * Connects to the database, and creates the tables if they do not exist yet.
     *
     * @param json converts the content of an event into the stored JSON
     */
    public static Archive open(ArchiveSettings settings, Function<StampedEvent, String> json) {
        return new Archive(settings.cluster(), ArchiveDatabase.open(settings), json);
    }

    /** Marks the archive as that of these voters, unless it is marked already. */
    void claim(VoterDisks disks) {
        database.write(() -> {
            database.progress().foundIfAbsent(cluster);
            database.progress().claim(cluster, disks.text());
            return disks;
        });
    }

    /** Whether other voters have claimed the archive under this cluster's id. */
    boolean isForeignTo(VoterDisks disks, ArchiveSettings.Kind kind) {
        return database.read(() -> database.progress().disks(cluster))
                .map(VoterDisks::parse)
                .filter(first -> disks.contradicts(first)
                        || (kind == ArchiveSettings.Kind.SHARED && disks.areStrangersTo(first)))
                .isPresent();
    }

    /** The position up to which the ledger is archived. */
    public Position reached() {
        return new Position(database.read(() -> database.progress().position(cluster)).orElse(0L));
    }

    /** The sequence of the newest archived event of a topic before the given one; 0 if there is none. */
    public long lastBefore(TopicName topic, long sequence) {
        return database.read(() -> database.events().lastBefore(cluster, topic.text(), sequence))
                .orElse(0L);
    }

    /**
     * Archives the next events of the ledger. A new archive takes none before {@link #claim}.
     *
     * @param from the position up to which the caller believes that the ledger is archived
     * @param events the events after it, in the order of the ledger; at least one
     */
    public WriteResult append(ArchiveFence fence, Position from, List<StampedEvent> events) {
        long to = events.getLast().position().number();
        return database.write(() -> {
            // Locks the row first: another writer waits here, and then finds that the position has changed.
            int changed = database.progress()
                    .advance(new ProgressUpdate(cluster, from.number(), to, fence.round(), fence.node()));
            if (changed == 0) {
                return WriteResult.NONE;
            }
            for (StampedEvent event : events) {
                database.events().save(new EventRow(cluster, event, json.apply(event)));
            }
            return WriteResult.ALL;
        });
    }

    /** The next topic with archived events, in the database's order of names. */
    Optional<TopicName> topicAfter(String topic) {
        return database.read(() -> database.events().topicAfter(cluster, topic)).map(TopicName::new);
    }

    /**
     * Deletes up to {@link #LARGEST} events at the beginning of a topic, and returns how many. The topic's newest event
     * stays: without it, the writer would take the deleted ones for a gap.
     *
     * @param before only events that were published earlier
     * @param through only events up to this sequence
     */
    int deleteOldest(TopicName topic, Instant before, long through) {
        var oldest = database.read(() -> database.events().oldest(cluster, topic.text(), LARGEST + 1));
        var aged = oldest.stream()
                .limit(Math.max(0, oldest.size() - 1))
                .takeWhile(event -> event.getPublishedAt().isBefore(before) && event.getSequence() <= through)
                .toList();
        if (aged.isEmpty()) {
            return 0;
        }
        var range = new SequenceRange(
                cluster, topic.text(), aged.getFirst().getSequence() - 1, aged.getLast().getSequence());
        return database.write(() -> {
            if (topic.equals(SESSIONS)) {
                database.events().keepEnds(range, OPENED);
            }
            return database.events().deleteRange(range);
        });
    }

    /** Forgets the ends of the sessions whose events have all aged out. Returns how many. */
    int forgetEndsWithoutEvents() {
        return database.write(() -> database.events().forgetEndsWithoutEvents(cluster));
    }

    /** Returns when all appended events are on disk. */
    public void settle() {
        database.settle();
    }

    /** Reads this archive. */
    public ArchiveReader reader() {
        return new ArchiveReader(cluster, database);
    }

    @Override
    public void close() {
        database.close();
    }

    /** The result of archiving events. */
    enum WriteResult {
        /** All events are durable, each exactly once. */
        ALL,
        /** No event was written: another node archives, or has archived them already. */
        NONE
    }
}
