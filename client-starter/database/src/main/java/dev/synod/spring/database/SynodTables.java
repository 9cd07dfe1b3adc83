package dev.synod.spring.database;

import dev.synod.sharedlog.LogStoreException;
import dev.synod.sharedlog.jdbc.JdbcLogStore;
import dev.synod.sharedlog.jdbc.LogDatabase;
import dev.synod.sharedlog.jdbc.UnusableDatabaseException;
import dev.synod.spring.boot.InvalidSettingException;
import dev.synod.spring.jdbc.TableSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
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

    private static final List<String> MIGRATORS =
            List.of("org.flywaydb.core.Flyway", "liquibase.integration.spring.SpringLiquibase");

    /** Returns the log. If the database does not answer yet, the tables are created when the log connects to it. */
    LogDatabase createAsAllowed(DatabaseKind kind) {
        var mode = TableSet.modeOfAll(settings);
        boolean isAllowed = mode.isEmpty()
                ? kind.isInProcess() || !hasMigrations()
                : switch (mode.get()) {
                    case ALWAYS -> true;
                    case EMBEDDED -> kind.isInProcess();
                    case NEVER -> false;
                };
        if (!isAllowed || createIfDue(mode.isPresent())) {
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

    private boolean hasMigrations() {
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
        try {
            application.ifPresent(this::createOfFeatures);
            store.createTables();
        } catch (ScriptException | LogStoreException failed) {
            var why = String.valueOf(NestedExceptionUtils.getMostSpecificCause(failed).getMessage());
            throw new InvalidSettingException(
                    "Synod cannot create its tables (" + why.lines().findFirst().orElse("") + ")",
                    "Grant the right to create tables for one start, or run the script for your database from"
                            + " dev/synod/flyway in synod-spring-boot-starter-database.");
        }
        LOG.info("Synod's tables are in the database: synod_log and others whose names begin with synod_");
    }

    private void createOfFeatures(DataSource database) {
        for (var tables : TableSet.values()) {
            if (!tables.ownMode(settings).equals(Optional.of(DatabaseInitializationMode.NEVER))) {
                tables.initializer(database, settings, DatabaseInitializationMode.ALWAYS).initializeDatabase();
            }
        }
    }
}
