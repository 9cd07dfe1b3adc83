package dev.synod.spring.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;

/** The kind of database behind a connection. */
public enum Product {
    POSTGRESQL,
    H2,
    MYSQL,
    MARIADB,
    /** One for which Synod has no SQL. */
    OTHER;

    public static Product of(Connection connection) throws SQLException {
        return switch (connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT)) {
            case "postgresql" -> POSTGRESQL;
            case "h2" -> H2;
            case "mysql" -> MYSQL;
            case "mariadb" -> MARIADB;
            default -> OTHER;
        };
    }

    public boolean isLikeMySql() {
        return this == MYSQL || this == MARIADB;
    }

    /** The name in the paths of Synod's scripts. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
