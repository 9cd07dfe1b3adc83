package dev.synod.sharedlog;

import dev.synod.api.Cluster;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.Position;
import java.util.Optional;

/**
 * How a replica stands, for health checks and problems.
 *
 * @param obstacle why it does not serve, and the remedy; empty if it serves
 * @param row the number of the last row that it has applied
 * @param level the feature level of the log
 * @param levelObstacle why that is not the newest level, and the remedy
 * @param snapshotFailure why its last attempt to store a snapshot or to truncate the log has failed
 */
public record ReplicaStatus(
        Condition condition,
        Optional<String> obstacle,
        long row,
        Position applied,
        int level,
        Optional<String> levelObstacle,
        StateMeter.Memory memory,
        Optional<String> snapshotFailure) {

    /** As the API shows it. */
    public Cluster.Database asDatabase(String url) {
        return new Cluster.Database(url, row, obstacle);
    }

    public enum Condition {
        /** It loads the state. Requests wait. */
        LOADING,
        SERVING,
        /** The last call of the database has failed. Requests wait while the replica tries again. */
        UNREACHABLE,
        /** The database answers, but lacks a row that the state needs. The replica tries again. */
        DAMAGED,
        /** The log has a feature level that this release lacks. */
        OUTDATED,
        SEALED,
        STOPPED
    }
}
