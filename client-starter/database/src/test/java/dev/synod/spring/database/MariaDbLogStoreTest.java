package dev.synod.spring.database;

import dev.synod.spring.fence.MariaDb;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(MariaDb.class)
@Tag("long")
@Tag("headline")
class MariaDbLogStoreTest extends LogStoreContract {

    @Override
    String emptyDatabase() {
        return Databases.mariaDb();
    }

    /** Flyway creates the database: to see that one is empty, it reads system tables that this server lacks. */
    @Override
    FluentConfiguration flyway() {
        var database = Databases.jdbc(url).queryForList("select database()", String.class).getFirst();
        Databases.jdbc(url).execute("drop database " + database);
        return Flyway.configure().dataSource(MariaDb.shared()).schemas(database);
    }
}
