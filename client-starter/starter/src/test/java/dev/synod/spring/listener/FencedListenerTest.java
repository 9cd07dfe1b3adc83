package dev.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.client.Leadership;
import dev.synod.spring.CausalListener.From;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.boot.SynodFenceAutoConfiguration;
import dev.synod.spring.fence.Postgres;
import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.spring.json.ApplicationJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** Does a fenced listener whose cursor is in PostgreSQL leave its guard row unlocked while it works? */
@Timeout(60)
class FencedListenerTest {

    private final DataSource database = Postgres.shared();
    private final JdbcTemplate jdbc = new JdbcTemplate(database);
    private final JdbcCursor cursor = JdbcCursorContract.cursor(database, database);
    private final String name = "listener-" + UUID.randomUUID();
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withPropertyValues("synod.client.fence.initialize=always")
            .withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, SynodFenceAutoConfiguration.class))
            .withBean(DataSource.class, () -> database)
            .withBean(Orders.class);

    static class Orders {
        @Fenced
        public void plain(String order) {}

        @Fenced("order:#{#order}")
        public void named(String order) {}

        @Fenced
        public void ofOtherType(int order) {}

        @Fenced("#{#order}")
        @DistributedLock(name = "orders")
        public void locked(String order) {}

        @Fenced
        @Transactional(isolation = Isolation.SERIALIZABLE)
        public void serializable(String order) {}

        @Transactional(isolation = Isolation.SERIALIZABLE, propagation = Propagation.REQUIRES_NEW)
        public void alone(String order) {}
    }

    @BeforeEach
    void tables() throws Exception {
        new TableInitializer(database, DatabaseInitializationMode.ALWAYS, "listener").afterPropertiesSet();
        jdbc.execute("create table if not exists written (name varchar(200), token bigint)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "named"})
    void aPausedReaderDoesNotBlockItsSuccessorAndCommitsNothing(String method) {
        Deliveries writing = (reader, event, call) -> {
            call.run();
            jdbc.update("insert into written values (?, ?)", name, reader.fencingToken());
        };
        application.run(context -> {
            var listener = listener(context.getBean(Orders.class), method);
            var paused = new CompletableFuture<Boolean>();
            var resumed = new CompletableFuture<Boolean>();
            var first = read(listener, 7, (reader, event, call) -> {
                writing.deliver(reader, event, call);
                paused.complete(true);
                resumed.join();
            });
            try {
                await(paused);
                await(read(listener, 9, writing));
            } finally {
                resumed.complete(true);
            }
            await(first);
        });

        assertThat(tokensIn("written")).containsExactly(9L);
    }

    /** The token of a new lead would reject a valid holder of the lock. */
    @Test
    void theTokenOfTheLeadIsNotStoredInTheRowOfALock() {
        application.run(context ->
                await(read(listener(context.getBean(Orders.class), "locked"), 7, (reader, event, call) -> {})));

        assertThat(tokensIn("synod_fence")).isEmpty();
    }

    @Test
    void anEventThatCannotBeConvertedStillReachesTheDeliveries() {
        var isDelivered = new AtomicBoolean();

        application.run(context -> {
            var listener = listener(context.getBean(Orders.class), "ofOtherType");
            await(read(listener, 7, (reader, event, call) -> isDelivered.set(true)));
        });

        assertThat(isDelivered).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"plain, read committed", "serializable, serializable", "alone, read committed"})
    void theTransactionHasTheIsolationOfAMethodThatJoinsIt(String method, String isolation) {
        var seen = new CompletableFuture<String>();
        Deliveries asking = (reader, event, call) -> {
            call.run();
            seen.complete(jdbc.queryForObject("show transaction_isolation", String.class));
        };

        application.run(context -> await(read(listener(context.getBean(Orders.class), method), 7, asking)));

        assertThat(seen).isCompletedWithValue(isolation);
    }

    private static void await(CompletableFuture<?> step) {
        assertThat(step).succeedsWithin(Duration.ofSeconds(20));
    }

    private List<Long> tokensIn(String table) {
        return jdbc.query("select token from " + table + " where name = ?", (row, number) -> row.getLong(1), name);
    }

    private Listener listener(Orders bean, String method) {
        var declared = Stream.of(Orders.class.getMethods())
                .filter(each -> each.getName().equals(method))
                .findFirst()
                .orElseThrow();
        var called = ListenerMethod.of(bean, declared, Orders.class, ApplicationJson.of(JsonMapper.shared()));
        return BareLoop.listener(name, From.EARLIEST, called);
    }

    /** Reads in another thread, and leads until the end of its first call. */
    private CompletableFuture<?> read(Listener listener, long token, Deliveries deliveries) {
        var lead = new Lead(name, token, new AtomicBoolean());
        Deliveries once = (reader, event, call) -> {
            try {
                deliveries.deliver(reader, event, call);
            } finally {
                lead.isLost().set(true);
            }
        };
        var loop = new BareLoop(new OneEvent(name), cursor, once);
        return CompletableFuture.runAsync(() -> loop.run(listener, lead), task -> new Thread(task).start());
    }

    private record OneEvent(String order) implements Events {

        @Override
        public Event publish(String topic, Publication publication) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Event publish(String topic, Publication publication, String idempotencyKey) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Event> after(String topic, long sequence, Duration wait) {
            var stamp = new CausalStamp("app", new LamportClock(1), VectorClock.EMPTY.tick("app"));
            var one = new Event("app:1", topic, 1, "placed", Optional.empty(), order, 1, List.of(), stamp, Instant.MIN);
            return sequence == 0 ? List.of(one) : List.of();
        }
    }

    private record Lead(String name, long fencingToken, AtomicBoolean isLost) implements Leadership {

        @Override
        public boolean isValid() {
            return !isLost.get();
        }

        @Override
        public Duration remaining() {
            return Duration.ZERO;
        }

        @Override
        public void onLost(Runnable action) {}
    }
}
