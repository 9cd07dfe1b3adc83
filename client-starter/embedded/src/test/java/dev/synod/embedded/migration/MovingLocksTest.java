package dev.synod.embedded.migration;

import static dev.synod.embedded.migration.Release.BOTH;
import static dev.synod.embedded.migration.Release.NEW;
import static dev.synod.embedded.migration.Release.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.synod.embedded.EmbeddedCluster;
import dev.synod.spring.adapter.SynodLockProviderSupplier;
import dev.synod.spring.fence.Postgres;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Instances of three releases side by side: with the locks of the database, with both, and with Synod's. */
@Timeout(120)
@SuppressWarnings("LockNotBeforeTry") // what others get between the steps is what is tested
class MovingLocksTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final int ROUNDS = 15;

    private static final EmbeddedCluster CLUSTER = EmbeddedCluster.running();
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();
    private static final Map<Release, ConfigurableApplicationContext> INSTANCES = new EnumMap<>(Release.class);

    private final String name = UUID.randomUUID().toString();

    @BeforeAll
    static void start() {
        new JdbcTemplate(Postgres.shared()).execute("""
                create table shedlock (
                    name text primary key, lock_until timestamp, locked_at timestamp, locked_by text);
                create table moved_counts (name text primary key, runs int)""");
        var tables = new ClassPathResource("org/springframework/integration/jdbc/schema-postgresql.sql");
        new ResourceDatabasePopulator(tables).execute(Postgres.shared());
        for (var release : Release.values()) {
            INSTANCES.put(release, release.start(CLUSTER));
        }
    }

    @AfterAll
    static void stop() {
        INSTANCES.values().forEach(ConfigurableApplicationContext::close);
        THREADS.shutdownNow();
        CLUSTER.close();
    }

    enum Library {
        SHEDLOCK,
        SPRING_INTEGRATION
    }

    private static <T> T bean(Release release, Class<T> type) {
        return Objects.requireNonNull(INSTANCES.get(release)).getBean(type);
    }

    private LockConfiguration job(Duration atMost, Duration atLeast) {
        return new LockConfiguration(ClockProvider.now(), name, atMost, atLeast);
    }

    private Lock lock(Release release) {
        return bean(release, LockRegistry.class).obtain(name);
    }

    /** Returns whether the instance got the lock at once, and ran the work under it. */
    private boolean runs(Release release, Library library, Runnable work) {
        Runnable unlock;
        if (library == Library.SHEDLOCK) {
            var held = bean(release, LockProvider.class).lock(job(HOUR, Duration.ZERO));
            if (held.isEmpty()) {
                return false;
            }
            unlock = held.get()::unlock;
        } else {
            var lock = lock(release);
            if (!lock.tryLock()) {
                return false;
            }
            unlock = lock::unlock;
        }
        try {
            work.run();
            return true;
        } finally {
            unlock.run();
        }
    }

    private boolean isFreeFor(Release release, Library library) {
        return CompletableFuture.supplyAsync(() -> runs(release, library, () -> {}), THREADS).join();
    }

    private static void soon(BooleanSupplier condition) {
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2)).atMost(Duration.ofMinutes(1))
                .until(condition::getAsBoolean);
    }

    @ParameterizedTest
    @EnumSource
    void whoTakesBothLocksKeepsEachReleaseOut(Library library) {
        assertThat(runs(BOTH, library, () -> assertThat(Release.values()).noneMatch(it -> isFreeFor(it, library))))
                .isTrue();

        List.of(OLD, NEW, BOTH).forEach(release -> soon(() -> isFreeFor(release, library)));
    }

    @ParameterizedTest
    @EnumSource
    void eachReleaseKeepsOutWhoTakesBothLocksAndThatKeepsNeither(Library library) {
        soon(() -> runs(OLD, library, () -> {
            assertThat(isFreeFor(BOTH, library)).isFalse();
            soon(() -> isFreeFor(NEW, library)); // which is why old and new instances must not meet
        }));
        soon(() -> runs(NEW, library, () -> {
            assertThat(isFreeFor(BOTH, library)).isFalse();
            assertThat(isFreeFor(OLD, library)).isTrue();
        }));
    }

    /** Each run reads a count and writes the next, so two runs at once would lose an update. */
    @ParameterizedTest
    @EnumSource
    void twoRollingDeploymentsLoseNoUpdate(Library library) {
        var jdbc = new JdbcTemplate(bean(OLD, DataSource.class));
        jdbc.update("insert into moved_counts values (?, 0)", name);
        var running = new AtomicInteger();
        Runnable count = () -> {
            assertThat(running.incrementAndGet()).isOne();
            jdbc.update("update moved_counts set runs = ? where name = ?", counted(jdbc) + 1, name);
            running.decrementAndGet();
        };

        for (var side : List.of(List.of(OLD, BOTH, OLD, BOTH), List.of(BOTH, NEW, BOTH, NEW))) {
            side.stream()
                    .map(release -> CompletableFuture.runAsync(() -> repeat(release, library, count), THREADS))
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        assertThat(counted(jdbc)).isEqualTo(8 * ROUNDS);
    }

    private void repeat(Release release, Library library, Runnable work) {
        for (int round = 0; round < ROUNDS; round++) {
            soon(() -> runs(release, library, work));
        }
    }

    private int counted(JdbcTemplate jdbc) {
        return Objects.requireNonNull(
                jdbc.queryForObject("select runs from moved_counts where name = ?", Integer.class, name));
    }

    @Test
    void lockAtLeastForHoldsInBothPlaces() {
        bean(BOTH, LockProvider.class).lock(job(HOUR, HOUR)).orElseThrow().unlock();

        assertThat(Release.values()).noneMatch(release -> isFreeFor(release, Library.SHEDLOCK));
    }

    @Test
    void aJobThatDidNotRunDoesNotKeepSynodsLockForLockAtLeastFor() {
        var old = bean(OLD, LockProvider.class).lock(job(HOUR, Duration.ZERO)).orElseThrow();
        assertThat(bean(BOTH, LockProvider.class).lock(job(HOUR, HOUR))).isEmpty();
        old.unlock();

        soon(() -> isFreeFor(BOTH, Library.SHEDLOCK));
    }

    @Test
    void aFailureOfTheOldProviderLeavesSynodsLockFree() {
        var both = bean(BOTH, SynodLockProviderSupplier.class).alongside(job -> {
            throw new IllegalStateException("no database");
        });

        assertThatThrownBy(() -> both.lock(job(HOUR, HOUR))).hasMessage("no database");

        soon(() -> isFreeFor(NEW, Library.SHEDLOCK));
    }

    @Test
    void anExtensionHoldsInBothPlaces() {
        var held = bean(BOTH, LockProvider.class).lock(job(HOUR, Duration.ZERO)).orElseThrow();

        held.extend(HOUR, HOUR).orElseThrow().unlock();

        assertThat(Release.values()).noneMatch(release -> isFreeFor(release, Library.SHEDLOCK));
    }

    @Test
    void aProviderThatWouldExtendOnlyTheOldLockIsRefused() {
        try (var extensions = Executors.newSingleThreadScheduledExecutor()) {
            var kept = new KeepAliveLockProvider(new JdbcTemplateLockProvider(Postgres.shared()), extensions);

            assertThatThrownBy(() -> bean(BOTH, SynodLockProviderSupplier.class).alongside(kept))
                    .hasMessageContaining("new KeepAliveLockProvider(synod.alongside(old), executor)");
        }
    }

    @Test
    void whoWaitsForBothLocksGetsThemWhenTheOldHolderIsDone() throws Exception {
        var old = lock(OLD);
        old.lock();
        assertThat(lock(BOTH).tryLock(50, TimeUnit.MILLISECONDS)).isFalse();
        var waiting = THREADS.submit(() -> {
            LockRegistry<?> registry = bean(BOTH, LockRegistry.class);
            return registry.executeLocked(name, () -> isFreeFor(OLD, Library.SPRING_INTEGRATION));
        });
        soon(() -> !isFreeFor(NEW, Library.SPRING_INTEGRATION));

        old.unlock();

        assertThat(waiting.get()).isFalse();
    }

    @Test
    void bothLocksAreReentrant() {
        var lock = lock(BOTH);
        lock.lock();
        lock.lock();

        lock.unlock();
        assertThat(Release.values()).noneMatch(release -> isFreeFor(release, Library.SPRING_INTEGRATION));
        lock.unlock();

        assertThat(Release.values()).allMatch(release -> isFreeFor(release, Library.SPRING_INTEGRATION));
    }

    @Test
    void aTimeToLiveEndsBothLocks() throws Exception {
        var lock = (DistributedLock) lock(BOTH);

        assertThat(lock.tryLock(HOUR, Duration.ofMillis(100))).isTrue();

        soon(() -> isFreeFor(OLD, Library.SPRING_INTEGRATION) && isFreeFor(NEW, Library.SPRING_INTEGRATION));
        assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"BOTH", "NEW"})
    void expiringUnusedLocksKeepsOneThatIsHeld(Release release) {
        var lock = lock(release);
        lock.lock();

        bean(release, ExpirableLockRegistry.class).expireUnusedOlderThan(0);

        assertThat(isFreeFor(BOTH, Library.SPRING_INTEGRATION)).isFalse();
        lock.unlock();
    }
}
