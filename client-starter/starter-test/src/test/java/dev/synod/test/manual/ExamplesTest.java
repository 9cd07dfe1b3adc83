package dev.synod.test.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.client.match.MockRestRequestMatchers.header;
import static org.springframework.test.web.client.response.MockRestResponseCreators.withSuccess;

import dev.synod.api.event.Event;
import dev.synod.client.LockOptions;
import dev.synod.client.LockUnavailableException;
import dev.synod.client.Locks;
import dev.synod.client.SynodException;
import dev.synod.spring.Jobs;
import dev.synod.spring.adapter.SynodLeaderInitiator;
import dev.synod.spring.adapter.ThreadLocks;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.fence.FenceGuard;
import dev.synod.spring.fence.StaleFencingTokenException;
import dev.synod.test.SynodControl;
import dev.synod.test.SynodTest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.client.MockRestServiceServer;
import org.springframework.web.client.RestClient;

@SynodTest
@SpringBootTest
class ExamplesTest {

    @Autowired
    private Accounts accounts;

    @Test
    void aCreditFailsWhileAnotherInstanceHoldsTheLock(SynodControl synod) {
        var theirs = synod.otherTakesLock("account-ann");

        assertThatThrownBy(() -> synod.passing(Duration.ofMinutes(1), () -> {
                    accounts.credit("ann", 700);
                    return null;
                }))
                .isInstanceOf(LockUnavailableException.class);

        theirs.close();
        accounts.credit("ann", 700);
        assertThat(accounts.balance("ann")).isEqualTo(700);
    }

    @Autowired
    private WorkLog workLog;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private Catalog catalog;

    @Test
    void aTransferNeedsBothLocks(SynodControl synod, @Autowired Transfers transfers) throws Exception {
        assertThat(transfers.transfer("bob", "cy", 30)).isTrue();
        synod.otherTakesLock("account-cy");

        assertThat(synod.passing(Duration.ofMinutes(1), () -> transfers.transfer("bob", "cy", 5))).isFalse();
        assertThat(List.of(accounts.balance("bob"), accounts.balance("cy"))).containsExactly(-30L, 30L);
    }

    @Test
    void aTransferIsFencedByTheRowOfEachLock(@Autowired Transfers transfers, @Autowired FenceGuard guard) {
        guard.raise("account-eve", Long.MAX_VALUE);

        assertThatThrownBy(() -> transfers.transfer("dan", "eve", 5)).isInstanceOf(StaleFencingTokenException.class);
        assertThat(accounts.balance("dan")).isZero();
    }

    @Test
    void aTenantIsWorkedOnWhileItsRowExists(SynodControl synod) {
        jdbc.sql("insert into tenant values ('acme')").update();
        synod.advance(Duration.ofSeconds(11));
        assertThat(workLog.count("connected acme")).isOne();

        synod.advance(Duration.ofMinutes(10));
        assertThat(workLog.count("imported acme")).isOne();

        jdbc.sql("delete from tenant").update();
        synod.advance(Duration.ofSeconds(11));
        assertThat(workLog.count("disconnected acme")).isOne();
    }

    @Test
    void readersShareTheCatalog(@Autowired Locks locks) {
        try (var reader = locks.tryAcquire("catalog", LockOptions.shared(), Duration.ZERO).orElseThrow()) {
            assertThat(reader.isValid()).isTrue();
            assertThat(catalog.print()).isEqualTo("catalog");
        }
        catalog.publish();

        assertThat(workLog.count("catalog with a token")).isOne();
    }

    @Test
    void anExportNeedsAPermit(SynodControl synod) {
        assertThat(catalog.export()).isEqualTo("catalog");
        synod.otherTakesLock("limit.exports");

        assertThatThrownBy(() -> synod.passing(Duration.ofMinutes(1), catalog::export))
                .isInstanceOf(LockUnavailableException.class);
    }

    @Test
    void aMonoWorksWhenItIsSubscribed() {
        var price = catalog.reprice("tea");

        assertThat(workLog.count("priced tea")).isZero();
        assertThat(price.block(Duration.ofSeconds(30))).isEqualTo(3);
    }

    @Test
    void aRequestCarriesTheToken(@Autowired Locks locks) {
        var builder = RestClient.builder();
        var server = MockRestServiceServer.bindTo(builder).build();
        var ledger = Catalog.fenced(builder);
        try (var lock = locks.acquire("ledger", Duration.ZERO)) {
            server.expect(header("Synod-Fence", "ledger=" + lock.fencingToken())).andRespond(withSuccess());
            CurrentLease.with(lock, () -> ledger.post().uri("/entries").retrieve().toBodilessEntity());
        }
        server.verify();
    }

    @Test
    void aJobIsRunByHandAndATaskOnce(SynodControl synod, @Autowired Jobs jobs) {
        jobs.runNow("settlement");
        jobs.once("seed-v2", () -> accounts.credit("bank", 1_000));

        assertThat(jobs.once("seed-v2", () -> accounts.credit("bank", 1_000))).isFalse();
        assertThat(accounts.balance("bank")).isEqualTo(1_000);
        assertThat(settledDays())
                .containsOnlyOnce(LocalDate.ofInstant(synod.clock().instant(), ZoneOffset.UTC).minusDays(1));
    }

    @Test
    void theSettlementIsForTheDayBeforeItsFiring(SynodControl synod) {
        synod.fire("settlement", Instant.parse("2025-03-01T01:30:00Z"));

        assertThat(settledDays()).contains(LocalDate.parse("2025-02-28"));
    }

    @Test
    void aFiringIsRunAgain(@Autowired Jobs jobs) {
        jobs.runAgain("settlement", Instant.parse("2025-12-24T01:30:00Z"));

        assertThat(settledDays()).contains(LocalDate.parse("2025-12-23"));
    }

    private List<@Nullable LocalDate> settledDays() {
        return jdbc.sql("select settled_day from settlement").query(LocalDate.class).list();
    }

    @Test
    void onlyTheLeaderPolls(SynodControl synod) {
        var theirs = synod.otherLeads("inbox");
        long before = workLog.count("polled");
        synod.advance(Duration.ofSeconds(3));
        assertThat(workLog.count("polled")).isEqualTo(before);

        theirs.close();
        synod.advance(Duration.ofSeconds(3));
        assertThat(workLog.count("polled")).isGreaterThan(before);
    }

    @Test
    void theConsumerRunsAtTheLeaderOnly(SynodControl synod, @Autowired PaymentFeed feed) {
        var theirs = synod.otherLeads("payments");
        synod.advance(Duration.ofSeconds(1));
        assertThat(feed.isSubscribed()).isFalse();

        theirs.close();
        synod.advance(Duration.ofSeconds(1));
        assertThat(feed.isSubscribed()).isTrue();
    }

    @Test
    void aCandidateHearsOfItsLeadAndOfTheEndOfItsSession(SynodControl synod, @Autowired Inbox inbox) {
        var candidacy = inbox.watch();
        synod.advance(Duration.ofSeconds(1));
        assertThat(workLog.count("watches")).isOne();

        synod.expireSession();
        candidacy.withdraw();

        assertThat(workLog.count("stopped watching")).isOne();
        assertThat(workLog.count("dropped caches")).isPositive();
    }

    @Test
    void anOrderGetsItsInvoice(SynodControl synod, @Autowired Orders orders) {
        orders.place("order-7", 1_250);
        synod.advance(Duration.ofSeconds(2));

        assertThat(jdbc.sql("select cents from invoice").query(Long.class).list()).containsExactly(1_250L);
        assertThat(orders.audit()).extracting(Event::type).containsExactly("login");
    }

    @Test
    void springIntegrationLocksAndLeads(
            SynodControl synod, @Autowired LockRegistry<?> registry, @Autowired SynodLeaderInitiator pollers)
            throws InterruptedException {
        registry.executeLocked("order-7", () -> accounts.credit("fay", 700));
        synod.advance(Duration.ofSeconds(1));

        assertThat(accounts.balance("fay")).isEqualTo(700);
        assertThat(pollers.leadership()).isPresent();
    }

    @Test
    void aThreadOwnsItsLock(SynodControl synod, @Autowired ThreadLocks threadLocks) {
        Lock lock = threadLocks.lock("printer");
        lock.lock();
        try {
            assertThatThrownBy(() -> synod.otherTakesLock("printer")).isInstanceOf(SynodException.Refused.class);
        } finally {
            lock.unlock();
        }
    }
}
