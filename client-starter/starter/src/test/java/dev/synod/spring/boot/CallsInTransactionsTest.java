package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.advisor.SynodAdvisors;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A call in a transaction of its caller is over when that has ended, whatever the method returns, and its work counts
 * only if that has committed.
 */
@Timeout(60)
class CallsInTransactionsTest {

    private final FakeCluster cluster = new FakeCluster();
    private final List<Object> published = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @EnumSource
    void afterTheCommitItsWorkCounts(CallEndTest.Returned returned) {
        with((importer, advice, transaction) -> {
            transaction.executeWithoutResult(status -> {
                callAndWait(returned, importer);
                assertNothingHasEnded(advice);
            });

            // The end of a plain Future is noticed in another thread.
            AnnotationsTest.await(() -> ended(advice) == 1
                    && !published.isEmpty()
                    && cluster.held.isEmpty()
                    && cluster.story.stream().anyMatch(line -> line.startsWith("succeeded")));
            assertThat(published).containsExactly("imported");
        });
    }

    @ParameterizedTest
    @EnumSource
    void afterARollbackItHasFailed(CallEndTest.Returned returned) {
        with((importer, advice, transaction) -> {
            transaction.executeWithoutResult(status -> {
                callAndWait(returned, importer);
                assertNothingHasEnded(advice);
                status.setRollbackOnly();
            });

            AnnotationsTest.await(() -> ended(advice) == 1
                    && cluster.held.isEmpty()
                    && cluster.story.stream().anyMatch(line -> line.startsWith("failed")));
            assertThat(cluster.story)
                    .anyMatch(line -> line.startsWith("failed") && line.contains("was rolled back"))
                    .noneMatch(line -> line.startsWith("succeeded"));
            assertThat(published).isEmpty();
        });
    }

    private static void callAndWait(CallEndTest.Returned returned, CallEndTest.Importer importer) {
        importer.work().complete("imported");
        assertThat(CallEndTest.join(returned.call(importer))).asString().contains("imported");
    }

    private void assertNothingHasEnded(SynodAdvisors advice) {
        assertThat(cluster.held).as("the lock").containsKey("import");
        assertThat(ended(advice)).as("the leader's call").isZero();
        assertThat(cluster.story).as("the run").noneMatch(line -> line.matches("(succeeded|failed).*"));
        assertThat(published).as("the event").isEmpty();
    }

    private static long ended(SynodAdvisors advice) {
        return advice.elections().all().stream().mapToLong(each -> each.ended()).sum();
    }

    private interface Trial {
        void run(CallEndTest.Importer importer, SynodAdvisors advice, TransactionTemplate transaction);
    }

    private void with(Trial trial) {
        CallEndTest.application(cluster, published)
                .withPropertyValues("spring.datasource.generate-unique-name=true", "synod.client.outbox.enabled=false")
                .withConfiguration(AutoConfigurations.of(
                        DataSourceAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        TransactionAutoConfiguration.class))
                .run(context -> {
                    var advice = context.getBean(SynodAdvisors.class);
                    CallEndTest.lead(advice, cluster);
                    trial.run(
                            context.getBean(CallEndTest.Importer.class),
                            advice,
                            new TransactionTemplate(context.getBean(PlatformTransactionManager.class)));
                });
    }
}
