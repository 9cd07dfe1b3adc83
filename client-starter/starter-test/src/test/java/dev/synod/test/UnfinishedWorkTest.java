package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.client.LeaseLostException;
import dev.synod.client.LockOptions;
import dev.synod.client.Locks;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.CausalListener;
import dev.synod.spring.Jobs;
import dev.synod.test.EnclosingLeaseTest.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** Work has returned, but its commit or its report to Synod fails. */
@SynodTest
@SpringBootTest(
        classes = UnfinishedWorkTest.Application.class,
        properties = {"spring.datasource.generate-unique-name=true", "synod.client.listener.cursor=database"})
@Timeout(30)
class UnfinishedWorkTest {

    private final SynodControl synod;
    private final Store store;
    private final Jobs jobs;
    private final TransactionTemplate transaction;
    private final String task = UUID.randomUUID().toString();

    UnfinishedWorkTest(
            @Autowired SynodControl synod,
            @Autowired Store store,
            @Autowired Jobs jobs,
            @Autowired PlatformTransactionManager manager) {
        this.synod = synod;
        this.store = store;
        this.jobs = jobs;
        transaction = new TransactionTemplate(manager);
        transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        store.clear();
    }

    private void firstAttempt(Consumer<TransactionStatus> beforeCommit) {
        transaction.executeWithoutResult(status -> {
            jobs.once(task, () -> store.add("first"));
            beforeCommit.accept(status);
        });
    }

    private List<String> rowsAfterSecondAttempt() {
        synod.expireSession();
        jobs.once(task, () -> store.add("second"));
        return store.rows();
    }

    @Test
    void aTaskIsDoneWithTheCallersCommit() {
        firstAttempt(status -> {});

        assertThat(rowsAfterSecondAttempt()).containsExactly("first");
    }

    @Test
    void aTaskThatIsRolledBackIsNotDone() {
        firstAttempt(TransactionStatus::setRollbackOnly);

        assertThat(rowsAfterSecondAttempt()).containsExactly("second");
    }

    @Test
    void aTaskThatIsRolledBackToASavepointIsNotDone() {
        transaction.executeWithoutResult(outer -> firstAttempt(TransactionStatus::setRollbackOnly));

        assertThat(rowsAfterSecondAttempt()).containsExactly("second");
    }

    @Test
    void theRestOfThatTransactionDoesNotNeedTheRun() {
        transaction.executeWithoutResult(outer -> {
            firstAttempt(TransactionStatus::setRollbackOnly);
            store.add("rest");
            synod.expireSession();
        });

        assertThat(store.rows()).containsExactly("rest");
    }

    @Test
    void aTaskThatHasLostItsRunDoesNotCommit() {
        assertThatThrownBy(() -> firstAttempt(status -> synod.expireSession())).isInstanceOf(LeaseLostException.class);

        assertThat(rowsAfterSecondAttempt()).containsExactly("second");
    }

    @Test
    void aTaskIsDoneAndItsEventFollowsAlthoughSynodIsAwayAtTheCommit(
            @Autowired Billing billing, @Autowired Events events) {
        int before = invoices(events);

        transaction.execute(status -> jobs.once(task, () -> billing.bill("first")));
        synod.reconnect();
        synod.advance(Duration.ofSeconds(2));

        assertThat(invoices(events)).isEqualTo(before + 1);
        assertThat(rowsAfterSecondAttempt()).containsExactly("first");
    }

    private static int invoices(Events events) {
        return events.after("invoices", 0, Duration.ZERO).size();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aShutdownRepeatsTheReportOfAFinishedRun(int lockDelay, @Autowired ConfigurableApplicationContext context) {
        var options = new LockOptions(LockOptions.Mode.EXCLUSIVE, 1, Duration.ofSeconds(lockDelay));
        var held = context.getBean(Locks.class).tryAcquire(task, options, Duration.ZERO).orElseThrow();
        firstAttempt(status -> synod.cutOff());
        synod.reconnect();

        context.stop();
        held.close();
        context.start();

        assertThat(rowsAfterSecondAttempt()).containsExactly("first");
    }

    @Test
    void aTestThatHasPausedItsProcessDoesNotWaitForASession() {
        synod.pause();
        synod.advance(Duration.ofSeconds(30));

        assertThatThrownBy(() -> jobs.once(task, () -> {})).hasMessageContaining("resume()");
    }

    @Test
    void theEventOfAListenerFollowsAlthoughSynodIsAwayAtTheCommit(@Autowired Events events) {
        int before = invoices(events);
        events.publish("orders", new Publication("placed", Optional.empty(), "order"));
        synod.advance(Duration.ofSeconds(1));
        synod.reconnect();
        synod.advance(Duration.ofSeconds(4));

        assertThat(store.rows()).containsExactly("order");
        assertThat(invoices(events)).isEqualTo(before + 1);
    }

    static class Billing {

        private final Store store;
        private final SynodControl synod;

        Billing(Store store, SynodControl synod) {
            this.store = store;
            this.synod = synod;
        }

        @CausalListener(topic = "orders", name = "billing")
        @CausalEvent(topic = "invoices")
        public String bill(String order) {
            store.add(order);
            synod.cutOff();
            return "invoice";
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({Billing.class, Store.class})
    static class Application {}
}
