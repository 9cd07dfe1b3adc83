package dev.synod.spring.jdbc;

import dev.synod.api.sql.SchemaName;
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

/** The database schema that has Synod's tables. In MySQL and MariaDB, it is a database. */
public final class TableSchema {

    /** The schema in which a connection looks for a table without a schema's name. */
    public static final TableSchema DEFAULT = new TableSchema(null, "");

    /** The setting that names the schema. */
    public static final String SETTING = "synod.client.schema";

    private static final String OF_HIBERNATE = "spring.jpa.properties.hibernate.default_schema";

    private final @Nullable String name;

    /** What comes before a table's name in SQL. */
    private final String prefix;

    private TableSchema(@Nullable String name, String prefix) {
        this.name = name;
        this.prefix = prefix;
    }

    /** The schema with this name, as it is written in SQL: with quotes if it needs them. */
    public static TableSchema named(String name) {
        return new TableSchema(name.strip(), name.strip() + ".");
    }

    /**
     * The schema that {@link #SETTING} names. Without it, Hibernate's default schema if only that has the table, and
     * otherwise {@link #DEFAULT}. So an application keeps the table that its running instances use.
     */
    public static TableSchema of(String table, DataSource database, Environment environment) {
        return configured(Binder.get(environment).bind(SETTING, String.class).orElse(null), database, environment)
                .or(() -> configured(environment.getProperty(OF_HIBERNATE), database, environment)
                        .filter(schema -> DEFAULT.lacks(table, database) && !schema.lacks(table, database)))
                .orElse(DEFAULT);
    }

    private static Optional<TableSchema> configured(@Nullable String name, DataSource database, Environment settings) {
        return Optional.ofNullable(name)
                .filter(StringUtils::hasText)
                .map(String::strip)
                .map(text -> new TableSchema(text, inSql(new SchemaName(text), database, settings) + "."));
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
    private boolean lacks(String table, DataSource database) {
        return new Table(database, this, table).state("1") == Table.State.MISSING;
    }

    /** As it was given; empty for {@link #DEFAULT}. */
    public Optional<String> name() {
        return Optional.ofNullable(name);
    }

    /** The table's name in SQL. */
    public String qualify(String table) {
        return prefix + table;
    }

    /** The schema's name, for a message about a missing table. Asks the database for that of {@link #DEFAULT}. */
    public String nameIn(DataSource database) {
        return name != null
                ? name
                : new JdbcTemplate(database).execute((Connection connection) -> Objects.requireNonNullElse(
                        connection.getSchema(), String.valueOf(connection.getCatalog())));
    }
}
