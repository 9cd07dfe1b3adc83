package dev.synod.spring.database.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.client.SynodSession;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.CausalListener;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.Partitioned;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.TestExecutionListeners;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;
import org.springframework.transaction.annotation.Transactional;

/** An application with Synod's annotations, whose tests have several contexts and one database. */
@EnableAutoConfiguration
@Import(Store.Work.class)
public class Store {

    public static final List<Class<?>> TESTS = List.of(
            First.class, Second.class, Cleaned.class, Second.class, Outer.class, First.class, OwnListeners.class);

    /** Of all contexts. */
    private static final List<SynodSession> SESSIONS = new CopyOnWriteArrayList<>();

    record Placed(String id) {}

    static class Work {

        private final List<String> seen = new CopyOnWriteArrayList<>();

        Work(SynodSession session) {
            SESSIONS.add(session);
        }

        public List<String> seen() {
            return seen;
        }

        @LeaderOnly("inbox")
        public void poll() {
            seen.add("poll");
        }

        @Partitioned(name = "tenants", count = 2)
        public void serve() {
            seen.add("key");
        }

        @DistributedLock("orders")
        @Transactional
        @Fenced
        @CausalEvent(topic = "orders", type = "placed")
        public Placed place(String id) {
            return new Placed(id);
        }

        @CausalListener(topic = "orders", name = "mails", types = "placed")
        @Transactional
        public void hear(Placed placed) {
            seen.add(placed.id());
        }
    }

    @SpringBootTest(
            classes = Store.class,
            properties = {
                "spring.datasource.url=jdbc:h2:mem:store",
                "spring.flyway.enabled=false",
                "spring.liquibase.enabled=false",
                "synod.client.listener.cursor=database"
            })
    abstract static class Settings {}

    abstract static class Checks extends Settings {

        @RepeatedTest(2)
        void itDoesAllWorkAndHearsItsOwnEventOnce(@Autowired Work work, @Autowired JdbcTemplate jdbc) {
            var id = UUID.randomUUID().toString();
            var cursor = "select sum(passed) from synod_cursor";

            work.poll();
            work.serve();
            work.place(id);

            await().atMost(Duration.ofSeconds(20)).until(() -> work.seen().contains(id));
            assertThat(work.seen()).endsWith("poll", "key", "key", id);
            var heard = work.seen().stream().filter(one -> one.length() == id.length()).toList();
            assertThat(heard).doesNotHaveDuplicates();
            await().untilAsserted(() -> assertThat(jdbc.queryForObject(cursor, Long.class)).isEqualTo(heard.size()));
        }
    }

    static class First extends Checks {

        @BeforeAll
        static void noOtherContextHasASession(@Autowired SynodSession own) {
            assertThat(SESSIONS).filteredOn(one -> one.session().isPresent()).containsExactly(own);
        }
    }

    @TestPropertySource(properties = "context=second")
    static class Second extends First {}

    static class Cleaned extends First {

        @BeforeEach
        void clean(@Autowired JdbcTemplate jdbc) {
            Clinic.emptyAllTables(jdbc);
        }
    }

    static class Outer extends Checks {

        @Nested
        @TestPropertySource(properties = "context=second")
        class Inner {

            @Test
            void itsTokensCount(@Autowired Work work) {
                assertThat(work.place("inner").id()).isEqualTo("inner");
            }
        }
    }

    /** Synod is not told when this test begins. */
    @TestExecutionListeners(DependencyInjectionTestExecutionListener.class)
    @TestPropertySource(properties = "context=second")
    static class OwnListeners extends Settings {

        @Test
        void itsCachedContextIsNotPaused(@Autowired Work work) {
            assertThat(work.place("own").id()).isEqualTo("own");
        }
    }
}
