package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.client.Events;
import dev.synod.client.LockUnavailableException;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Jobs;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Otherwise;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Annotated methods whose caller has a transaction. */
@SynodTest
@SpringBootTest(
        classes = CallersTransactionTest.Application.class,
        properties = "spring.datasource.generate-unique-name=true")
@Timeout(30)
class CallersTransactionTest {

    private final SynodControl synod;
    private final Jobs jobs;
    private final TransactionTemplate transaction;

    CallersTransactionTest(
            @Autowired SynodControl synod, @Autowired Jobs jobs, @Autowired PlatformTransactionManager manager) {
        this.synod = synod;
        this.jobs = jobs;
        transaction = new TransactionTemplate(manager);
        transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        synod.advance(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"audit", "staged"})
    void aSkippedRunIsReportedAtOnce(String job) {
        synod.otherTakesLock("books");

        transaction.executeWithoutResult(status ->
                assertThatThrownBy(() -> jobs.runNow(job)).isInstanceOf(LockUnavailableException.class));
    }

    @Test
    void onlyTheRunThatIsRolledBackToASavepointFails(@Autowired Events events) {
        transaction.executeWithoutResult(outer -> {
            jobs.runNow("before");
            transaction.executeWithoutResult(inner -> {
                jobs.runNow("undone");
                inner.setRollbackOnly();
            });
            jobs.runNow("after");
        });

        assertThat(events.after("synod.runs", 0, Duration.ZERO))
                .filteredOn(event -> event.type().equals("run.finished"))
                .extracting("data.job", "data.state")
                .endsWith(tuple("before", "succeeded"), tuple("undone", "failed"), tuple("after", "succeeded"));
    }

    /** The stage, and so its lock, waits until the event is in the outbox. The next holder's cannot overtake it. */
    @Test
    void aStageThatCompletesAfterTheCommitWaitsForItsEvent(@Autowired Books books, @Autowired JdbcTemplate jdbc) {
        var work = new CompletableFuture<String>();
        var booked = transaction.execute(status -> books.book(work));

        synod.cutOff();
        work.complete("entry");

        assertThat(booked).succeedsWithin(Duration.ofSeconds(20));
        assertThat(jdbc.update("delete from synod_outbox where events like '%entry%'")).isOne();
    }

    static class Books {

        private static final String RARELY = "0 0 0 29 2 *";

        @Scheduled(cron = RARELY)
        @OncePerCluster("audit")
        @DistributedLock(name = "books", waitAtMost = "0s", otherwise = Otherwise.SKIP)
        public void audit() {}

        @Scheduled(cron = RARELY)
        @OncePerCluster("staged")
        @DistributedLock(name = "books", waitAtMost = "0s", otherwise = Otherwise.SKIP)
        public Future<String> staged() {
            return CompletableFuture.completedFuture("done");
        }

        @Scheduled(cron = RARELY)
        @OncePerCluster("before")
        public void before() {}

        @Scheduled(cron = RARELY)
        @OncePerCluster("undone")
        public void undone() {}

        @Scheduled(cron = RARELY)
        @OncePerCluster("after")
        public void after() {}

        @CausalEvent(topic = "entries")
        public CompletableFuture<String> book(CompletableFuture<String> work) {
            return work;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    @Import(Books.class)
    static class Application {}
}
