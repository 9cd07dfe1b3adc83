package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.synod.client.Events;
import dev.synod.client.HeldLock;
import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import dev.synod.client.Locks;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.Jobs;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.WhenLost;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.fence.FenceFilter;
import dev.synod.spring.fence.FenceGuard;
import dev.synod.spring.fence.FenceHeader;
import dev.synod.spring.fence.StaleFencingTokenException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.function.ThrowingSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Work has lost its lease, and then gets another one, whose token is the newest. */
@SynodTest
@SpringBootTest(
        classes = EnclosingLeaseTest.Application.class,
        properties = "spring.datasource.generate-unique-name=true")
@Timeout(60)
class EnclosingLeaseTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final SynodControl synod;
    private final Store store;
    private final Locks locks;

    EnclosingLeaseTest(@Autowired SynodControl synod, @Autowired Store store, @Autowired Locks locks) {
        this.synod = synod;
        this.store = store;
        this.locks = locks;
        store.clear();
    }

    /** Lets the call wait for the lock "books" until its session is replaced. Returns its exception. */
    private Throwable afterAPause(Runnable call) {
        var holder = synod.otherTakesLock("books");
        var result = CompletableFuture.supplyAsync(() -> catchThrowable(call::run), synod.executor());
        synod.advance(SECOND);
        LostWhileWaitingTest.pauseTooLong(synod);
        holder.close();
        synod.advance(SECOND);
        return result.join();
    }

    @Test
    void aJobThatCallsALockedServiceCommitsOnce(@Autowired Jobs jobs) {
        assertThat(afterAPause(() -> jobs.runNow("close"))).isInstanceOf(LeaseLostException.class);
        assertThat(store.rows()).containsExactly("attempt 2");
    }

    @Test
    void aCallOfAnOldTermDoesNotWriteWithTheNewTerm(@Autowired Books books) {
        var thrown = catchThrowable(() -> books.leading(() -> {
            store.asLeader("in time");
            synod.otherLeads("keeper").close();
            synod.advance(SECOND);
            store.asLeader("late");
        }));

        assertThat(store.rows()).containsExactly("in time");
        assertThat(thrown).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void aRequestDoesNotSendTheNewToken(@Autowired Books books) {
        var request = new MockClientHttpRequest();
        var thrown = catchThrowable(() -> books.leading(() -> {
            synod.otherLeads("keeper");
            books.locking(() -> new FenceHeader()
                    .intercept(request, new byte[0], (sent, body) -> new MockClientHttpResponse()));
        }));

        assertThat(thrown).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void aLockThatWasReleasedOnPurposeIsNoLoss() {
        var first = locks.acquire("paper", Duration.ZERO);
        CurrentLease.with(first, () -> {
            first.close();
            store.locked("next");
            return first;
        });

        assertThat(store.rows()).containsExactly("next");
    }

    @Test
    void aSetWithALostLockIsNotGranted(@Autowired Books books) {
        var names = new TreeSet<>(List.of("paper", "books"));
        var thrown = afterAPause(() -> books.locking(() -> {
            locks.tryAcquireAll(names, Duration.ofMinutes(5)).orElseThrow().close();
            return names;
        }));

        assertThat(thrown).isInstanceOf(LeaseLostException.class).hasMessageContaining("paper");
        synod.otherTakesLock("books");
    }

    @Test
    void aSetOfLocksIsFencedOnTheRowOfEachLock(@Autowired FenceGuard guard) {
        try (var both = bothLocks()) {
            CurrentLease.with(both, () -> store.fenced("in time", () -> {}));
            // The next holder of only one lock begins, while this one is paused.
            Runnable pause = () -> guard.raise("paper", both.fencingToken() + 1);

            assertThatThrownBy(() -> CurrentLease.with(both, () -> store.fenced("late", pause)))
                    .isInstanceOf(StaleFencingTokenException.class)
                    .hasMessageContaining("paper");
        }
        assertThat(store.rows()).containsExactly("in time");
    }

    @Test
    void aSetDoesNotFenceOutTheCallerWhoseLockItShares(@Autowired Books books) {
        var request = new MockClientHttpRequest();
        books.locking(() -> {
            long paper = CurrentLease.fencingToken();
            try (var both = bothLocks()) {
                CurrentLease.with(both, () -> store.fenced("inner", () -> {}));
                CurrentLease.with(both, () -> new FenceHeader()
                        .intercept(request, new byte[0], (sent, body) -> new MockClientHttpResponse()));
                assertThat(request.getHeaders().get(FenceFilter.HEADER))
                        .containsExactly("books=" + both.fencingToken() + ",paper=" + paper);
            }
            return store.fenced("outer", () -> {});
        });

        assertThat(store.rows()).containsExactly("inner", "outer");
    }

    private HeldLock bothLocks() {
        return locks.tryAcquireAll(new TreeSet<>(List.of("paper", "books")), Duration.ZERO).orElseThrow();
    }

    @Test
    void theSubscriberOfALeadersPublisherIsNotItsWork(@Autowired Books books) {
        books.publishing(() -> synod.otherLeads("keeper")).then(Mono.fromRunnable(() -> store.locked("next"))).block();

        assertThat(store.rows()).containsExactly("next");
    }

    /** With the publisher's token, the write would pass the guard row of the subscriber's own lock. */
    @Test
    void theSubscriberOfAPublisherKeepsItsOwnLease(@Autowired Books books) {
        var seen = new ArrayList<String>();
        Runnable look = () -> seen.add(CurrentLease.current().map(Lease::name).orElse("none"));

        books.locking(() -> books.listing(Flux.just("row").doOnNext(row -> look.run()))
                .doOnNext(row -> look.run())
                .count()
                .blockOptional());
        books.locking(() -> books.publishing(look).doOnTerminate(look).thenReturn("done").blockOptional());
        books.locking(() -> books.listing(Flux.error(new IllegalStateException()))
                .doOnError(failure -> look.run())
                .onErrorComplete()
                .count()
                .blockOptional());

        assertThat(seen).containsExactly("keeper", "paper", "keeper", "paper", "paper");
    }

    @Test
    void aPublisherKeepsItsLeaseIfItsSubscriberRequestsOrCancelsInOnNext(@Autowired Books books) {
        var seen = new ArrayList<String>();
        Runnable look = () -> seen.add(CurrentLease.current().map(Lease::name).orElse("none"));
        var pages = Flux.just("one", "two", "three").hide().doOnRequest(count -> look.run()).doOnCancel(look);

        books.locking(() -> books.listing(pages).concatMap(Mono::just).take(2, false).count().blockOptional());

        assertThat(seen).hasSizeGreaterThan(2).containsOnly("keeper");
    }

    @Test
    void aRunThatLosesItsLeadAfterAnElementHasNotSucceeded(@Autowired Books books, @Autowired Events events) {
        var begun = new CompletableFuture<String>();
        var run = books.importing().doOnNext(begun::complete).then().toFuture();
        begun.join();

        synod.otherLeads("keeper");

        assertThatThrownBy(run::join).hasCauseInstanceOf(LeaseLostException.class);
        awaitEnd(events, "import", "failed", "cancelled");
    }

    @Test
    void aRunThatIsDisposedAfterAnElementHasNotSucceeded(@Autowired Books books, @Autowired Events events) {
        var run = books.exporting().subscribe();
        books.hasExported().join();

        run.dispose(); // as Spring's scheduler does at a shutdown

        awaitEnd(events, "export", "failed", "cancelled");
    }

    @Test
    void aRunWhoseSubscriberHasAllThatItWantedHasSucceeded(@Autowired Books books, @Autowired Events events) {
        assertThat(books.sampling().blockFirst()).isEqualTo("first");

        awaitEnd(events, "sample", "succeeded");
    }

    private static void awaitEnd(Events events, String job, String... words) {
        await().untilAsserted(() -> assertThat(events.after("synod.runs", 0, Duration.ZERO))
                .filteredOn(event -> event.type().equals("run.finished") && event.key().orElseThrow().equals(job))
                .singleElement()
                .satisfies(event -> assertThat(event.data()).asString().contains(words)));
    }

    @Test
    void aLossDuringTheWaitForAConnectionCounts(
            @Autowired Books books, @Autowired ConfigurableTransactionManager manager) {
        var isFirst = new AtomicBoolean(true);
        manager.addListener(new TransactionExecutionListener() {
            @Override
            public void beforeBegin(TransactionExecution transaction) {
                if (isFirst.getAndSet(false)) {
                    synod.otherLeads("keeper");
                }
            }
        });

        assertThatThrownBy(() -> books.leading(() -> store.locked("late"))).isInstanceOf(LeaseLostException.class);
        assertThat(store.rows()).isEmpty();
    }

    static class Store {

        private final JdbcTemplate jdbc;

        Store(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
            jdbc.execute("create table entry (text varchar(50))");
        }

        public void clear() {
            jdbc.update("delete from entry");
        }

        public List<String> rows() {
            return jdbc.query("select text from entry", (row, number) -> row.getString(1));
        }

        public void add(String text) {
            jdbc.update("insert into entry values (?)", text);
        }

        @DistributedLock(name = "books", waitAtMost = "5m")
        @Transactional
        @Fenced
        public void locked(String text) {
            add(text);
        }

        @Transactional
        @Fenced
        public String fenced(String text, Runnable meanwhile) {
            add(text);
            meanwhile.run();
            return text;
        }

        @LeaderOnly("keeper")
        @Transactional
        @Fenced
        public void asLeader(String text) {
            add(text);
        }
    }

    static class Books {

        private final Store store;
        private final CompletableFuture<Void> exported = new CompletableFuture<>();

        Books(Store store) {
            this.store = store;
        }

        @Scheduled(cron = "0 0 0 29 2 *")
        @OncePerCluster("close")
        public void closeYear() {
            store.locked("attempt " + CurrentLease.run().attempt());
        }

        @LeaderOnly("keeper")
        public void leading(Runnable work) {
            work.run();
        }

        @LeaderOnly("keeper")
        public Mono<Void> publishing(Runnable work) {
            return Mono.fromRunnable(work);
        }

        @LeaderOnly("keeper")
        public Flux<String> listing(Flux<String> rows) {
            return rows;
        }

        @Scheduled(cron = "0 0 0 29 2 *")
        @LeaderOnly(value = "keeper", whenLost = WhenLost.CANCEL)
        @OncePerCluster("import")
        public Flux<String> importing() {
            return Flux.just("first").concatWith(Mono.never());
        }

        @Scheduled(cron = "0 0 0 29 2 *")
        @OncePerCluster("export")
        public Flux<String> exporting() {
            return Flux.just("first").concatWith(Mono.<String>never().doOnSubscribe(rest -> exported.complete(null)));
        }

        public CompletableFuture<Void> hasExported() {
            return exported;
        }

        @Scheduled(cron = "0 0 0 29 2 *")
        @OncePerCluster("sample")
        public Flux<String> sampling() {
            return Flux.just("first").concatWith(Mono.never());
        }

        @DistributedLock(name = "paper")
        public void locking(ThrowingSupplier<?> work) {
            work.get();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    @Import({Books.class, Store.class})
    static class Application {}
}
