package dev.synod.spring.jdbc;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The database schema that has Synod's tables. In MySQL and MariaDB, it is a database. */
public final class TableSchema {

    /** The schema in which a connection looks for a table without a schema's name. */
    public static final TableSchema DEFAULT = new TableSchema(null, "");

    private final @Nullable String name;

    /** What comes before a table's name in SQL. */
    private final String prefix;

    private TableSchema(@Nullable String name, String prefix) {
        this.name = name;
        this.prefix = prefix;
    }

    /** The schema with this name, as it is written in SQL: with quotes if it needs them. */
    public static TableSchema named(String name) {
        return named(name.strip(), name.strip());
    }

    /**
     * The schema with this name, which SQL writes in another way, such as with quotes.
     *
     * @hidden
     */
    public static TableSchema named(String name, String inSql) {
        return new TableSchema(name, inSql + ".");
    }

    /** As it was given; empty for {@link #DEFAULT}. */
    public Optional<String> name() {
        return Optional.ofNullable(name);
    }

    /** The table's name in SQL. */
    public String qualify(String table) {
        return prefix + table;
    }
}
