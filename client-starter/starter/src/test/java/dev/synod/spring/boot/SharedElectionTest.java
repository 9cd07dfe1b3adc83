package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.LeaseLostException;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.WhenLost;
import dev.synod.spring.adapter.SynodLeaderInitiator;
import dev.synod.spring.advisor.SynodAdvisors;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.AbstractLeaderEvent;
import org.springframework.integration.leader.event.OnGrantedEvent;

/** A role of Spring Integration and {@code @LeaderOnly} methods with the same name have one candidacy. */
@Timeout(60)
class SharedElectionTest {

    private final FakeCluster cluster = new FakeCluster();

    private Consumer<Object> listener = event -> {};
    private final CompletableFuture<Context> role = new CompletableFuture<>();
    private final SynodLeaderInitiator initiator = new SynodLeaderInitiator(cluster, "reports", event -> {
        role.complete(((AbstractLeaderEvent) event).getContext());
        cluster.story.add(event instanceof OnGrantedEvent ? "granted" : "revoked");
        listener.accept(event);
    });

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
            .withBean(FakeCluster.class, () -> cluster)
            .withBean(SynodLeaderInitiator.class, () -> initiator)
            .withPropertyValues(SynodAutoConfigurationTest.NOBODY);

    @Test
    void aShutdownHandsTheLeadOverAfterEndpointsAndCallsHaveEnded() {
        application.withBean(Sender.class).run(context -> {
            var elections = context.getBean(SynodAdvisors.class).elections();
            elections.begin();
            initiator.stand();
            cluster.candidacyIn("reports").grant();
            var work = new CompletableFuture<String>();
            var sent = context.getBean(Sender.class).send(work);

            var closed = CompletableFuture.runAsync(context::close);
            while (elections.all().get(0).stands() && !closed.isDone()) {
                Thread.onSpinWait();
            }
            cluster.story.add("sent");
            work.complete("report");
            closed.join();

            assertThat(sent).isCompletedWithValue("report");
            assertThat(cluster.story).endsWith("granted", "revoked", "sent", "withdrew from reports");
        });
    }

    @Test
    void aShutdownHandsOverTheLeadOfARoleWithoutSuchMethods() {
        application.run(context -> {
            initiator.stand();
            cluster.candidacyIn("reports").grant();

            context.close();

            assertThat(cluster.story).endsWith("granted", "revoked", "withdrew from reports");
        });
    }

    @Test
    void aCallLosesItsLeadIfTheRoleYields() {
        assertCancelledBy(() -> role.join().yield());
    }

    @Test
    void aCallLosesItsLeadIfTheRoleIsStopped() {
        assertCancelledBy(initiator::stop);
    }

    @Test
    void aNewLeadIsNotLostBecauseAnEarlierWithdrawalHasNoAnswerYet() {
        application.withBean(Sender.class).run(context -> {
            context.getBean(SynodAdvisors.class).elections().begin();
            initiator.stand();
            var candidacy = cluster.candidacyIn("reports");
            candidacy.grant();
            var work = new CompletableFuture<String>();
            candidacy.beforeWithdrawal = () -> {
                candidacy.beforeWithdrawal = () -> {};
                candidacy.grant();
                assertThat(context.getBean(Sender.class).send(work)).isNotDone();
                work.complete("report");
            };

            initiator.stop();

            assertThat(work).isCompletedWithValue("report");
        });
    }

    @Test
    void aCallInAListenerOfTheGrantHearsOfTheLoss() {
        withRoleFirst(sender -> {
            var work = new CompletableFuture<String>();
            listener = event -> {
                if (event instanceof OnGrantedEvent) {
                    assertThat(sender.send(work)).isNotDone();
                    cluster.candidacyIn("reports").lose();
                    assertLost(work);
                }
            };

            cluster.candidacyIn("reports").grant();
        });
    }

    /** The endpoints that are stopped may wait for that call. */
    @Test
    void aCallHearsOfTheLossAlthoughAListenerWaitsForIt() {
        withRoleFirst(sender -> {
            cluster.candidacyIn("reports").grant();
            var work = new CompletableFuture<String>();
            assertThat(sender.send(work)).isNotDone();
            listener = event -> assertLost(work);

            cluster.candidacyIn("reports").lose();

            assertThat(cluster.story).endsWith("revoked");
        });
    }

    private static void assertLost(CompletableFuture<String> work) {
        assertThat(work.handle((result, failure) -> failure))
                .succeedsWithin(Duration.ofSeconds(5))
                .isInstanceOf(LeaseLostException.class);
    }

    private void withRoleFirst(Consumer<Sender> test) {
        application.withBean(Sender.class).run(context -> {
            initiator.stand();
            context.getBean(SynodAdvisors.class).elections().begin();
            test.accept(context.getBean(Sender.class));
        });
    }

    private void assertCancelledBy(Runnable withdrawal) {
        application.withBean(Sender.class).run(context -> {
            context.getBean(SynodAdvisors.class).elections().begin();
            initiator.stand();
            cluster.candidacyIn("reports").grant();
            var work = new CompletableFuture<String>();
            assertThat(context.getBean(Sender.class).send(work)).isNotDone();
            var told = work.handle((result, failure) -> failure);
            // The successor may lead long before the answer to a withdrawal is back.
            cluster.candidacyIn("reports").beforeWithdrawal =
                    () -> assertThat(told).succeedsWithin(Duration.ofSeconds(10));

            withdrawal.run();

            assertThat(told).isCompletedWithValueMatching(LeaseLostException.class::isInstance);
        });
    }

    static class Sender {

        @LeaderOnly(value = "reports", whenLost = WhenLost.CANCEL)
        public CompletableFuture<String> send(CompletableFuture<String> work) {
            return work;
        }
    }
}
