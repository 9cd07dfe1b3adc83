package dev.synod.spring.boot;

import static dev.synod.spring.boot.AnnotationsTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.internal.Daemons;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.WhenLost;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.internal.leader.ElectionRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Are running calls told of the end of their lead, without holding up the client, and without new threads? */
class LostLeadTest {

    private final FakeCluster cluster = new FakeCluster();

    @Test
    void theThreadThatReportsALossDoesNotWaitForASlowCaller() {
        asLeader((reports, elections) -> {
            var goOn = new CompletableFuture<Boolean>();
            var stage = reports.send(new CompletableFuture<>());
            var unused = stage.whenComplete((value, e) -> goOn.join());
            var reporting = new Thread(cluster.candidacyIn("reports")::lose);
            try {
                reporting.start();

                await(() -> {
                    assertThat(reporting.getState()).isNotEqualTo(Thread.State.TIMED_WAITING);
                    return !reporting.isAlive();
                });
                await(stage::isCompletedExceptionally);
            } finally {
                goOn.complete(true);
            }
        });
    }

    @Test
    void callsAreToldOfALossIfNoThreadCanStart() {
        asLeader((reports, elections) -> {
            var first = reports.send(new CompletableFuture<>());
            var second = reports.send(new CompletableFuture<>());

            withoutThreads(cluster.candidacyIn("reports")::lose);

            assertThat(first).isCompletedExceptionally();
            assertThat(second).isCompletedExceptionally();
        });
    }

    @Test
    void callsAreToldAndTheLeadIsHandedOverIfNoThreadCanStartAndOneCancellationFails() {
        asLeader((reports, elections) -> {
            var unused = reports.send(new CompletableFuture<>() {
                @Override
                public boolean completeExceptionally(Throwable failure) {
                    throw new UnsupportedOperationException("read-only");
                }
            });
            var other = reports.send(new CompletableFuture<>());

            withoutThreads(() -> elections.end(Duration.ZERO));

            assertThat(other).isCompletedExceptionally();
            assertThat(cluster.story).endsWith("withdrew from reports");
        });
    }

    /** The factory of threads asks its caller for a class loader, and gets the JVM's error for the system's limit. */
    private static void withoutThreads(Runnable action) {
        var refused = new AtomicInteger();
        var done = new FutureTask<>(action, true);
        new Thread(done) {
            @Override
            public ClassLoader getContextClassLoader() {
                if (StackWalker.getInstance().walk(calls -> calls.anyMatch(LostLeadTest::isOfTheFactory))) {
                    refused.incrementAndGet();
                    throw new OutOfMemoryError("unable to create native thread");
                }
                return super.getContextClassLoader();
            }
        }.start();

        assertThat(done).succeedsWithin(Duration.ofSeconds(20));
        assertThat(refused).hasPositiveValue();
    }

    private static boolean isOfTheFactory(StackWalker.StackFrame call) {
        return call.getClassName().equals(Daemons.class.getName());
    }

    private void asLeader(BiConsumer<Reports, ElectionRegistry> test) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(FakeCluster.class, () -> cluster)
                .withBean(Reports.class, Reports::new)
                .withPropertyValues(SynodAutoConfigurationTest.NOBODY)
                .run(context -> {
                    var elections = context.getBean(SynodAdvisors.class).elections();
                    elections.begin();
                    cluster.candidacyIn("reports").grant();
                    test.accept(context.getBean(Reports.class), elections);
                });
    }

    static class Reports {

        @LeaderOnly(value = "reports", whenLost = WhenLost.CANCEL)
        public CompletableFuture<String> send(CompletableFuture<String> work) {
            return work;
        }
    }
}
