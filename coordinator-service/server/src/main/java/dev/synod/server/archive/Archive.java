package dev.synod.server.archive;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.util.List;
import java.util.function.Function;

/**
 * The open archive of one cluster. Events are written in the order of the ledger, always all events of a decree. One
 * transaction stores the events and the position that they reach, so that each event is stored exactly once, also after
 * a crash. Database errors are thrown unchanged.
 */
public final class Archive implements AutoCloseable {

    /** Approximate maximum number of events per transaction. */
    public static final int LARGEST = 500;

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
    boolean isForeignTo(VoterDisks disks) {
        return database.read(() -> database.progress().disks(cluster))
                .map(VoterDisks::parse)
                .filter(disks::contradicts)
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
