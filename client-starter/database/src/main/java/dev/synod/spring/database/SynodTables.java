package dev.synod.spring.database;

import dev.synod.sharedlog.LogStoreException;
import dev.synod.sharedlog.jdbc.JdbcLogStore;
import dev.synod.sharedlog.jdbc.LogDatabase;
import dev.synod.sharedlog.jdbc.UnusableDatabaseException;
import dev.synod.spring.boot.InvalidSettingException;
import dev.synod.spring.internal.jdbc.Product;
import dev.synod.spring.internal.jdbc.Schemas;
import dev.synod.spring.internal.jdbc.Table;
import dev.synod.spring.internal.jdbc.TableSet;
import dev.synod.spring.internal.testcontext.TestedContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ScriptException;
import org.springframework.util.ClassUtils;

/**
 * Creates all of Synod's tables, so that each annotation works without a setting. By default it does so only while the
 * log is missing: later starts need no right to create anything. It leaves the schema to a tool for migrations.
 *
 * @param application the database for the tables of fencing, cursors and the outbox
 */
record SynodTables(LogDatabase log, Optional<DataSource> application, Environment settings, ListableBeanFactory beans) {

    private static final Logger LOG = LoggerFactory.getLogger(SynodTables.class);

    private static final String LOG_TABLE = "synod_log";

    private static final List<String> MIGRATORS =
            List.of("org.flywaydb.core.Flyway", "liquibase.integration.spring.SpringLiquibase");

    /** Returns the log. If the database does not answer yet, the tables are created when the log connects to it. */
    LogDatabase createAsAllowed(DatabaseKind kind) {
        var mode = TableSet.modeOfAll(settings);
        if (!mayCreate(kind, settings, beans) || createIfDue(mode.isPresent())) {
            return log;
        }
        var isDone = new AtomicBoolean();
        LogDatabase.Connector creating = () -> {
            if (!isDone.get() && createIfDue(mode.isPresent())) {
                isDone.set(true);
            }
            return log.connector().open();
        };
        return new LogDatabase(creating, log.schema(), log.timeout());
    }

    /**
     * For a test that has a cluster of its own, and so needs no log. It looks for the log all the same if migrations
     * must create it, so that a missing step fails the test, and not the deployment.
     */
    static void prepareForTest(ApplicationContext context) {
        var settings = context.getEnvironment();
        context.getBeanProvider(DataSource.class).ifUnique(database -> {
            var log = new Table(database, Schemas.of(LOG_TABLE, database, settings), LOG_TABLE);
            boolean lacksLog = log.state("n") == Table.State.MISSING && hasScripts(database);
            boolean isAskedFor = TableSet.modeOfAll(settings).isPresent();
            if ((lacksLog || isAskedFor) && mayCreate(DatabaseKind.of(database), settings, context)) {
                creating(() -> createOfFeatures(database, settings));
            } else if (lacksLog && hasMigrations(context) && !getsLogElsewhere(context)) {
                throw new InvalidSettingException(
                        "the migrations have not created Synod's tables, so a deployment would not start",
                        UnusableDatabaseException.CREATE_TABLES);
            }
        });
    }

    /** In another database, or from an administrator. */
    private static boolean getsLogElsewhere(ApplicationContext context) {
        return context.getBeanNamesForAnnotation(SynodDataSource.class).length > 0
                || TableSet.modeOfAll(context.getEnvironment()).equals(Optional.of(DatabaseInitializationMode.NEVER));
    }

    private static boolean hasScripts(DataSource database) {
        return new JdbcTemplate(database).execute((ConnectionCallback<Product>) Product::of) != Product.OTHER;
    }

    /** A test on H2 gets no tables that the real database would lack. */
    private static boolean mayCreate(DatabaseKind kind, Environment settings, ListableBeanFactory beans) {
        return TableSet.modeOfAll(settings)
                .map(mode -> switch (mode) {
                    case ALWAYS -> true;
                    case EMBEDDED -> kind.isInProcess();
                    case NEVER -> false;
                })
                .orElseGet(() -> !hasMigrations(beans) || (kind.isInProcess() && TestedContext.of(beans).isEmpty()));
    }

    /** Returns whether the database has answered. */
    private boolean createIfDue(boolean isAskedFor) {
        try (var store = new JdbcLogStore(log)) {
            if (isDue(store, isAskedFor)) {
                create(store);
            }
            return true;
        } catch (LogStoreException away) {
            LOG.debug("Synod's tables are not checked: {}", away.getMessage());
            return false;
        }
    }

    private static boolean hasMigrations(ListableBeanFactory beans) {
        var loader = SynodTables.class.getClassLoader();
        return MIGRATORS.stream()
                .filter(name -> ClassUtils.isPresent(name, loader))
                .map(name -> ClassUtils.resolveClassName(name, loader))
                .anyMatch(type -> beans.getBeanNamesForType(type, true, false).length > 0);
    }

    private static boolean isDue(JdbcLogStore store, boolean isAskedFor) {
        try {
            store.check();
            return isAskedFor;
        } catch (UnusableDatabaseException unusable) {
            return unusable.lacksTable();
        }
    }

    /** The log comes last, so that the others exist if it does. */
    private void create(JdbcLogStore store) {
        creating(() -> {
            application.ifPresent(database -> createOfFeatures(database, settings));
            store.createTables();
        });
        LOG.info("Synod's tables are in the database: synod_log and others whose names begin with synod_");
    }

    private static void creating(Runnable scripts) {
        try {
            scripts.run();
        } catch (ScriptException | LogStoreException failed) {
            var why = String.valueOf(NestedExceptionUtils.getMostSpecificCause(failed).getMessage());
            throw new InvalidSettingException(
                    "Synod cannot create its tables (" + why.lines().findFirst().orElse("") + ")",
                    "Grant the right to create tables for one start, or run the script for your database from"
                            + " dev/synod/flyway in synod-spring-boot-starter-database.");
        }
    }

    private static void createOfFeatures(DataSource database, Environment settings) {
        for (var tables : TableSet.values()) {
            if (!tables.ownMode(settings).equals(Optional.of(DatabaseInitializationMode.NEVER))) {
                tables.initializer(database, settings, DatabaseInitializationMode.ALWAYS).initializeDatabase();
            }
        }
    }
}
