package dev.synod.spring.fence;

import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.aop.FiringOfKey;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.jdbc.Table;
import dev.synod.spring.jdbc.TableSchema;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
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

    private final DataSource dataSource;
    private final Table definition;
    private final String table;
    private final JdbcTemplate jdbc;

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
        var run = FiringOfKey.of(call)
                .map(Row::of)
                .or(() -> CurrentLease.innermostRun().filter(any -> isJob(method)).map(Row::of))
                .orElse(null);
        if (run == null || TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
            return call.proceed();
        }
        run.onConfirmed().accept(() -> delete(run));
        // A first attempt does not read: with SERIALIZABLE, PostgreSQL would see conflicts between different jobs.
        if (run.mayExist() && exists(run)) {
            LOG.info("an earlier attempt has committed the run {} of {}, so it is done", run.firing(), run.job());
            return method.getReturnType() == Optional.class ? Optional.empty() : null;
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                jdbc.update("insert into " + table + " (job, firing) values (?, ?)", run.job(), run.firing());
            }
        });
        return call.proceed();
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
        } catch (SQLException failed) {
            LOG.warn("the row of the run {} of {} stays in {}, which does no harm: {}",
                    run.firing(), run.job(), TABLE, failed.getMessage());
        }
    }
}
