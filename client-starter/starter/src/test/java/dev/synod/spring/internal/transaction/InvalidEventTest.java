package dev.synod.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.synod.spring.CausalEvent;
import dev.synod.spring.boot.SynodAutoConfiguration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** Does an event that can never be published fail while its transaction can still be rolled back? */
@Timeout(60)
class InvalidEventTest {

    private static final Order WITHOUT_KEY = new Order(null);

    private final TransactionTemplate transaction =
            new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:bad")));

    @Test
    void aStageWithoutItsKeyRollsBack() {
        assertRollsBack(shop -> shop.placeLater(WITHOUT_KEY).join(), "is null");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aStageWithoutItsKeyIsLoggedSinceItsCallerMayIgnoreIt(CapturedOutput output) {
        with(shop -> transaction.executeWithoutResult(status -> {
            var ignored = shop.placeLater(WITHOUT_KEY);
        }));

        assertThat(output).contains("the event placeLater in orders is not published");
    }

    @Test
    void anElementWithoutItsKeyRollsBack() {
        assertRollsBack(shop -> shop.placeOnSubscription(WITHOUT_KEY).block(), "is null");
    }

    @Test
    void anElementWithoutItsKeyRollsAReactiveTransactionBack() {
        var story = new ArrayList<String>();
        var reactive = TransactionalOperator.create(new ReactiveDatabase(story));

        with(shop -> {
            var failure = catchThrowable(reactive.transactional(shop.placeOnSubscription(WITHOUT_KEY))::block);

            assertThat(story).containsExactly("begin", "rollback");
            assertThat(failure).hasMessageContaining("is null");
        });
    }

    private void assertRollsBack(Consumer<Shop> call, String reason) {
        with(shop -> {
            var ends = new ArrayList<TransactionEnd.Status>();
            var failure = catchThrowable(() -> transaction.executeWithoutResult(status -> {
                TransactionEnd.afterCompletion(ends::add);
                call.accept(shop);
            }));

            assertThat(ends).containsExactly(TransactionEnd.Status.ROLLED_BACK);
            assertThat(failure).hasMessageContaining(reason);
        });
    }

    private static void with(Consumer<Shop> trial) {
        new ApplicationContextRunner()
                .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
                .withPropertyValues("synod.client.outbox.enabled=false")
                .withBean(Shop.class)
                .withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, SynodAutoConfiguration.class))
                .run(context -> trial.accept(context.getBean(Shop.class)));
    }

    record Order(@Nullable String customer) {}

    static class Shop {

        @CausalEvent(topic = "orders", key = "#{#result.customer}")
        public CompletableFuture<Order> placeLater(Order order) {
            return CompletableFuture.completedFuture(order);
        }

        @CausalEvent(topic = "orders", key = "#{#result.customer}")
        public Mono<Order> placeOnSubscription(Order order) {
            return Mono.just(order);
        }
    }
}
