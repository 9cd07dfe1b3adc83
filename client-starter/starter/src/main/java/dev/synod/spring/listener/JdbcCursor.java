package dev.synod.spring.listener;

import dev.synod.spring.transaction.TransactionEnd;
import dev.synod.spring.transaction.TransactionEnd.Status;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Stores cursors in the application's database, and moves them at the end of the transaction of the work: both are kept
 * or neither. A row has the largest fencing token that has taken it over, and only the reader with that token moves it.
 */
final class JdbcCursor implements CausalCursor {

    /** PostgreSQL's answer to each statement of a transaction after one that has failed. */
    private static final String EARLIER_STATEMENT_FAILED = "25P02";

    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate together;
    private final TransactionTemplate alone;

    JdbcCursor(DataSource dataSource, PlatformTransactionManager transactions) {
        this.dataSource = dataSource instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : dataSource;
        jdbc = new JdbcTemplate(this.dataSource);
        together = new TransactionTemplate(transactions);
        alone = new TransactionTemplate(transactions);
        alone.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    }

    /** Ignores a database that does not answer: the reader tries again. */
    @Override
    public Optional<String> problem() {
        try {
            jdbc.queryForList("select token from synod_cursor where topic = '' and name = ''");
            return Optional.empty();
        } catch (BadSqlGrammarException missing) {
            return Optional.of("the table synod_cursor is missing or has other columns");
        } catch (DataAccessException unreachable) {
            return Optional.empty();
        }
    }

    @Override
    public OptionalLong take(Reader reader) {
        return Objects.requireNonNull(alone.execute(status -> inTable(() -> raise(reader))));
    }

    private OptionalLong raise(Reader reader) {
        int raised = jdbc.update(
                "update synod_cursor set token = ? where topic = ? and name = ? and token <= ?",
                reader.fencingToken(), reader.topic(), reader.name(), reader.fencingToken());
        var passed = jdbc.queryForList(
                "select passed from synod_cursor where topic = ? and name = ?",
                Long.class, reader.topic(), reader.name());
        if (raised == 0 && !passed.isEmpty()) {
            throw new StaleReaderException(reader);
        }
        return passed.stream().mapToLong(Long::longValue).findFirst();
    }

    @Override
    public void begin(Reader reader, long sequence) {
        alone.executeWithoutResult(status -> jdbc.update(
                "insert into synod_cursor (topic, name, token, passed, moved_at)"
                        + " values (?, ?, ?, ?, current_timestamp)",
                reader.topic(), reader.name(), reader.fencingToken(), sequence));
    }

    @Override
    public void move(Reader reader, long sequence, Runnable work) {
        var end = new AtomicReference<>(Status.COMMITTED);
        try {
            together.executeWithoutResult(status -> {
                requireSameDatabase(reader);
                work.run();
                TransactionEnd.afterCompletion(end::set);
                pass(reader, sequence);
            });
        } catch (UnexpectedRollbackException | DataIntegrityViolationException refused) {
            throw new DeliveryException("the listener's transaction could not commit", refused);
        } catch (RuntimeException failed) {
            throw end.get() != Status.COMMITTED && isOfWork(failed)
                    ? new DeliveryException("the listener's transaction could not commit", failed)
                    : failed;
        }
    }

    /** Whether the work has spoiled its transaction. No event may be skipped because the database has failed. */
    private static boolean isOfWork(RuntimeException failed) {
        for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException ofDatabase) {
                return EARLIER_STATEMENT_FAILED.equals(ofDatabase.getSQLState());
            }
        }
        return !(failed instanceof StaleReaderException);
    }

    /**
     * Moves the cursor as late as possible, so that a reader that pauses during its work does not block its successor.
     */
    private void pass(Reader reader, long sequence) {
        int moved = jdbc.update(
                "update synod_cursor set passed = ?, moved_at = current_timestamp"
                        + " where topic = ? and name = ? and token = ? and passed < ?",
                sequence, reader.topic(), reader.name(), reader.fencingToken(), sequence);
        if (moved == 0) {
            throw new StaleReaderException(reader);
        }
    }

    private void requireSameDatabase(Reader reader) {
        if (!(TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder)) {
            throw new IllegalStateException("the cursor of " + reader.name() + " is in another DataSource than the"
                    + " transactions: define a CausalCursor bean for the DataSource of the transaction manager, or set"
                    + " synod.client.listener.cursor=cluster");
        }
    }

    private static OptionalLong inTable(Supplier<OptionalLong> access) {
        try {
            return access.get();
        } catch (BadSqlGrammarException missing) {
            throw new InvalidDataAccessResourceUsageException(
                    "the table synod_cursor is missing or has other columns: set"
                            + " synod.client.cursor.initialize=always, or create it with"
                            + " dev/synod/spring/listener/schema-*.sql",
                    missing);
        }
    }
}
