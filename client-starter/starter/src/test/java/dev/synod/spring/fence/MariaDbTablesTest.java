package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ScriptUtils;

/** The scripts for MySQL and MariaDB. MyISAM accepts all statements, but has no row locks and no rollback. */
@ExtendWith(MariaDb.class)
@Tag("long")
class MariaDbTablesTest {

    @ParameterizedTest
    @CsvSource({
        "fence/schema-mariadb.sql, synod_fence",
        "fence/schema-mysql.sql, synod_fence",
        "fence/schema-mariadb.sql, synod_firing",
        "fence/schema-mysql.sql, synod_firing",
        "listener/schema-mariadb.sql, synod_cursor",
        "listener/schema-mysql.sql, synod_cursor"
    })
    void aTableHasTransactionsWhateverTheDefaultEngineIs(String script, String table) throws SQLException {
        try (var connection = MariaDb.shared().getConnection()) {
            var jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            jdbc.execute("set default_storage_engine = MyISAM");
            jdbc.execute("drop table if exists " + table);

            ScriptUtils.executeSqlScript(connection, new ClassPathResource("dev/synod/spring/" + script));

            assertThat(jdbc.queryForMap("show table status like '" + table + "'")).containsEntry("Engine", "InnoDB");
        }
    }
}
