package dev.synod.server.database;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.function.Supplier;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.hibernate.Session;
import org.hibernate.jpa.HibernatePersistenceConfiguration;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaDialect;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Opens tables and runs transactions on them. It is not set up by Spring Boot, so a server that needs no database
 * starts none. Each instance has its own connections.
 */
public final class RowStore implements AutoCloseable {

    private final HikariDataSource pool;
    private final EntityManagerFactory factory;
    private final EntityManager entities;
    private final JpaRepositoryFactory repositories;
    private final TransactionTemplate writing;
    private final TransactionTemplate reading;
    private final String beforeWrite;
    private final String beforeRead;

    private RowStore(HikariDataSource pool, EntityManagerFactory factory, Schema schema, List<String> first) {
        this.pool = pool;
        this.factory = factory;
        entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
        repositories = new JpaRepositoryFactory(entities);
        // The default is that of the thread, which in a web server does not know interfaces that are not public.
        repositories.setBeanClassLoader(RowStore.class.getClassLoader());
        var transactions = new JpaTransactionManager(factory);
        transactions.setJpaDialect(new HibernateJpaDialect());
        writing = new TransactionTemplate(transactions);
        reading = new TransactionTemplate(transactions);
        reading.setReadOnly(true);
        beforeWrite = String.join("; ", first);
        beforeRead = switch (schema.reads()) {
            case AS_IT_IS -> beforeWrite; // this is the database's default
            // The driver would set the level for the session, which a pooler may share with others.
            case AS_IT_WAS -> "set transaction isolation level repeatable read; " + beforeWrite;
        };
    }

    /**
     * Creates the tables if they do not exist yet.
     *
     * @param history table that records the migrations
     */
    public static void migrate(FluentConfiguration to, String migrations, String history) {
        to.locations(migrations)
                .table(history)
                .baselineOnMigrate(true) // the database may contain other tables
                .baselineVersion("0")
                .load()
                .migrate();
    }

    /**
     * Opens existing tables. Closing this also closes the pool; so does a failure to open.
     *
     * @param first the statements with which each transaction begins
     */
    public static RowStore open(HikariDataSource pool, Schema schema, List<String> first) {
        try {
            return new RowStore(pool, factory(pool, schema), schema, first);
        } catch (RuntimeException | Error failed) {
            pool.close();
            throw failed;
        }
    }

    /** Creates the implementation of a Spring Data repository. */
    public <R> R repository(Class<R> type) {
        return repositories.getRepository(type);
    }

    /** The persistence context of the current transaction. */
    public EntityManager entities() {
        return entities;
    }

    /** Runs the work in one transaction. */
    public <T> T write(Supplier<T> work) {
        return writing.<T>execute(transaction -> after(beforeWrite, work));
    }

    /** Runs the work in one read-only transaction. */
    public <T> T read(Supplier<T> work) {
        return reading.<T>execute(transaction -> after(beforeRead, work));
    }

    private <T> T after(String statements, Supplier<T> work) {
        if (!statements.isEmpty()) {
            entities.unwrap(Session.class).doWork(connection -> {
                try (var statement = connection.createStatement()) {
                    statement.execute(statements);
                }
            });
        }
        return work.get();
    }

    @Override
    public void close() {
        try (pool) {
            factory.close();
        }
    }

    private static EntityManagerFactory factory(HikariDataSource pool, Schema schema) {
        var configuration = new HibernatePersistenceConfiguration(schema.name())
                .managedClasses(schema.rows())
                .property("jakarta.persistence.nonJtaDataSource", pool)
                .property("hibernate.connection.provider_disables_autocommit", true)
                .property("hibernate.jdbc.batch_size", schema.batch())
                .property("hibernate.cache.use_second_level_cache", false);
        return switch (schema.reads()) {
            case AS_IT_IS -> configuration.createEntityManagerFactory();
            // Spring makes a transaction read-only only if it keeps its connection until the end.
            case AS_IT_WAS -> configuration
                    .property("hibernate.connection.handling_mode", "DELAYED_ACQUISITION_AND_HOLD")
                    .createEntityManagerFactory();
        };
    }
}
