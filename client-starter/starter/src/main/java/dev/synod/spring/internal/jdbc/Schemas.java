package dev.synod.spring.internal.jdbc;

import dev.synod.api.internal.sql.SchemaName;
import dev.synod.spring.jdbc.TableSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.StringUtils;

/** Finds the database schema that has Synod's tables. */
public final class Schemas {

    /** The setting that names the schema. */
    public static final String SETTING = "synod.client.schema";

    private static final String OF_HIBERNATE = "spring.jpa.properties.hibernate.default_schema";

    private Schemas() {}

    /**
     * The schema that {@link #SETTING} names. Without it, Hibernate's default schema if only that has the table, and
     * otherwise the default one. So an application keeps the table that its running instances use.
     */
    public static TableSchema of(String table, DataSource database, Environment environment) {
        return configured(Binder.get(environment).bind(SETTING, String.class).orElse(null), database, environment)
                .or(() -> configured(environment.getProperty(OF_HIBERNATE), database, environment)
                        .filter(schema -> lacks(TableSchema.DEFAULT, table, database)
                                && !lacks(schema, table, database)))
                .orElse(TableSchema.DEFAULT);
    }

    private static Optional<TableSchema> configured(@Nullable String name, DataSource database, Environment settings) {
        return Optional.ofNullable(name)
                .filter(StringUtils::hasText)
                .map(String::strip)
                .map(text -> TableSchema.named(text, inSql(new SchemaName(text), database, settings)));
    }

    private static String inSql(SchemaName name, DataSource database, Environment settings) {
        try (var connection = database.getConnection()) {
            return name.inSql(connection);
        } catch (SQLException | RuntimeException unreachable) {
            boolean isLikeMySql = settings.getProperty("spring.datasource.url", "").matches(".*:(mysql|mariadb):.*");
            return name.inSql(isLikeMySql ? "`" : "\"");
        }
    }

    /** The schema in which a connection finds a table, as it is written in SQL. */
    public static Optional<String> foundBy(Connection connection, String table) throws SQLException {
        var product = Product.of(connection);
        if (product == Product.POSTGRESQL) { // it searches several
            try (var query = connection.prepareStatement(
                    "select relnamespace::regnamespace::text from pg_class where oid = to_regclass(?)")) {
                query.setString(1, table);
                var rows = query.executeQuery();
                return rows.next() ? Optional.of(rows.getString(1)) : Optional.empty();
            }
        }
        var quote = product.isLikeMySql() ? "`" : "\"";
        var schema = connection.getSchema(); // the drivers for MySQL call it a catalog, unless they are told otherwise
        return Optional.ofNullable(schema == null ? connection.getCatalog() : schema)
                .map(name -> quote + name.replace(quote, quote + quote) + quote);
    }

    /** False if the database does not answer. */
    private static boolean lacks(TableSchema schema, String table, DataSource database) {
        return new Table(database, schema, table).state("1") == Table.State.MISSING;
    }

    /** A schema's name, for a message about a missing table. Asks the database for that of the default schema. */
    public static String nameOf(TableSchema schema, DataSource database) {
        return schema.name().orElseGet(() -> new JdbcTemplate(database).execute((Connection connection) ->
                Objects.requireNonNullElse(connection.getSchema(), String.valueOf(connection.getCatalog()))));
    }
}
