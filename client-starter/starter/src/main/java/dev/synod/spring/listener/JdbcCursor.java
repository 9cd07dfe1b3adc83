package dev.synod.spring.listener;

import dev.synod.api.clock.FirstPositions;
import dev.synod.client.Events;
import dev.synod.client.internal.TopicBounds;
import dev.synod.spring.internal.jdbc.Routing;
import dev.synod.spring.internal.jdbc.RowWaitWarning;
import dev.synod.spring.internal.jdbc.Schemas;
import dev.synod.spring.internal.jdbc.Table;
import dev.synod.spring.internal.transaction.DeadlockWatch;
import dev.synod.spring.internal.transaction.TransactionEnd;
import dev.synod.spring.internal.transaction.TransactionEnd.Status;
import dev.synod.spring.jdbc.TableSchema;
import dev.synod.spring.listener.CausalCursor.Reader;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.StringUtils;

/**
 * Stores cursors in the application's database, and moves them at the end of the transaction of the work: both are kept
 * or neither. A row has the largest fencing token that has taken it over, and only the reader with that token moves it.
 */
final class JdbcCursor implements CausalCursor {

    static final String TABLE = "synod_cursor";

    private static final String COLUMNS = "topic, name, token";

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLoop.class);

    /** PostgreSQL's answer to each statement of a transaction after one that has failed. */
    private static final String EARLIER_STATEMENT_FAILED = "25P02";

    private final DataSource dataSource;
    private final Table definition;

    /** From the first take on, with its schema: the work may choose another one. */
    private volatile String table;

    private final JdbcTemplate jdbc;
    private final PlatformTransactionManager transactions;
    private final SharedTransaction shared = new SharedTransaction();
    private final TransactionTemplate alone;
    private final Events events;
    private volatile @Nullable FirstPositions cluster;

    /** Stays as the database has first told it, so that no reader changes its store. */
    private final AtomicReference<Table.State> state = new AtomicReference<>(Table.State.OUT_OF_REACH);

    private record Row(long token, long passed) {}

    JdbcCursor(DataSource dataSource, TableSchema schema, PlatformTransactionManager transactions, Events events) {
        this.events = events;
        definition = new Table(dataSource, schema, TABLE);
        table = definition.qualified();
        this.dataSource = definition.dataSource();
        jdbc = new JdbcTemplate(this.dataSource);
        this.transactions = transactions;
        alone = new TransactionTemplate(transactions);
        alone.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    }

    /** Notes where the cluster began that has answered last. */
    void setCluster(FirstPositions firsts) {
        cluster = firsts;
    }

    /**
     * Whether a listener's cursor is here if no setting says where.
     *
     * @throws DataAccessResourceFailureException if that depends on a database that does not answer
     */
    boolean isDefaultOf(ListenerMethod listener) {
        if (!shared.suits(listener.declared(), listener.target())
                || !SharedTransaction.isAlwaysIn(dataSource, transactions)) {
            return false;
        }
        if (state.get() == Table.State.OUT_OF_REACH) {
            state.compareAndSet(Table.State.OUT_OF_REACH, definition.state(COLUMNS));
        }
        if (state.get() == Table.State.OUT_OF_REACH) {
            throw new DataAccessResourceFailureException("the database does not tell whether it has " + table);
        }
        return state.get() == Table.State.PRESENT;
    }

    /** Ignores a database that does not answer: the reader tries again. */
    @Override
    public Optional<String> problem() {
        return definition.state(COLUMNS) == Table.State.MISSING
                ? Optional.of("the table synod_cursor is missing or has other columns, in the schema "
                        + definition.schemaName() + " (" + Schemas.SETTING + " names another)")
                : Optional.empty();
    }

    @Override
    public OptionalLong take(Reader reader) {
        long token = reader.fencingToken();
        var firsts = cluster;
        if (firsts == null) {
            throw new IllegalStateException("no answer has had the header " + FirstPositions.HEADER + ", which a cursor"
                    + " in the database needs. Upgrade the servers before the applications, and let proxies pass it");
        }
        if (token < firsts.first()) {
            throw new StaleReaderException(reader); // the cluster was replaced since this reader got its lead
        }
        var warning = RowWaitWarning.schedule(definition.qualified(), reader.name());
        try {
            return Objects.requireNonNull(alone.execute(status -> raise(reader, firsts.first()))).stream()
                    .mapToLong(row -> row.token() == token ? row.passed() : goBack(reader, row, firsts))
                    .findFirst();
        } finally {
            warning.cancel();
        }
    }

    /**
     * Takes over a row of an earlier cluster. Its reader may have passed events that this cluster lacks: all, or those
     * after a backup. Their sequences belong to other events here.
     */
    private long goBack(Reader reader, Row row, FirstPositions firsts) {
        long passed = row.token() < firsts.oldest()
                ? 0
                : new TopicBounds(events, reader.topic()).lastBeforeRestore(firsts.after(row.token()), row.passed());
        alone.executeWithoutResult(status -> {
            int moved = jdbc.update(
                    "update " + table + " set token = ?, passed = ?"
                            + " where topic = ? and name = ? and token = ? and passed = ?",
                    reader.fencingToken(), passed, reader.topic(), reader.name(), row.token(), row.passed());
            if (moved == 0) {
                throw notMoved(reader);
            }
        });
        if (passed < row.passed()) {
            LOG.warn(
                    "listener {} goes back from event {} to {} of {}: the cluster is new, or was restored",
                    reader.name(), row.passed(), passed, reader.topic());
        }
        return passed;
    }

    /**
     * Stores the reader's token, and then reads the row. Leaves a token below the cluster's first position to
     * {@link #goBack}. A token below 1 was set by hand, and says nothing about the cluster.
     */
    private Optional<Row> raise(Reader reader, long first) {
        long token = reader.fencingToken();
        try {
            if (!Routing.isPossible(dataSource)) {
                table = Objects.requireNonNull(jdbc.execute(definition::qualifiedFor));
            }
            jdbc.update(
                    "update " + table + " set token = ?"
                            + " where topic = ? and name = ? and (token < 1 or token between ? and ?)",
                    token, reader.topic(), reader.name(), first, token);
            var row = row(reader);
            if (row.isPresent() && row.get().token() > token) {
                throw new StaleReaderException(reader);
            }
            return row;
        } catch (BadSqlGrammarException missing) {
            throw new InvalidDataAccessResourceUsageException(
                    "the table " + table + " is missing or has other columns: set"
                            + " synod.client.cursor.initialize=always, or create it with"
                            + " dev/synod/spring/listener/schema-*.sql",
                    missing);
        }
    }

    @Override
    public void begin(Reader reader, long sequence) {
        alone.executeWithoutResult(status -> jdbc.update(
                "insert into " + table + " (topic, name, token, passed, moved_at)"
                        + " values (?, ?, ?, ?, current_timestamp)",
                reader.topic(), reader.name(), reader.fencingToken(), sequence));
    }

    @Override
    public void moveTo(Reader reader, long sequence) {
        alone.executeWithoutResult(status -> {
            int moved = jdbc.update(
                    "update " + table + " set passed = ?, moved_at = current_timestamp"
                            + " where topic = ? and name = ? and token = ?",
                    sequence, reader.topic(), reader.name(), reader.fencingToken());
            if (moved == 0) {
                throw notMoved(reader);
            }
        });
    }

    /** An application with its cursors in the cluster asks too, and may never have had the table. */
    @Override
    public List<String> listeners(String topic) {
        try {
            return jdbc.query(
                    "select name from " + table + " where topic = ?", (columns, number) -> columns.getString(1), topic);
        } catch (BadSqlGrammarException missing) {
            return List.of();
        } catch (RuntimeException failed) {
            if (failed.getCause() instanceof IllegalStateException
                    || (Routing.isPossible(dataSource) && !isOfDatabase(failed))) {
                return List.of(); // a routing DataSource needs a tenant, so it cannot have had cursors
            }
            throw failed;
        }
    }

    private static boolean isOfDatabase(RuntimeException failed) {
        return failed.getCause() instanceof SQLException cause
                && (cause.getSQLState() != null || cause instanceof SQLTransientException);
    }

    @Override
    public void move(Reader reader, long sequence, Runnable work) {
        moveIn(new TransactionTemplate(transactions), reader, new Step(sequence - 1, sequence), work);
    }

    /** Spring ignores the isolation of a method that joins the cursor's transaction. */
    @Override
    public void move(Reader reader, Step step, Method listener, Runnable work) {
        var together = new TransactionTemplate(transactions);
        shared.wantedBy(listener, listener.getDeclaringClass())
                .filter(wanted -> joins(wanted) && wanted.getIsolationLevel() >= Isolation.READ_COMMITTED.value())
                .ifPresent(wanted -> together.setIsolationLevel(wanted.getIsolationLevel()));
        moveIn(together, reader, step, work);
    }

    /** If the method commits by itself, each conflict of the cursor's transaction would repeat its writes. */
    private static boolean joins(TransactionAttribute wanted) {
        return wanted.getPropagationBehavior() != TransactionDefinition.PROPAGATION_REQUIRES_NEW
                && wanted.getPropagationBehavior() != TransactionDefinition.PROPAGATION_NOT_SUPPORTED
                && !StringUtils.hasText(wanted.getQualifier());
    }

    private void moveIn(TransactionTemplate together, Reader reader, Step step, Runnable work) {
        var end = new AtomicReference<@Nullable Status>();
        try {
            together.executeWithoutResult(status -> {
                requireSameDatabase(reader);
                var watch = DeadlockWatch.begin(dataSource, TABLE);
                work.run();
                watch.end();
                TransactionEnd.afterCompletion(end::set);
                pass(reader, step.after(), step.sequence());
            });
        } catch (RuntimeException failed) {
            if (end.get() == Status.COMMITTED) {
                LOG.error("listener {} has committed event {} of {}, but a step after the commit failed and is not"
                        + " repeated. If the listener publishes an event, that may be lost",
                        reader.name(), step.sequence(), reader.topic(), failed);
                throw failed;
            }
            if (failed instanceof UnexpectedRollbackException) {
                throw new DeliveryException(
                        "the listener's transaction is rollback-only, as after an exception that a @Transactional"
                                + " method threw and the listener caught, or after a deadlock that it caught",
                        failed);
            }
            throw failed instanceof DataIntegrityViolationException || (end.get() != null && isOfWork(failed))
                    ? new DeliveryException("the listener's transaction could not commit", failed)
                    : failed;
        }
    }

    @Override
    public boolean isTransactional() {
        return true;
    }

    @Override
    public void skip(Reader reader, long sequence) {
        alone.executeWithoutResult(status -> pass(reader, 0, sequence));
    }

    /** Whether the work has spoiled its transaction. No event may be skipped because the database has failed. */
    private static boolean isOfWork(RuntimeException failed) {
        for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException ofDatabase) {
                return EARLIER_STATEMENT_FAILED.equals(ofDatabase.getSQLState());
            }
        }
        return !(failed instanceof StaleReaderException || failed instanceof CursorChangedException);
    }

    /**
     * Moves the cursor as late as possible, so that a reader that pauses during its work does not block its successor.
     *
     * @param least where the cursor must be at least
     */
    private void pass(Reader reader, long least, long sequence) {
        int moved = jdbc.update(
                "update " + table + " set passed = ?, moved_at = current_timestamp"
                        + " where topic = ? and name = ? and token = ? and passed >= ? and passed < ?",
                sequence, reader.topic(), reader.name(), reader.fencingToken(), least, sequence);
        if (moved == 0) {
            throw notMoved(reader);
        }
    }

    private RuntimeException notMoved(Reader reader) {
        return row(reader).filter(row -> row.token() > reader.fencingToken()).isPresent()
                ? new StaleReaderException(reader)
                : new CursorChangedException(reader.topic());
    }

    private void requireSameDatabase(Reader reader) {
        if (!(TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder)) {
            throw new IllegalStateException("the cursor of " + reader.name() + " is in another DataSource than the"
                    + " transactions: define a CausalCursor bean for the DataSource of the transaction manager, or set"
                    + " synod.client.listener.cursor=cluster. With JTA, only the latter works");
        }
    }

    private Optional<Row> row(Reader reader) {
        var rows = jdbc.query(
                "select token, passed from " + table + " where topic = ? and name = ?",
                (columns, number) -> new Row(columns.getLong(1), columns.getLong(2)),
                reader.topic(), reader.name());
        return rows.stream().findFirst();
    }
}
