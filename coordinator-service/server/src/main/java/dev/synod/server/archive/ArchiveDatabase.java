package dev.synod.server.archive;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.synod.server.database.DriverProperties;
import dev.synod.server.database.PostgresSettings;
import dev.synod.server.database.RowStore;
import dev.synod.server.database.Schema;
import dev.synod.server.database.SqlStates;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.flywaydb.core.Flyway;
import org.springframework.data.jpa.repository.JpaSpecificationExecutor;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;
import org.springframework.jdbc.core.JdbcTemplate;

/** The archive's tables in a database. A server without an archive does not load this class. */
final class ArchiveDatabase implements AutoCloseable {

    private static final String MIGRATIONS = "classpath:dev/synod/server/archive";
    private static final String HISTORY = "synod_archive_schema";

    /** One for the writer, the others for concurrent readers. */
    static final int CONNECTIONS = 5;

    static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration ANSWER = Duration.ofSeconds(30);

    /**
     * Ends transactions of a process that was suspended, so that they cannot block the process that takes over. Also
     * ends a query before {@link #ANSWER} is over: it would otherwise go on after its connection is closed.
     */
    private static final PostgresSettings SESSION = new PostgresSettings(List.of(
            "idle_in_transaction_session_timeout = '10s'",
            "lock_timeout = '20s'",
            "statement_timeout = '28s'",
            "synchronous_commit = 'on'"));

    private static final Schema SCHEMA = new Schema(
            "archive", List.of(EventRow.class, ProgressRow.class), Archive.LARGEST, Schema.Reads.AS_IT_IS);

    private final ArchiveSettings settings;
    private final HikariDataSource pool;
    private final RowStore rows;
    private final EventRows events;
    private final ProgressRows progress;

    private ArchiveDatabase(ArchiveSettings settings, HikariDataSource pool, RowStore rows) {
        this.settings = settings;
        this.pool = pool;
        this.rows = rows;
        events = rows.repository(EventRows.class);
        progress = rows.repository(ProgressRows.class);
    }

    /** Connects to the database, and creates the tables if they do not exist yet. */
    static ArchiveDatabase open(ArchiveSettings settings) {
        var config = pool(settings);
        var first = settings.kind() == ArchiveSettings.Kind.SHARED ? SESSION.applyTo(config) : List.<String>of();
        var pool = new HikariDataSource(config);
        try {
            switch (settings.kind()) {
                case OWN -> dropTablesIfAllAreEmpty(new JdbcTemplate(pool));
                case SHARED -> requireUtf8(new JdbcTemplate(pool));
            }
            RowStore.migrate(Flyway.configure().dataSource(pool), MIGRATIONS, HISTORY);
            return new ArchiveDatabase(settings, pool, RowStore.open(pool, SCHEMA, first));
        } catch (RuntimeException | Error failed) {
            pool.close();
            throw failed;
        }
    }

    /** H2 creates tables outside of transactions. After a crash in between, Flyway would refuse the file for good. */
    private static void dropTablesIfAllAreEmpty(JdbcTemplate h2) {
        var tables = h2.queryForList(
                "select table_name from information_schema.tables where table_schema = 'PUBLIC' and table_name <> ?",
                String.class,
                HISTORY);
        if (tables.stream().allMatch(table -> h2.queryForList("select 1 from \"" + table + "\" limit 1").isEmpty())) {
            h2.execute("drop all objects");
        }
    }

    /** With another encoding, PostgreSQL refuses some events, and the first of them would stop the archive for good. */
    private static void requireUtf8(JdbcTemplate postgres) {
        var encoding = postgres.queryForObject("show server_encoding", String.class);
        if (!"UTF8".equals(encoding)) {
            throw new UnfitDatabaseException(
                    "it has the encoding " + encoding + ", but events need UTF8",
                    "Create a database with ENCODING 'UTF8' TEMPLATE template0, and copy the archive's tables if there"
                            + " are any. Then set synod.archive.url to it, and restart the nodes.");
        }
    }

    EventRows events() {
        return events;
    }

    ProgressRows progress() {
        return progress;
    }

    /** Runs the work in one transaction. */
    <T> T write(Supplier<T> work) {
        try {
            return rows.write(work);
        } catch (RuntimeException failed) {
            if (SqlStates.tellsOf(failed, SqlStates.READ_ONLY)) {
                // Such connections pass the pool's check, but stay read-only: for example on a demoted primary.
                pool.getHikariPoolMXBean().softEvictConnections();
            }
            throw failed;
        }
    }

    /** Runs the work in one read-only transaction. */
    <T> T read(Supplier<T> work) {
        return rows.read(work);
    }

    /** Clears the persistence context, which keeps each row that the transaction has read. */
    void forget() {
        rows.entities().clear();
    }

    /**
     * Returns when everything written before is on disk. PostgreSQL guarantees that for each transaction. H2 may leave
     * data in the operating system's cache, which survives a killed process but not a power failure.
     */
    void settle() {
        switch (settings.kind()) {
            case SHARED -> {
                // PostgreSQL has done it already.
            }
            case OWN -> {
                try (var connection = pool.getConnection();
                        var statement = connection.createStatement()) {
                    statement.execute("checkpoint sync");
                } catch (SQLException failed) {
                    throw new IllegalStateException(failed);
                }
            }
        }
    }

    @Override
    public void close() {
        rows.close();
    }

    private static HikariConfig pool(ArchiveSettings settings) {
        var config = new HikariConfig();
        config.setPoolName("synod-archive");
        config.setJdbcUrl(settings.url());
        settings.username().ifPresent(config::setUsername);
        settings.password().ifPresent(config::setPassword);
        config.setMaximumPoolSize(CONNECTIONS);
        config.setMinimumIdle(1);
        config.setConnectionTimeout(PATIENCE.toMillis());
        config.setAutoCommit(false);
        switch (settings.kind()) {
            case OWN -> {
                // A local file needs no timeouts and no locks.
            }
            case SHARED -> {
                config.setDataSourceProperties(DriverProperties.of(PATIENCE, ANSWER));
                config.addDataSourceProperty("ApplicationName", "synod archive " + settings.cluster());
                config.addDataSourceProperty("reWriteBatchedInserts", "true");
            }
        }
        return config;
    }

    /**
     * The archived events of all clusters in the database. Queries sort by all columns of an index: otherwise, and for
     * {@code min} and {@code max}, H2 reads all rows that match.
     */
    interface EventRows extends Repository<EventRow, EventKey>, JpaSpecificationExecutor<EventRow> {

        EventRow save(EventRow row);

        @Query("""
                select e from EventRow e
                where e.place.cluster = :cluster and e.process = :process and e.number = :number""")
        Optional<EventRow> of(String cluster, String process, long number);

        @Query("""
                select e.position from EventRow e
                where e.place.cluster = :cluster and e.process = :process and e.number = :number""")
        Optional<Long> position(String cluster, String process, long number);

        @Query("""
                select e.place.sequence from EventRow e where e.place.cluster = :cluster
                and e.place.topic = :topic and e.place.sequence < :sequence
                order by e.place.cluster desc, e.place.topic desc, e.place.sequence desc limit 1""")
        Optional<Long> lastBefore(String cluster, String topic, long sequence);

        @Query("""
                select e.place.sequence from EventRow e where e.place.cluster = :cluster
                and e.place.topic = :topic and e.place.sequence > :sequence
                order by e.place.cluster, e.place.topic, e.place.sequence limit 1""")
        Optional<Long> firstAfter(String cluster, String topic, long sequence);

        @Query("""
                select count(*) from EventRow e
                where e.place.cluster = :#{#of.cluster} and e.place.topic = :#{#of.topic}
                and e.place.sequence > :#{#of.after} and e.place.sequence <= :#{#of.through}""")
        long count(SequenceRange of);

        /** The last sequence before the first gap. */
        @Query("""
                select e.place.sequence from EventRow e
                where e.place.cluster = :#{#of.cluster} and e.place.topic = :#{#of.topic}
                and e.place.sequence > :#{#of.after} and e.place.sequence <= :#{#of.through}
                and not exists (select 1 from EventRow n where n.place.cluster = e.place.cluster
                    and n.place.topic = e.place.topic and n.place.sequence = e.place.sequence + 1)
                order by e.place.cluster, e.place.topic, e.place.sequence limit 1""")
        Optional<Long> beforeGap(SequenceRange of);

        @Query("""
                select e.place.topic from EventRow e where e.place.cluster = :cluster and e.place.topic > :topic
                order by e.place.cluster, e.place.topic, e.place.sequence limit 1""")
        Optional<String> topicAfter(String cluster, String topic);

        @Query("""
                select e.place.sequence as sequence, e.publishedAt as publishedAt from EventRow e
                where e.place.cluster = :cluster and e.place.topic = :topic
                order by e.place.cluster, e.place.topic, e.place.sequence limit :most""")
        List<Age> oldest(String cluster, String topic, int most);

        @Modifying
        @Query("""
                delete from EventRow e
                where e.place.cluster = :#{#of.cluster} and e.place.topic = :#{#of.topic}
                and e.place.sequence > :#{#of.after} and e.place.sequence <= :#{#of.through}""")
        int deleteRange(SequenceRange of);

        /** Notes the ends among these events of sessions, if the session has events in the archive. */
        @Modifying
        @NativeQuery("""
                insert into synod_archive_session_end (cluster, process, position)
                select e.cluster, e.event_key, min(e.position) from synod_archive_event e
                where e.cluster = :#{#of.cluster} and e.topic = :#{#of.topic}
                and e.sequence > :#{#of.after} and e.sequence <= :#{#of.through} and e.type <> :opened
                and exists (select 1 from synod_archive_event p where p.cluster = e.cluster and p.process = e.event_key)
                and not exists (select 1 from synod_archive_session_end s
                    where s.cluster = e.cluster and s.process = e.event_key)
                group by e.cluster, e.event_key""")
        void keepEnds(SequenceRange of, String opened);

        @NativeQuery("select position from synod_archive_session_end where cluster = :cluster and process = :process")
        Optional<Long> end(String cluster, String process);

        @Modifying
        @NativeQuery("""
                delete from synod_archive_session_end s where s.cluster = :cluster and not exists
                (select 1 from synod_archive_event e where e.cluster = s.cluster and e.process = s.process)""")
        int forgetEndsWithoutEvents(String cluster);
    }

    /** When an event was published. */
    interface Age {

        long getSequence();

        Instant getPublishedAt();
    }

    /** The database works, but cannot be this cluster's archive. */
    static final class UnfitDatabaseException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final String remedy;

        UnfitDatabaseException(String reason, String remedy) {
            super(reason);
            this.remedy = remedy;
        }

        String remedy() {
            return remedy;
        }
    }

    /** The progress of all clusters in the database. */
    interface ProgressRows extends Repository<ProgressRow, String> {

        /**
         * Creates the row of a cluster that has none. If two nodes do so at once, one of them fails and tries again.
         */
        @Modifying
        @NativeQuery("""
                insert into synod_archive_progress (cluster, position, round, node)
                select cast(:cluster as varchar(256)), 0, 0, 0
                where not exists (select 1 from synod_archive_progress where cluster = :cluster)""")
        void foundIfAbsent(String cluster);

        /**
         * Moves the archive from one position to another, if it is at {@code from} and no later president has written.
         * Otherwise it changes nothing and returns 0.
         */
        @Modifying
        @Query("""
                update ProgressRow p
                set p.position = :#{#stride.to}, p.round = :#{#stride.round}, p.node = :#{#stride.node}
                where p.cluster = :#{#stride.cluster} and p.position = :#{#stride.from}
                and (p.round < :#{#stride.round} or (p.round = :#{#stride.round} and p.node <= :#{#stride.node}))""")
        int advance(ProgressUpdate stride);

        @Modifying
        @NativeQuery("update synod_archive_progress set disks = :disks where cluster = :cluster and disks is null")
        void claim(String cluster, String disks);

        @NativeQuery("select disks from synod_archive_progress where cluster = :cluster")
        Optional<String> disks(String cluster);

        @Query("select p.position from ProgressRow p where p.cluster = :cluster")
        Optional<Long> position(String cluster);
    }
}
