package dev.synod.sharedlog;

import dev.synod.paxos.FeatureLevel;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings of a replica.
 *
 * @param level the feature level to which it raises the log. Without one, a new log gets the newest, and any other
 *     keeps its own, so that a rollback stays possible
 * @param restored when the database was restored or copied. The replica has the log drop its schedules and waiting
 *     requests if one is older, since their runs may have happened elsewhere
 * @param snapshotRows after so many rows the next snapshot is due. A large row counts as several
 * @param kept no younger row is deleted, so that a replica that is a little behind need not load a snapshot
 */
public record ReplicaSettings(OptionalInt level, Optional<Instant> restored, int snapshotRows, Duration kept) {

    public static final ReplicaSettings STANDARD =
            new ReplicaSettings(OptionalInt.empty(), Optional.empty(), 10_000, Duration.ofMinutes(1));

    /** What an operator does to get the newest level. */
    public static final String RAISE = "When no instance of release 0.2.0 runs and you need no rollback to it, deploy"
            + " the application with synod.client.database.level=" + FeatureLevel.NEWEST;

    public ReplicaSettings {
        if (level.orElse(FeatureLevel.NEWEST) < FeatureLevel.LEVEL_12 || snapshotRows < 1) {
            throw new IllegalArgumentException("no log has level " + level + " and snapshots every " + snapshotRows);
        }
    }

    public ReplicaSettings withLevel(int wanted) {
        return new ReplicaSettings(OptionalInt.of(wanted), restored, snapshotRows, kept);
    }

    public ReplicaSettings restoredAt(Instant time) {
        return new ReplicaSettings(level, Optional.of(time), snapshotRows, kept);
    }

    public ReplicaSettings withSnapshots(int everyRows, Duration youngestDeleted) {
        return new ReplicaSettings(level, restored, everyRows, youngestDeleted);
    }
}
