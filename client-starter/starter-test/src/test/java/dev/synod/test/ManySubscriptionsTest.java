package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Locks;
import dev.synod.spring.DistributedLock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import reactor.core.publisher.Mono;

/** On a new Java, subscriptions wait in virtual threads. The starter's own tests may run on an old one. */
@Timeout(180)
class ManySubscriptionsTest {

    private static final Duration LONG_ENOUGH = Duration.ofSeconds(30);

    @Test
    void moreThanAThousandWaitersLeaveOtherLocksAloneAndCanCancel() {
        try (var application = new SpringApplicationBuilder(Stock.class)
                .web(WebApplicationType.NONE)
                .properties("synod.client.mode=embedded", "spring.datasource.generate-unique-name=true")
                .run()) {
            var stock = application.getBean(Stock.class);
            var held = application.getBean(Locks.class).acquire("stock-apple", LONG_ENOUGH);
            var waiters = IntStream.range(0, 1_100).mapToObj(order -> stock.sell("apple").toFuture()).toList();

            assertThat(stock.sell("pear").toFuture()).succeedsWithin(LONG_ENOUGH);
            assertThat(waiters).noneMatch(CompletableFuture::isDone);

            waiters.subList(0, 1_090).reversed().forEach(waiter -> waiter.cancel(true));
            held.close();
            waiters.subList(1_090, 1_100).forEach(waiter -> assertThat(waiter).succeedsWithin(LONG_ENOUGH));
        }
    }

    @EnableAutoConfiguration
    static class Stock {

        @DistributedLock(name = "stock-#{#article}", waitAtMost = "2m")
        public Mono<String> sell(String article) {
            return Mono.just(article);
        }
    }
}
