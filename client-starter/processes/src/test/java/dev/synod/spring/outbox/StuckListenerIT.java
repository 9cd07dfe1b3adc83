package dev.synod.spring.outbox;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.client.Events.Publication;
import dev.synod.client.SynodClient;
import dev.synod.client.rest.ServerProcess;
import dev.synod.spring.CausalListener;
import dev.synod.spring.fence.Postgres;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** A listener fails with its first event while many times the topic's room are committed. Does it get all later? */
@Tag("long")
@Timeout(900)
class StuckListenerIT {

    private static final int EVENTS = 50_000;
    private static final int IN_A_TRANSACTION = 100;
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    @Test
    void noEventIsLostAndTheProblemNamesTheListener(@TempDir Path directory) {
        new JdbcTemplate(Postgres.shared()).execute("create database billing");
        var database = Postgres.url().replaceFirst("postgres$", "billing");
        try (var server = new ServerProcess(directory);
                var shop = Bank.start(Billing.class, database, server.awaitReady().address().toString())) {
            var billing = shop.getBean(Billing.class);
            var jdbc = shop.getBean(JdbcTemplate.class);
            jdbc.execute("create table invoice (step bigserial, number int)");
            var client = shop.getBean(SynodClient.class);
            var outbox = shop.getBean(EventOutbox.class);
            await().atMost(PATIENCE).until(() -> client.cursor("orders", "billing").isPresent());

            for (int first = 0; first < EVENTS; first += IN_A_TRANSACTION) {
                var numbers = IntStream.range(first, first + IN_A_TRANSACTION);
                shop.getBean(TransactionTemplate.class).executeWithoutResult(status -> numbers.forEach(number ->
                        outbox.publish("orders", new Publication("placed", Optional.empty(), number))));
            }

            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(problems(server)).contains("topic-full", "billing");
                assertThat(shop.getBean(Outboxes.class).backlog()).singleElement().satisfies(waiting -> {
                    assertThat(waiting.events()).isGreaterThan(EVENTS / 2);
                    assertThat(waiting.failure()).get().asString().contains("billing");
                });
            });
            billing.isRepaired = true;

            await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(() ->
                    requireNonNull(jdbc.queryForObject("select count(*) from invoice", Integer.class)) >= EVENTS);
            assertThat(jdbc.queryForList("select number from invoice order by step", Integer.class))
                    .isEqualTo(IntStream.range(0, EVENTS).boxed().toList());
        }
    }

    private static String problems(ServerProcess server) throws IOException {
        try (var answer = server.address().resolve("/v1/problems").toURL().openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static class Billing {

        private final JdbcTemplate jdbc;
        private volatile boolean isRepaired;

        Billing(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @CausalListener(topic = "orders", name = "billing")
        public void invoice(int number) {
            if (!isRepaired) {
                throw new IllegalStateException("the tax rate is missing");
            }
            jdbc.update("insert into invoice (number) values (?)", number);
        }
    }
}
