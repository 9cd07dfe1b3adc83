package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.HeldLock;
import dev.synod.client.SessionSettings;
import dev.synod.client.SynodClient;
import dev.synod.client.internal.MachineTimers;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.SessionLocks;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.spring.adapter.SynodLockProvider;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** ShedLock's own tests for providers, on the machine's clock. */
@Timeout(120)
class ShedLockSuiteTest extends AbstractExtensibleLockProviderIntegrationTest {

    private final EmbeddedCluster cluster = EmbeddedCluster.running();
    private final SynodClient client = cluster.connect();
    private final MachineTimers timers = new MachineTimers();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final SessionKeeper keeper =
            new SessionKeeper(client, timers, threads, SessionSettings.of("app", Duration.ofMinutes(1)));
    private final SessionLocks locks = new SessionLocks(client, keeper, timers, threads);
    private final SynodLockProvider provider = new SynodLockProvider(locks, timers, threads, "shedlock.");

    @BeforeEach
    void start() {
        keeper.start();
    }

    @AfterEach
    void stop() {
        keeper.close();
        timers.close();
        threads.shutdownNow();
        cluster.close();
    }

    @Override
    protected ExtensibleLockProvider getLockProvider() {
        return provider;
    }

    @Override
    protected void assertLocked(String name) {
        assertThat(isFree(name)).as("%s is free", name).isFalse();
    }

    @Override
    protected void assertUnlocked(String name) {
        assertThat(isFree(name)).as("%s is free", name).isTrue();
    }

    /** Asks as a starter of release 0.1.0 does. */
    private boolean isFree(String name) {
        var held = locks.tryAcquire("shedlock." + name, Duration.ZERO);
        held.ifPresent(HeldLock::close);
        return held.isPresent();
    }
}
