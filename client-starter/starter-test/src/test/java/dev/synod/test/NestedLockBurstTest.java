package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Locks;
import dev.synod.spring.boot.SynodAutoConfiguration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Callers take their locks in a safe order, but together they want more holds than a session may have. */
@SynodTest
@SpringJUnitConfig
@Timeout(120)
@Tag("long")
class NestedLockBurstTest {

    @Configuration
    @ImportAutoConfiguration(SynodAutoConfiguration.class)
    static class Application {}

    private final SynodControl synod;
    private final Locks locks;
    private final List<CompletableFuture<Void>> calls = new ArrayList<>();

    NestedLockBurstTest(SynodControl synod, @Autowired Locks locks) {
        this.synod = synod;
        this.locks = locks;
    }

    @Test
    void callersThatWaitForTheirFirstHoldDoNotKeepOthersFromALock() {
        begin(900, order -> List.of("order-" + order, "product"));
        begin(70, visitor -> List.of("product"));

        assertAllEnd();
    }

    @Test
    void manyCallersMayTakeManyLocksEach() {
        begin(150, batch -> IntStream.range(0, 10).mapToObj(item -> batch + "-" + item).toList());

        assertAllEnd();
    }

    /** The first hundred want locks whose holders need another hold too, and ask for it later. */
    @Test
    void callersInQueuesDoNotKeepTheLastHolds() {
        begin(900, from -> List.of("account-" + from, "account-" + (from + 800)));

        assertAllEnd();
    }

    private void begin(int count, IntFunction<List<String>> names) {
        IntStream.range(0, count).mapToObj(names).forEach(own -> {
            calls.add(CompletableFuture.runAsync(() -> work(own), synod.executor()));
            synod.advance(Duration.ZERO);
        });
    }

    private void work(List<String> names) {
        if (!names.isEmpty()) {
            var held = locks.acquire(names.getFirst(), Duration.ofHours(1));
            var done = new CompletableFuture<Void>();
            synod.timers().await(done, Duration.ofMillis(1), () -> done.complete(null));
            work(names.subList(1, names.size()));
            held.close();
        }
    }

    private void assertAllEnd() {
        synod.advance(Duration.ofSeconds(3));

        assertThat(calls.stream().filter(call -> call.state() != Future.State.SUCCESS).count()).isZero();
    }
}
