package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Does a thread belong to the application, and not to the request that happened to need it first? */
@Timeout(20)
class DaemonsTest {

    private static final InheritableThreadLocal<String> TENANT = new InheritableThreadLocal<>();

    private record Seen(@Nullable String tenant, @Nullable ClassLoader loader, boolean isDaemon) {}

    private final ClassLoader application = new ClassLoader(getClass().getClassLoader()) {};

    @Test
    void theThreadsOfRequestsInheritNothing() {
        try (var timers = new MachineTimers();
                var threads = ofApplication(() -> new DaemonExecutor(timers))) {
            assertThatARequestLeavesNothingIn(threads);
        }
    }

    @Test
    void theThreadOfTheTimersInheritsNothing() {
        try (var timers = ofApplication(MachineTimers::new)) {
            assertThatARequestLeavesNothingIn(task -> timers.after(Duration.ZERO, task));
        }
    }

    @Test
    void threadsOnDemandInheritNothing() {
        assertThatARequestLeavesNothingIn(ofApplication(() -> DaemonExecutor.onDemand("synod-batch")));
    }

    private <T> T ofApplication(Supplier<T> create) {
        var thread = Thread.currentThread();
        var own = thread.getContextClassLoader();
        thread.setContextClassLoader(application);
        try {
            return create.get();
        } finally {
            thread.setContextClassLoader(own);
        }
    }

    private void assertThatARequestLeavesNothingIn(Executor threads) {
        TENANT.set("acme");
        try {
            var seen = CompletableFuture.supplyAsync(DaemonsTest::seen, threads).join();

            assertThat(seen).isEqualTo(new Seen(null, application, true));
        } finally {
            TENANT.remove();
        }
    }

    private static Seen seen() {
        var thread = Thread.currentThread();
        return new Seen(TENANT.get(), thread.getContextClassLoader(), thread.isDaemon());
    }
}
