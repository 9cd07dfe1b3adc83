package dev.synod.spring.fence;

import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.FiringOfKey;
import dev.synod.spring.internal.jdbc.Product;
import dev.synod.spring.internal.jdbc.RowWaitWarning;
import dev.synod.spring.internal.jdbc.Table;
import dev.synod.spring.internal.lease.ThreadLeases;
import dev.synod.spring.internal.transaction.CommitGuard;
import dev.synod.spring.internal.transaction.TransactionEnd;
import dev.synod.spring.jdbc.TableSchema;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The table {@code synod_firing}: a row for each firing whose transaction has committed, until Synod has confirmed the
 * success of its run. A process may die in between, or its method may throw after the commit. The row then tells the
 * next attempt that the work is done.
 *
 * <p>Spec: {@code FiringRows.tla}.
 */
final class FiringRows {

    private static final Logger LOG = LoggerFactory.getLogger(FiringRows.class);
    private static final String TABLE = "synod_firing";
    private static final String ROW = " where job = ? and firing = ?";

    /** The time in a row whose method has not returned. The comparison allows for any time zone. */
    private static final String UNFINISHED = "timestamp '2000-01-01 00:00:00'";

    private static final String IS_UNFINISHED = "committed_at < timestamp '2000-02-01 00:00:00'";

    private final DataSource dataSource;
    private final Table definition;
    private final String table;
    private final JdbcTemplate jdbc;

    /** The databases and schemas in which an insert has found no table. Each such error is in the database's log. */
    private final Set<String> withoutTable = ConcurrentHashMap.newKeySet();

    FiringRows(DataSource dataSource, TableSchema schema) {
        this.dataSource = dataSource;
        definition = new Table(dataSource, schema, TABLE);
        table = definition.qualified();
        jdbc = new JdbcTemplate(dataSource);
    }

    private static boolean isJob(Method method) {
        return AnnotatedElementUtils.hasAnnotation(method, OncePerCluster.class);
    }

    private static boolean hasFiringsOfKeys(Method method) {
        return AnnotatedElementUtils.hasAnnotation(method, Partitioned.class)
                && AnnotatedElementUtils.findMergedRepeatableAnnotations(method, Scheduled.class).stream()
                        .anyMatch(scheduled -> !scheduled.cron().isEmpty());
    }

    /**
     * The row of one firing of a job or of a key.
     *
     * @param firing as text, since databases round and convert times in different ways
     * @param mayExist whether an earlier attempt may have committed
     */
    private record Row(String job, String firing, boolean mayExist, Consumer<Runnable> onConfirmed) {

        /** A forced repetition has a row of its own: that of the success before it may have stayed. */
        static Row of(ClaimedRun run) {
            var firing = run.firing() + (run.round() == 0 ? "" : "#" + run.round());
            return new Row(run.name(), firing, run.attempt() > 1, run::onConfirmed);
        }

        static Row of(FiringOfKey key) {
            return new Row(key.name(), key.firing().toString(), key.isResumed(), key.onConfirmed());
        }
    }

    /**
     * Checks at start-up that a fenced method has the table, if it needs it.
     *
     * @throws MisusedAnnotationException if not
     */
    void check(Method method) {
        if ((isJob(method) || hasFiringsOfKeys(method)) && definition.isMissing("job, firing, committed_at")) {
            throw new MisusedAnnotationException(
                    method,
                    (isJob(method) ? "is @OncePerCluster" : "is @Partitioned with a cron")
                            + " and @Fenced, but the database of its transactions has no usable table " + TABLE
                            + " in the schema " + definition.schemaName(),
                    "Create it with your migrations as in dev/synod/spring/fence/schema-*.sql, and grant SELECT, INSERT"
                            + " and DELETE. Or set synod.client.fence.initialize=always.");
        }
    }

    /**
     * Calls a fenced method in its transaction, unless its firing has committed. The guard row must have
     * the call's token, so that no earlier attempt can still commit.
     */
    @Nullable Object proceed(MethodInvocation call, Method method) throws Throwable {
        var run = rowOf(call, method).orElse(null);
        if (run == null) {
            return call.proceed();
        }
        run.onConfirmed().accept(() -> delete(run));
        // A first attempt does not read: with SERIALIZABLE, PostgreSQL would see conflicts between different jobs.
        if (run.mayExist() && exists(run)) {
            return done(run, method);
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                jdbc.update(insertion(table), run.job(), run.firing());
            }
        });
        return call.proceed();
    }

    /**
     * The same for a method without a guard row, if the database has the table. Its transaction inserts the row first,
     * and so waits for an earlier attempt that is still at work.
     *
     * <p>The row counts only if the method has returned, but Spring also commits after a checked exception. So in
     * PostgreSQL, an exception deletes it. The others also commit before a statement such as {@code TRUNCATE}, so there
     * it is unfinished until the end.
     */
    @Nullable Object proceedUnfenced(MethodInvocation call, Method method) throws Throwable {
        var run = rowOf(call, method).orElse(null);
        var inserted = run == null ? Insert.IMPOSSIBLE : insert(run);
        if (run == null || inserted == Insert.IMPOSSIBLE) {
            return call.proceed();
        }
        run.onConfirmed().accept(() -> delete(run));
        if (inserted == Insert.DUPLICATE && !replacesUnfinished(run)) {
            return done(run, method);
        }
        // The row is also missing if a later attempt has succeeded, and has deleted it.
        ThreadLeases.ofCalls().forEach(CommitGuard::requireNotLost);
        var own = Objects.requireNonNull(jdbc.execute(definition::qualifiedFor)); // the method may choose a schema
        boolean isFinished = Objects.requireNonNull(jdbc.execute(FiringRows::commitsOnlyAtTheEnd));
        var result = isFinished ? proceedOrDelete(call, own, run) : call.proceed();
        TransactionEnd.requireCommit(() -> MisusedAnnotationException.named(method));
        if (!isFinished) {
            deleteUnfinished(own, run);
            jdbc.update(insertion(own), run.job(), run.firing());
        }
        return result;
    }

    /** A success then reads nothing: with SERIALIZABLE, PostgreSQL would see conflicts between different jobs. */
    private static boolean commitsOnlyAtTheEnd(Connection connection) throws SQLException {
        return Product.of(connection) == Product.POSTGRESQL;
    }

    private @Nullable Object proceedOrDelete(MethodInvocation call, String own, Row run) throws Throwable {
        try {
            return call.proceed();
        } catch (Throwable failed) {
            try {
                jdbc.update("delete from " + own + ROW, run.job(), run.firing());
            } catch (DataAccessException aborted) { // the transaction cannot commit, so neither can the row
                LOG.debug("the row of the run {} of {} ends with its transaction", run.firing(), run.job(), aborted);
            }
            throw failed;
        }
    }

    private boolean replacesUnfinished(Row run) {
        return deleteUnfinished(table, run) && insert(run) == Insert.NEW;
    }

    private boolean deleteUnfinished(String from, Row run) {
        return jdbc.update("delete from " + from + ROW + " and " + IS_UNFINISHED, run.job(), run.firing()) > 0;
    }

    private enum Insert {
        NEW,
        DUPLICATE,
        /** The database has no such table, or takes no writes. */
        IMPOSSIBLE
    }

    private Insert insert(Row run) {
        var warning = RowWaitWarning.schedule(table, run.job());
        try {
            return Objects.requireNonNull(jdbc.execute((Connection connection) -> insert(connection, run)));
        } finally {
            warning.cancel();
        }
    }

    /** Finds out on the transaction's own connection whether the table exists: each tenant may have another. */
    private Insert insert(Connection connection, Row run) throws SQLException {
        if (Product.of(connection) == Product.OTHER
                || connection.isReadOnly()
                || (!withoutTable.isEmpty() && withoutTable.contains(placeOf(connection)))) {
            return Insert.IMPOSSIBLE;
        }
        var before = connection.setSavepoint(); // in PostgreSQL, an error would end the transaction
        var result = Insert.NEW;
        var insertion = commitsOnlyAtTheEnd(connection)
                ? insertion(table)
                : "insert into " + table + " (job, firing, committed_at) values (?, ?, " + UNFINISHED + ")";
        try (var statement = connection.prepareStatement(insertion)) {
            statement.setString(1, run.job());
            statement.setString(2, run.firing());
            RowWait.limitForKey(statement);
            statement.executeUpdate();
        } catch (SQLException failed) {
            if (RowWait.hasEndedForKey(failed)) {
                throw new GuardRowLockedException("the firing " + run.firing() + " of " + run.job(), failed);
            }
            var kind = jdbc.getExceptionTranslator().translate("firing", null, failed);
            boolean isMissing = kind instanceof BadSqlGrammarException;
            if (kind instanceof DuplicateKeyException) {
                result = Insert.DUPLICATE;
            } else if (isMissing || GuardRow.READ_ONLY_TRANSACTION.equals(failed.getSQLState())) {
                result = Insert.IMPOSSIBLE;
            } else {
                throw failed;
            }
            connection.rollback(before);
            if (isMissing && withoutTable.add(placeOf(connection))) {
                LOG.info("the database has no usable table {}, so a transactional job is repeated if its instance dies"
                        + " after the commit. To prevent that, set synod.client.fence.initialize=always", table);
            }
        }
        connection.releaseSavepoint(before);
        return result;
    }

    private static String placeOf(Connection connection) throws SQLException {
        return connection.getMetaData().getURL() + " " + connection.getCatalog() + " " + connection.getSchema();
    }

    /** Empty if the call is for no firing, or writes nothing. */
    private static Optional<Row> rowOf(MethodInvocation call, Method method) {
        return FiringOfKey.of(call)
                .map(Row::of)
                .or(() -> ThreadLeases.innermost(ClaimedRun.class).filter(any -> isJob(method)).map(Row::of))
                .filter(any -> !TransactionSynchronizationManager.isCurrentTransactionReadOnly());
    }

    private static @Nullable Object done(Row run, Method method) {
        LOG.info("an earlier attempt has committed the run {} of {}, so it is done", run.firing(), run.job());
        return method.getReturnType() == Optional.class ? Optional.empty() : null;
    }

    private static String insertion(String into) {
        return "insert into " + into + " (job, firing) values (?, ?)";
    }

    private boolean exists(Row run) {
        return !jdbc.queryForList("select job from " + table + ROW, String.class, run.job(), run.firing()).isEmpty();
    }

    /** Uses a connection of its own: Spring may still have that of an ended transaction bound to this thread. */
    private void delete(Row run) {
        try (var connection = dataSource.getConnection();
                var statement = connection.prepareStatement("delete from " + table + ROW)) {
            statement.setString(1, run.job());
            statement.setString(2, run.firing());
            statement.executeUpdate();
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        } catch (SQLException | RuntimeException failed) { // a routing DataSource may need a tenant
            LOG.warn("the row of the run {} of {} stays in {}, which does no harm: {}",
                    run.firing(), run.job(), TABLE, failed.getMessage());
        }
    }
}
