package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.LeaseLostException;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.WhenLost;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Does {@code whenLost = CANCEL} work for a stage of another library, which is no future? */
class CancelledStagesTest {

    private final FakeCluster cluster = new FakeCluster();
    private final CompletableFuture<String> work = new CompletableFuture<>();

    @Test
    void aStageThatIsNoFutureIsCancelledWhenItsLockIsLost() {
        with(payouts -> {
            var stage = payouts.pay(stageOf(() -> work)).toCompletableFuture();

            cluster.holdOf("payout").lose();

            assertThatThrownBy(() -> stage.getNow("not done")).hasCauseInstanceOf(LeaseLostException.class);
            assertThat(work).isCompletedExceptionally();
            assertThat(cluster.story).contains("released payout");
        });
    }

    @Test
    void aStageThatGivesNoFutureFailsForItsCallerWhenItsLockIsLost() {
        with(payouts -> {
            var stage = payouts.pay(stageOf(CancelledStagesTest::noFuture)).toCompletableFuture();

            cluster.holdOf("payout").lose();

            assertThatThrownBy(() -> stage.getNow("not done")).hasCauseInstanceOf(LeaseLostException.class);
            assertThat(cluster.story).contains("released payout");
        });
    }

    @Test
    void aStageThatGivesNoFutureKeepsItsLockUntilItIsComplete() {
        with(payouts -> {
            var stage = payouts.pay(stageOf(CancelledStagesTest::noFuture)).toCompletableFuture();
            assertThat(cluster.held).containsKey("payout");

            work.complete("paid");

            assertThat(stage).isCompletedWithValue("paid");
            assertThat(cluster.held).isEmpty();
        });
    }

    private static CompletableFuture<String> noFuture() {
        throw new UnsupportedOperationException("as CompletionStage allows");
    }

    /** A stage that completes with the work, and whose {@code toCompletableFuture} asks the supplier. */
    @SuppressWarnings("unchecked") // a proxy has no type arguments
    private CompletionStage<String> stageOf(Supplier<CompletableFuture<String>> future) {
        return (CompletionStage<String>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {CompletionStage.class},
                (stage, method, arguments) ->
                        method.getName().equals("toCompletableFuture") ? future.get() : method.invoke(work, arguments));
    }

    private void with(Consumer<Payouts> test) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(FakeCluster.class, () -> cluster)
                .withBean(Payouts.class, Payouts::new)
                .withPropertyValues(SynodAutoConfigurationTest.NOBODY)
                .run(context -> test.accept(context.getBean(Payouts.class)));
    }

    static class Payouts {

        @DistributedLock(name = "payout", whenLost = WhenLost.CANCEL)
        public CompletionStage<String> pay(CompletionStage<String> work) {
            return work;
        }
    }
}
