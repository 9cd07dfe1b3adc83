package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.LeaderOnly;
import dev.synod.spring.adapter.SynodLeaderInitiator;
import dev.synod.spring.aop.SynodAdvisors;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.integration.leader.event.OnGrantedEvent;

/** A role of Spring Integration and {@code @LeaderOnly} methods with the same name have one candidacy. */
@Timeout(60)
class SharedElectionTest {

    private final FakeCluster cluster = new FakeCluster();

    private final SynodLeaderInitiator initiator = new SynodLeaderInitiator(
            cluster, "reports", event -> cluster.story.add(event instanceof OnGrantedEvent ? "granted" : "revoked"));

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

    static class Sender {

        @LeaderOnly("reports")
        public CompletableFuture<String> send(CompletableFuture<String> work) {
            return work;
        }
    }
}
