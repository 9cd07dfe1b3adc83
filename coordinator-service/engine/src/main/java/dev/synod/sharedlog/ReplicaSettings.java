package dev.synod.sharedlog;

import dev.synod.paxos.FeatureLevel;
import java.time.Duration;

/**
 * The settings of a replica.
 *
 * @param level the feature level to which it raises the log. A new release keeps the level of the one before until an
 *     operator asks for more, so that a rollback stays possible
 * @param snapshotRows after so many rows the next snapshot is due. A large row counts as several
 * @param kept no younger row is deleted, so that a replica that is a little behind need not load a snapshot
 */
public record ReplicaSettings(int level, int snapshotRows, Duration kept) {

    public static final ReplicaSettings STANDARD =
            new ReplicaSettings(FeatureLevel.LEVEL_12, 10_000, Duration.ofMinutes(1));

    public ReplicaSettings {
        if (level < FeatureLevel.LEVEL_12 || snapshotRows < 1) {
            throw new IllegalArgumentException("no log has level " + level + " and snapshots every " + snapshotRows);
        }
    }

    public ReplicaSettings withSnapshots(int everyRows, Duration youngestDeleted) {
        return new ReplicaSettings(level, everyRows, youngestDeleted);
    }
}
