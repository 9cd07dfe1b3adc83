package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static dev.synod.spring.database.Databases.schemaOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Locks;
import dev.synod.spring.database.Branch.Audit;
import dev.synod.spring.database.Branch.Reports;
import dev.synod.spring.database.Branch.Teller;
import dev.synod.spring.fence.Postgres;
import dev.synod.testreport.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/** Is the log connected while the context or its work runs, and only then? A checkpoint allows no connection. */
@Timeout(120)
class LogLifecycleTest {

    private final String url = Databases.postgres();
    private final JdbcTemplate books = Branch.books(url);

    private Branch start(Class<?>... parts) {
        return Branch.start(
                url,
                List.of(parts),
                "name=" + schemaOf(url),
                "synod.client.drain-timeout=100ms",
                "synod.client.database.url=" + url + "&ApplicationName=" + schemaOf(url));
    }

    private static long connections(String name) {
        var open = "select count(*) from pg_stat_activity where application_name = '" + name + "'";
        return number(new JdbcTemplate(Postgres.shared()), open);
    }

    private void awaitConnections(long wanted) {
        Await.eventually(wanted + " connections", () -> connections(schemaOf(url)) == wanted);
    }

    /** Spring takes a checkpoint at this point, with {@code spring.context.checkpoint=onRefresh}. */
    static class Checkpoint {

        @Bean
        SmartInitializingSingleton beforeLifecycles(Environment settings) {
            return () -> Await.eventually("none is open", () -> connections(settings.getRequiredProperty("name")) == 0);
        }
    }

    static class Early {

        @Bean
        InitializingBean migration(Locks locks) {
            return () -> locks.acquire("migration", Duration.ofSeconds(30)).close();
        }
    }

    @Test
    void aContextHasNoConnectionBeforeItsStartAndAfterItsStopAndWorksAfterTheNextStart() {
        try (var branch = start(Teller.class, Reports.class, Audit.class, Checkpoint.class)) {
            branch.bean(Teller.class).credit();
            awaitConnections(1);

            branch.context().stop();
            awaitConnections(0);
            branch.context().start();

            assertThat(branch.bean(Teller.class).credit().balance()).isEqualTo(2);
            Await.eventually("it hears", () -> number(books, "select max(balance) from heard") == 2);
        }
    }

    @Test
    void aBeanGetsALockBeforeTheContextRuns() {
        try (var branch = start(Early.class)) {
            assertThat(branch.context().isRunning()).isTrue();
        }
    }

    @Test
    void workThatOutlivesTheStopKeepsTheConnectionAndItsPermit() {
        var begun = new CompletableFuture<Boolean>();
        var over = new CompletableFuture<Boolean>();
        try (var branch = start(Teller.class)) {
            Thread.ofPlatform().daemon().start(() -> branch.bean(Teller.class).serve(() -> {
                begun.complete(true);
                over.join();
            }));
            begun.join();

            branch.context().stop();
            long rows = number(books, "select max(n) from synod_log");
            Await.eventually("its session is renewed", () -> number(books, "select max(n) from synod_log") > rows);
            over.complete(true);

            awaitConnections(0);
        }
    }
}
