package dev.synod.spring.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Lease;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.Otherwise;
import dev.synod.spring.WhenLost;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.aop.framework.ProxyFactory;
import reactor.core.publisher.Mono;

/** A subscriber cancels while its call asks for a lease. */
@Timeout(60)
class CancelledClaimTest {

    private final CompletableFuture<Boolean> asked = new CompletableFuture<>();
    private final CompletableFuture<Boolean> answered = new CompletableFuture<>();
    private final CompletableFuture<WorkResult> left = new CompletableFuture<>();

    static class Job {

        public Mono<String> work() {
            return Mono.just("done");
        }
    }

    private final class SlowSource implements LeaseSource {

        @Override
        public Optional<? extends Lease> enter(@Nullable Object[] arguments) {
            asked.complete(true);
            answered.join();
            MethodInterceptor unused = call -> {
                throw new UnsupportedOperationException();
            };
            return Optional.of(ProxyFactory.getProxy(Lease.class, unused));
        }

        @Override
        public void leave(Lease lease, WorkResult result) {
            left.complete(result);
        }

        @Override
        public RuntimeException refusal(@Nullable Object[] arguments) {
            return new IllegalStateException();
        }

        @Override
        public Runnable onLost(Lease lease, Runnable action) {
            return () -> {};
        }

        @Override
        public boolean waits() {
            return true;
        }
    }

    @Test
    void workThatNeverBeganHasNotSucceeded() throws Exception {
        var guard = new InvocationRules(Otherwise.SKIP, "", WhenLost.FENCE_ONLY, ClaimedRun.class)
                .guard(Job.class.getMethod("work"), Job.class, new SlowSource());
        var proxy = new ProxyFactory(new Job());
        proxy.addAdvice((MethodInterceptor) guard::call);

        var subscription = ((Job) proxy.getProxy()).work().subscribe();
        asked.get();
        subscription.dispose();
        answered.complete(true);

        assertThat(left.get().failure()).containsInstanceOf(CancellationException.class);
    }
}
