package dev.synod.server.journal.jpa;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.server.database.RowStore;
import dev.synod.server.database.Schema;
import dev.synod.server.database.SqlStates;
import dev.synod.server.journal.Identity;
import dev.synod.server.journal.storage.JournalRefusedException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * The journal's tables, and one node's connections to the database. A node with its journal in files does not load this
 * class. Other users of a database have their own connections.
 */
final class JournalDatabase implements AutoCloseable {

    private static final String MIGRATIONS = "classpath:dev/synod/server/journal/jpa";
    private static final String HISTORY = "synod_journal_schema";

    /** PostgreSQL shows this many characters of a connection's name. */
    private static final int LONGEST_NAME = 63;

    private static final Schema SCHEMA = new Schema(
            "journal",
            List.of(NodeRow.class, BatchRow.class, SnapshotRow.class, SnapshotPartRow.class),
            16,
            Schema.Reads.AS_IT_WAS);

    private final RowStore rows;
    private final NodeRows nodes;
    private final BatchRows batches;
    private final SnapshotRows snapshots;
    private final SnapshotPartRows parts;

    private JournalDatabase(RowStore rows) {
        this.rows = rows;
        nodes = rows.repository(NodeRows.class);
        batches = rows.repository(BatchRows.class);
        snapshots = rows.repository(SnapshotRows.class);
        parts = rows.repository(SnapshotPartRows.class);
    }

    /** Connects the node, and creates the tables if they do not exist yet. */
    static JournalDatabase open(DatabaseSettings settings, Identity identity) {
        new DatabaseCheck(settings).pass();
        migrate(settings);
        return connect(settings, identity);
    }

    /** Connects the node to a database whose tables exist. */
    static JournalDatabase connect(DatabaseSettings settings, Identity identity) {
        var name = "synod " + identity.cluster() + "/" + identity.node();
        var pool = JournalConnections.pool(settings, name.substring(0, Math.min(LONGEST_NAME, name.length())));
        var first = JournalConnections.TIMEOUTS.applyTo(pool);
        return new JournalDatabase(RowStore.open(new HikariDataSource(pool), SCHEMA, first));
    }

    NodeRows nodes() {
        return nodes;
    }

    BatchRows batches() {
        return batches;
    }

    SnapshotRows snapshots() {
        return snapshots;
    }

    SnapshotPartRows parts() {
        return parts;
    }

    /** Runs the work in one transaction. */
    <T> T write(Supplier<T> work) {
        return rows.write(work);
    }

    /**
     * Runs the work in one transaction. Returns false if the database's disk is full; then the work was rolled back. If
     * the end of the transaction fails, it throws, because the outcome is unknown.
     */
    boolean writeWhereThereIsRoom(Runnable work) {
        try {
            return rows.write(() -> {
                try {
                    work.run();
                    rows.entities().flush();
                    return true;
                } catch (RuntimeException failed) {
                    throw SqlStates.tellsOf(failed, SqlStates.DISK_FULL) ? new NoRoom(failed) : failed;
                }
            });
        } catch (NoRoom undone) {
            return false;
        }
    }

    /** Runs the work in one transaction, which sees the data as of its beginning. */
    <T> T read(Supplier<T> work) {
        return rows.read(work);
    }

    /** Writes pending changes and clears the persistence context, so that a long transaction needs little memory. */
    void forget() {
        rows.entities().flush();
        rows.entities().clear();
    }

    @Override
    public void close() {
        rows.close();
    }

    private static void migrate(DatabaseSettings settings) {
        try {
            var connections = new DriverManagerDataSource(settings.url(), JournalConnections.properties(settings));
            RowStore.migrate(Flyway.configure().dataSource(connections), MIGRATIONS, HISTORY);
        } catch (FlywayException failed) {
            throw new JournalRefusedException("synod.journal.url=" + settings.shownUrl()
                    + " cannot create the journal's tables there (" + SqlStates.reason(failed)
                    + "). Let synod.journal.username create tables in its schema", failed);
        }
    }

    /** Rolls a transaction back because the disk is full. */
    private static final class NoRoom extends RuntimeException {

        private static final long serialVersionUID = 1L;

        NoRoom(RuntimeException cause) {
            super(cause);
        }
    }

    /** The batches of all nodes in the database. */
    interface BatchRows extends Repository<BatchRow, BatchKey> {

        BatchRow save(BatchRow row);

        /** The next batches of a node after a number, in order. */
        @Query("""
                select b from BatchRow b where b.key.cluster = :#{#of.cluster} and b.key.node = :#{#of.node}
                and b.key.number > :number order by b.key.number""")
        List<BatchRow> behind(NodeKey of, long number, Limit limit);

        /** The sizes of the same batches, in bytes. */
        @NativeQuery("""
                select octet_length(bytes) from synod_journal_batch
                where cluster = :#{#of.cluster} and node = :#{#of.node} and number > :number
                order by number limit :most""")
        List<Integer> sizesBehind(NodeKey of, long number, int most);

        /** The number of the batch that a node's journal starts with. */
        @Query("""
                select max(b.key.number) from BatchRow b
                where b.key.cluster = :#{#of.cluster} and b.key.node = :#{#of.node} and b.snapshot is not null""")
        Optional<Long> beginning(NodeKey of);

        /** The snapshot that a node's journal starts with. */
        @Query("""
                select b.snapshot from BatchRow b where b.key.cluster = :#{#of.cluster} and b.key.node = :#{#of.node}
                and b.snapshot is not null order by b.key.number desc limit 1""")
        Optional<UUID> snapshotInUse(NodeKey of);

        @Modifying
        @Query("""
                delete from BatchRow b where b.key.cluster = :#{#of.cluster} and b.key.node = :#{#of.node}
                and b.key.number < :number""")
        void deleteBefore(NodeKey of, long number);
    }

    /** The rows of all nodes in the database. */
    interface NodeRows extends Repository<NodeRow, NodeKey> {

        /** Creates the row of a node if it has none. */
        @Modifying
        @NativeQuery("""
                insert into synod_journal_node (cluster, node, format, disk, owner, batch)
                values (:cluster, :node, :format, :disk, 0, 0) on conflict do nothing""")
        void foundIfAbsent(String cluster, int node, int format, long disk);

        /** Locks the row of a node until the end of the transaction. */
        @NativeQuery("select * from synod_journal_node where cluster = :cluster and node = :node for update")
        NodeRow lock(String cluster, int node);

        /** Gives the journal a new owner, who writes this format. */
        @Modifying
        @Query("""
                update NodeRow n set n.owner = n.owner + 1, n.format = :format where n.key = :key
                and function('set_config', 'synchronous_commit', 'on', true) = 'on'""")
        void supersede(NodeKey key, int format);

        /**
         * Moves the journal from one batch number to another, if it still belongs to {@code owner} and ends at {@code
         * from}. Otherwise it changes nothing and returns 0.
         *
         * <p>It also sets synchronous_commit for this transaction. Every writing transaction contains this statement,
         * so that needs no extra round trip.
         */
        @Modifying
        @Query("""
                update NodeRow n set n.batch = :to where n.key = :key and n.owner = :owner and n.batch = :from
                and function('set_config', 'synchronous_commit', 'on', true) = 'on'""")
        int advance(NodeKey key, long owner, long from, long to);

        /**
         * Like {@link #advance}, for a transaction that adds no batches. No new owner can take over before it ends, but
         * other transactions can still advance.
         */
        @NativeQuery("""
                select n.* from synod_journal_node n
                where n.cluster = :cluster and n.node = :node and n.owner = :owner
                and set_config('synchronous_commit', 'on', true) = 'on'
                for key share""")
        Optional<NodeRow> holdFast(String cluster, int node, long owner);

        @Query("select n from NodeRow n where n.key = :key")
        Optional<NodeRow> of(NodeKey key);
    }

    /** The parts of all snapshots in the database. */
    interface SnapshotPartRows extends Repository<SnapshotPartRow, SnapshotPartKey> {

        SnapshotPartRow save(SnapshotPartRow row);

        Optional<SnapshotPartRow> findById(SnapshotPartKey key);
    }

    /** The snapshots of all nodes in the database. Deleting a snapshot also deletes its parts. */
    interface SnapshotRows extends Repository<SnapshotRow, UUID> {

        SnapshotRow save(SnapshotRow row);

        Optional<SnapshotRow> findByIdAndKey(UUID id, NodeKey key);

        @Modifying
        @Query("delete from SnapshotRow s where s.id = :id and s.key = :key")
        void delete(UUID id, NodeKey key);

        /** Deletes the node's snapshots of earlier slots than that one. */
        @Modifying
        @Query("""
                delete from SnapshotRow s where s.key = :key
                and s.through < (select n.through from SnapshotRow n where n.id = :than)""")
        void deleteOlder(UUID than, NodeKey key);

        @Modifying
        @Query("delete from SnapshotRow s where s.key = :key and s.id <> :kept")
        void deleteAllBut(UUID kept, NodeKey key);
    }
}
