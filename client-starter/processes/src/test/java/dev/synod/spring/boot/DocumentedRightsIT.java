package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.api.BearerToken;
import dev.synod.api.ClaimRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.client.Locks;
import dev.synod.client.rest.ClientCredentials;
import dev.synod.client.rest.RestSettings;
import dev.synod.client.rest.RestSynodClient;
import dev.synod.client.rest.ServerProcess;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.CausalListener;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Jobs;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.CurrentLease;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.annotation.Scheduled;

/** Does each feature of the starter work for a caller that has only the rights that docs/security.md lists? */
@Timeout(180)
@Tag("long")
class DocumentedRightsIT {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    private static Path directory;

    private static ServerProcess server;

    /** A caller. Its rights are those of its own kind, and those in the row of the document that names the feature. */
    private enum Caller {
        LOCKS("locks:*:shop*"),
        LEADER("elections:*:shop*"),
        JOBS("jobs:*:shop*"),
        LISTENER("topics:*:shop*", "`@CausalListener`", "elections"),
        LIMIT("", "`@ClusterConcurrencyLimit`", "locks"),
        SHEDLOCK("", "ShedLock", "locks:*:shedlock"),
        REGISTRY("", "ShedLock", "locks:*:integration");

        private final String own;
        private final String row;
        private final String beginning;

        Caller(String own) {
            this(own, "", "");
        }

        Caller(String own, String row, String beginning) {
            this.own = own;
            this.row = row;
            this.beginning = beginning;
        }

        String token() {
            return "synod_token-of-" + name();
        }

        List<String> rights(String document) {
            var rights = new ArrayList<>(List.of("sessions:open:shop*"));
            if (!own.isEmpty()) {
                rights.add(own);
            }
            if (!row.isEmpty()) {
                var cell = "(?m)^\\| " + Pattern.quote(row) + ".*?`(" + Pattern.quote(beginning) + "[^`]+)`";
                rights.add(Pattern.compile(cell).matcher(document).results().findFirst().orElseThrow().group(1));
            }
            return rights;
        }
    }

    @BeforeAll
    static void start() throws IOException, GeneralSecurityException {
        var document = Files.readString(Path.of("..", "..", "docs", "security.md"));
        var text = new StringBuilder("callers:\n");
        for (var caller : Caller.values()) {
            var hash = MessageDigest.getInstance("SHA-256").digest(caller.token().getBytes(StandardCharsets.UTF_8));
            text.append("  - name: shop-%s\n    token: sha256:%s\n    rights: [\"%s\"]\n".formatted(
                    caller, HexFormat.of().formatHex(hash), String.join("\", \"", caller.rights(document))));
        }
        var callers = Files.writeString(directory.resolve("callers.yaml"), text);
        server = ServerProcess.with(directory, List.of("--synod.security.callers=" + callers));
        server.awaitReady();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void locksAreTakenCheckedAndReleased() {
        run(Caller.LOCKS, Locking.class, context -> {
            context.getBean(Locking.class).pay("Müller & Co");
            context.getBean(Locking.class).pay("Müller & Co");
            var locks = context.getBean(Locks.class);
            locks.tryAcquireAll(new TreeSet<>(List.of("shop.a", "shop.b")), Duration.ZERO).orElseThrow().close();
            try (var held = locks.acquire("shop.a", Duration.ZERO)) {
                assertThat(locks.isCurrent("shop.a", held.fencingToken())).isTrue();
            }
        });
    }

    @Test
    void aProcessLeadsAfterAnother() {
        for (int process = 0; process < 2; process++) {
            run(Caller.LEADER, Leading.class, context -> assertThat(context.getBean(Leading.class).report())
                    .isPresent());
        }
    }

    @Test
    void aProcessOwnsKeysAfterAnother() {
        for (int process = 0; process < 2; process++) {
            run(Caller.LEADER, Owning.class, context -> {
                context.getBean(Owning.class).sync();
                assertThat(context.getBean(Owning.class).synced()).containsExactlyInAnyOrder("acme", "Müller & Co");
            });
        }
    }

    @Test
    void jobsRunAndAnAbandonedRunIsRepeated() {
        run(Caller.JOBS, Running.class, context -> {
            var runs = context.getBean(Running.class).runs();
            abandonRunOf("shop.yearly");
            await().atMost(PATIENCE).until(() -> runs.size() == 1);

            var jobs = context.getBean(Jobs.class);
            assertThat(jobs.once("shop.migration", () -> {})).isTrue();
            assertThat(jobs.once("shop.migration", () -> {})).isFalse();
        });
    }

    @Test
    void aListenerGoesOnAtItsCursor() {
        for (var order : List.of("first", "second")) {
            run(Caller.LISTENER, Listening.class, context -> {
                var orders = context.getBean(Listening.class);
                orders.place(order);
                await().atMost(PATIENCE).until(() -> orders.heard().contains(order));
                assertThat(orders.heard()).containsExactly(order);
            });
        }
    }

    @Test
    void aLimitIsEnteredAndLeft() {
        run(Caller.LIMIT, Limited.class, context -> {
            context.getBean(Limited.class).build();
            context.getBean(Limited.class).build();
        });
    }

    @Test
    void shedLockLocksAndUnlocks() {
        run(Caller.SHEDLOCK, Application.class, context -> {
            for (int call = 0; call < 2; call++) {
                var wanted = new LockConfiguration(Instant.now(), "shop.report", PATIENCE, Duration.ZERO);
                context.getBean(LockProvider.class).lock(wanted).orElseThrow().unlock();
            }
        });
    }

    @Test
    void theLockRegistryLocksAndUnlocks() {
        run(Caller.REGISTRY, Application.class, context -> {
            LockRegistry<?> registry = context.getBean(LockRegistry.class);
            for (int call = 0; call < 2; call++) {
                var lock = registry.obtain("shop.report");
                assertThat(lock.tryLock()).isTrue();
                lock.unlock();
            }
        });
    }

    @Test
    void withItsOwnPrefixTheLockRegistryTakesAnyKey() {
        Consumer<ApplicationContext> test = context -> {
            LockRegistry<?> registry = context.getBean(LockRegistry.class);
            var lock = registry.obtain(UUID.randomUUID());
            assertThat(lock.tryLock()).isTrue();
            lock.unlock();
        };
        run(Caller.LOCKS, Application.class, test, "--synod.client.bridge.lock-registry-prefix=shop.integration.");
    }

    private static void abandonRunOf(String job) {
        var token = Optional.of(BearerToken.parse(Caller.JOBS.token()));
        var access = new ClientCredentials(() -> token, Optional::empty);
        var other = new RestSynodClient(RestSettings.of(List.of(server.address())).withAccess(access));
        var request = new OpenSessionRequest(Optional.of("shop-dying"), Optional.of("30s"), Optional.empty());
        var session = other.open(request, "dying").id();
        var claim = new ClaimRequest(Optional.of(session), Optional.empty(), Optional.of(3), Optional.empty());
        other.claim(job, Instant.now().truncatedTo(ChronoUnit.SECONDS), claim);
        other.close(session);
    }

    private static void run(Caller caller, Class<?> bean, Consumer<ApplicationContext> test, String... settings) {
        try (var context = new SpringApplicationBuilder(Application.class, bean)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.application.name=shop",
                        "synod.client.start=required",
                        "synod.client.endpoints=" + server.address(),
                        "synod.client.token=" + caller.token())
                .run(settings)) {
            test.accept(context);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    static class Locking {

        @DistributedLock(name = "shop.payout-#{#account}", waitAtMost = "0s")
        public void pay(String account) {}
    }

    static class Leading {

        @LeaderOnly("shop.reports")
        public Optional<String> report() {
            return Optional.of("led");
        }
    }

    static class Owning {

        private final List<String> synced = new CopyOnWriteArrayList<>();

        @Partitioned(name = "shop.tenants", keys = "acme, Müller & Co")
        public void sync() {
            synced.add(CurrentLease.partition().key());
        }

        List<String> synced() {
            return synced;
        }
    }

    static class Running {

        private final List<String> runs = new CopyOnWriteArrayList<>();

        @OncePerCluster("shop.yearly")
        @Scheduled(cron = "0 0 0 1 1 *")
        public void yearly() {
            runs.add("yearly");
        }

        public List<String> runs() {
            return runs;
        }
    }

    static class Listening {

        private final List<String> heard = new CopyOnWriteArrayList<>();

        @CausalEvent(topic = "shop.orders")
        public String place(String order) {
            return order;
        }

        @CausalListener(topic = "shop.orders")
        public void hear(String order) {
            heard.add(order);
        }

        public List<String> heard() {
            return heard;
        }
    }

    static class Limited {

        @ClusterConcurrencyLimit(name = "shop.reports", limit = 1)
        public void build() {}
    }
}
