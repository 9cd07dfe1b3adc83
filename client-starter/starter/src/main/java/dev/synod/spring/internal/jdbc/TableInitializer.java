package dev.synod.spring.internal.jdbc;

import dev.synod.spring.jdbc.TableSchema;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.jdbc.datasource.init.ScriptStatementFailedException;
import org.springframework.util.function.ThrowingConsumer;

/** Creates one of Synod's tables if it is missing. Does nothing in a database for which there is no script. */
public final class TableInitializer extends DataSourceScriptDatabaseInitializer {

    private static final Logger LOG = LoggerFactory.getLogger(TableInitializer.class);

    /** The most tables of one script. */
    private static final int MOST_TABLES = 2;

    private final TableSchema schema;

    /** @param folder the scripts' folder: {@code fence}, {@code listener} or {@code outbox} */
    public TableInitializer(DataSource dataSource, DatabaseInitializationMode mode, String folder) {
        this(dataSource, TableSchema.DEFAULT, mode, folder);
    }

    /** Creates the table in a schema, which must exist. */
    public TableInitializer(
            DataSource dataSource, TableSchema schema, DatabaseInitializationMode mode, String folder) {
        super(dataSource, settings(dataSource, mode, folder));
        this.schema = schema;
    }

    /** The scripts name no schema, since users copy them into their migrations. */
    @Override
    protected void runScripts(Scripts scripts) {
        var qualified = new ArrayList<Resource>();
        scripts.forEach(ThrowingConsumer.of(script -> qualified.add(new ByteArrayResource(
                script.getContentAsString(StandardCharsets.UTF_8)
                        .replace("table if not exists ", "table if not exists " + schema.qualify(""))
                        .getBytes(StandardCharsets.UTF_8),
                script.getDescription()))));
        super.runScripts(new Scripts(qualified).encoding(StandardCharsets.UTF_8));
    }

    /** Tries again for each table: in PostgreSQL, "if not exists" fails if another process creates it at that time. */
    @Override
    public boolean initializeDatabase() {
        for (int failures = 0; failures < MOST_TABLES; failures++) {
            try {
                return super.initializeDatabase();
            } catch (ScriptStatementFailedException perhapsCreated) {
                LOG.debug("a script is run again: {}", perhapsCreated.getMessage());
            }
        }
        return super.initializeDatabase();
    }

    private static DatabaseInitializationSettings settings(
            DataSource dataSource, DatabaseInitializationMode mode, String folder) {
        var settings = new DatabaseInitializationSettings();
        settings.setMode(mode);
        if (mode != DatabaseInitializationMode.NEVER) {
            var script = "optional:classpath:dev/synod/spring/" + folder + "/schema-" + product(dataSource, mode).id()
                    + ".sql";
            settings.setSchemaLocations(List.of(script));
        }
        return settings;
    }

    private static Product product(DataSource dataSource, DatabaseInitializationMode mode) {
        try (var connection = dataSource.getConnection()) {
            return Product.of(connection);
        } catch (SQLException | RuntimeException unreachable) {
            // A routing DataSource may need a tenant. The first statement on a missing table will report it.
            if (mode == DatabaseInitializationMode.ALWAYS) {
                LOG.warn("Synod's tables are not created, since the database does not answer. If one is missing, start"
                        + " again when it does: {}", unreachable.getMessage());
            }
            return Product.OTHER;
        }
    }
}
