package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.synod.spring.internal.jdbc.TableInitializer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ScriptUtils;

/** Guard rows in PostgreSQL. */
class PostgresGuardRowTest extends GuardRowContract {

    @Override
    DataSource database() {
        return Postgres.shared();
    }

    @Override
    List<String> soonTired() {
        return List.of("set lock_timeout = '50ms'");
    }

    @Test
    void withoutTheRightToDeleteASweepWritesNothing() throws SQLException {
        var jdbc = new JdbcTemplate(database());
        jdbc.execute("create role keeper; grant select, insert, update on synod_fence to keeper");
        try (var connection = database().getConnection()) {
            var restricted = new SingleConnectionDataSource(connection, true);
            new JdbcTemplate(restricted).execute("set role keeper");

            assertThatThrownBy(() -> new OldRows(new FenceGuard(restricted).table()).keep(List.of(7L)))
                    .hasStackTraceContaining("permission denied");
            assertThat(jdbc.queryForList("select name from synod_fence where name like '#%'")).isEmpty();
            new JdbcTemplate(restricted).execute("reset role");
        } finally {
            jdbc.execute("drop owned by keeper; drop role keeper");
        }
    }

    /** "If not exists" does not see a table that another transaction is creating. */
    @Test
    void twoProcessesCanCreateTheTableAtOnce() throws SQLException {
        var jdbc = new JdbcTemplate(database());
        jdbc.execute("drop table synod_fence");
        try (var first = database().getConnection()) {
            first.setAutoCommit(false);
            ScriptUtils.executeSqlScript(first, new ClassPathResource("schema-postgresql.sql", FenceGuard.class));
            var second = CompletableFuture.supplyAsync(
                    new TableInitializer(database(), DatabaseInitializationMode.ALWAYS, "fence")::initializeDatabase);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> !jdbc.queryForList("select pid from pg_locks where not granted").isEmpty());
            first.commit();

            assertThat(second).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(true);
        }
    }
}
