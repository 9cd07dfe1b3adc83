package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.internal.sql.SchemaName;
import dev.synod.spring.database.Branch.Teller;
import dev.synod.spring.fence.MariaDb;
import dev.synod.spring.fence.Postgres;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** Which schema does {@code synod.client.schema} name? */
@Timeout(120)
class SchemaNamesTest {

    private static String newPostgres() {
        var database = Databases.name();
        new JdbcTemplate(Postgres.shared()).execute("create database " + database);
        return Postgres.url().replaceFirst("postgres$", database) + "?user=postgres";
    }

    private static void hasAllTablesIn(String url, String name, String inSql) {
        var books = Branch.books(url);
        books.execute("create schema " + inSql);

        try (var branch = Branch.start(url, List.of(Teller.class), "synod.client.schema=" + name, Starts.ALONE)) {
            branch.bean(Teller.class).credit();
        }

        for (var table : List.of("log", "fence", "outbox_topic")) {
            assertThat(Databases.number(books, "select count(*) from " + inSql + ".synod_" + table)).isPositive();
        }
    }

    @Test
    void aNameWithAHyphenWorksInPostgresAndH2(@TempDir Path directory) {
        hasAllTablesIn(newPostgres(), "order-service", "\"order-service\"");
        hasAllTablesIn(Databases.h2(directory), "order-service", "\"order-service\"");
    }

    @Test
    @ExtendWith(MariaDb.class)
    void aNameWithAHyphenWorksInMariaDb() {
        var name = Databases.name().replace('_', '-');

        hasAllTablesIn(Databases.mariaDb(), name, "`" + name + "`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PostgreSQL | shop             | Shop         | shop
        PostgreSQL | "Shop"           | Shop         | Shop
        PostgreSQL | shop, "Shop"     | Shop         | shop
        PostgreSQL | shop, "Shop"     | "Shop"       | Shop
        PostgreSQL | "user"           | user         | user
        PostgreSQL | "a-b"            | "a-b"        | a-b
        PostgreSQL | "v1.2"           | v1.2         | v1.2
        PostgreSQL | BÜRO             | BÜRO         | bÜro
        H2         | shop             | shop         | SHOP
        H2         | "shop"           | shop         | shop
        H2         | shop             | names.shop   | SHOP
        H2         | "ORDER"          | order        | ORDER
        """)
    void aNameIsReadAsSqlOrElseAsTheDatabaseShowsIt(String product, String existing, String name, String meant)
            throws SQLException {
        try (var connection = DriverManager.getConnection(product.equals("H2") ? "jdbc:h2:mem:names" : newPostgres());
                var statement = connection.createStatement()) {
            for (var schema : existing.split(",", -1)) {
                statement.execute("create schema " + schema);
            }

            statement.execute("create table " + new SchemaName(name).inSql(connection) + ".probe (n integer)");

            assertThat(statement.execute("select n from \"" + meant + "\".probe")).isTrue();
        }
    }
}
