package dev.synod.spring.boot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.aop.MisusedAnnotationException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Mono;

/** Do texts in annotations mean what they mean in Spring's, and may they contain whatever the business has? */
class NamesInAnnotationsTest {

    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9._:-]{0,199}";

    private final FakeCluster cluster = new FakeCluster();
    private final Published published = new Published();

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
            .withBean(FakeCluster.class, () -> cluster)
            .withBean(Events.class, () -> published)
            .withBean("region", Region.class, () -> new Region("north"))
            .withPropertyValues("zone=z1", "patience=2s")
            .withPropertyValues(SynodAutoConfigurationTest.NOBODY);

    @Test
    void beansSettingsAndParametersAreKnownInTheNameOfALock() {
        with(Locked.class, locked -> {
            locked.bean();
            locked.plainBean();
            locked.setting();
            locked.environment();
            locked.type();
            locked.together(7);
            locked.byPosition(7);
            locked.onTheDay(LocalDate.of(2026, 12, 21));
            locked.alias();
        });
        assertThat(cluster.story.stream().filter(line -> line.startsWith("acquired")))
                .containsExactly(
                        "acquired import-north",
                        "acquired north",
                        "acquired import-Z1",
                        "acquired import-z1",
                        "acquired import-3",
                        "acquired import-north-7-z1",
                        "acquired import-7",
                        "acquired day-2026-12-21",
                        "acquired alias");
    }

    /** At the start, the bean knows no tenant. */
    @Test
    void aBeanIsAskedAtEachCallInTheThreadOfTheCaller() {
        runner.withBean("tenant", Tenant.class).withBean(OfTenant.class).run(context -> {
            var tenant = context.getBean(Tenant.class);
            var shop = context.getBean(OfTenant.class);
            for (var id : List.of("north", "south")) {
                tenant.current.set(id);
                shop.close();
                shop.closeLater(7).block();
                shop.place("a");
                var result = new CompletableFuture<String>();
                var placed = shop.placeLater(result);
                tenant.current.remove();
                result.complete("b");
                placed.join();
            }
        });
        assertThat(acquired()).containsExactly("close-north", "close-north-7", "close-south", "close-south-7");
        assertThat(published.events).containsExactly(
                "orders-north place north/a",
                "orders-north placeLater north/b",
                "orders-south place south/a",
                "orders-south placeLater south/b");
    }

    @Test
    void aCallForWhichABeanHasNoValueFails() {
        runner.withBean("tenant", Tenant.class).withBean(OfTenant.class).run(context -> {
            var shop = context.getBean(OfTenant.class);
            assertThatThrownBy(shop::close).hasMessageContaining("#{@tenant.id()} is null");
            assertThatThrownBy(shop.closeLater(7)::block).hasMessageContaining("is null");
        });
        assertThat(acquired()).isEmpty();
    }

    @Test
    void aScheduleMayComeFromABean() {
        with(Timed.class, jobs -> {
            jobs.byCron();
            jobs.byRate();
            assertThat(cluster.story).contains("succeeded cron-north", "succeeded rate-z1");
        });
    }

    @Test
    void anElectionMayBeNamedByABeanButNotByAParameter() {
        runner.withBean(Led.class).run(context -> {
            context.getBean(SynodAdvisors.class).elections().begin();
            assertThat(cluster.candidacies).containsOnlyKeys("import-north");
        });
        runner.withBean(LedByParameter.class)
                .run(context -> assertThat(failure(context))
                        .isInstanceOf(MisusedAnnotationException.class)
                        .hasMessageContaining("uses a parameter, but the name is needed before any call"));
    }

    @Test
    void anEventsTopicTypeAndKeyMayComeFromBeans() {
        with(Told.class, told -> told.place("order-7"));
        assertThat(published.events).containsExactly("orders-north placed-z1 north/order-7");
    }

    @Test
    void whatABeanCannotSayIsSaidAtTheStart() {
        for (var type : List.of(NoBean.class, NullOfBean.class, NoSetting.class, NoWait.class)) {
            runner.withBean(PropertySourcesPlaceholderConfigurer.class)
                    .withBean(type)
                    .run(context -> assertThat(failure(context))
                            .isInstanceOf(MisusedAnnotationException.class)
                            .hasMessageContaining(type.getSimpleName() + ".run() has ")
                            .hasMessageContaining(", which has no value: "));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "anna@example.org", "Ä-17", "17 b", "#17", "a/b", "", "\u0000", "日本", "👩‍🚀", "../..", "x\ny", "%2F",
                "{}", "sha256-0"
            })
    void aBusinessKeyOfAnyCharactersHasItsOwnLock(String key) {
        with(Keys.class, keys -> {
            keys.invoice(key);
            keys.alone(key);
            keys.invoice(key + "!");
            keys.tell(key);
        });
        assertThat(acquired()).hasSize(3).doesNotHaveDuplicates().allMatch(name -> name.matches(NAME));
        assertThat(acquired().get(0)).startsWith("invoice-");
        assertThat(published.events).singleElement().asString().startsWith("invoices-");
    }

    /** An embedded cluster would refuse the event, after the commit. */
    @Test
    void halfACharacterInTheKeyOfAnEventBecomesAQuestionMark() {
        with(Keys.class, keys -> keys.tell("anna\uD83D"));

        assertThat(published.events).singleElement().asString().endsWith(" anna?");
    }

    @Test
    void longKeysDifferToo() {
        var names = new HashSet<String>();
        with(Keys.class, keys -> {
            for (var length : List.of(100, 192, 193, 1_000, 1_001)) {
                keys.invoice("x".repeat(length));
                keys.tell("x".repeat(length));
            }
        });
        names.addAll(acquired());
        assertThat(names).hasSize(5).allMatch(name -> name.matches(NAME));
        assertThat(published.events).hasSize(5).allMatch(event -> event.length() < 800);
    }

    /** Otherwise two methods would not exclude each other for some customers only. */
    @Test
    void theSameTextIsTheSameLockHoweverItIsWritten() {
        with(Keys.class, keys -> {
            keys.invoice("Ä-17");
            keys.alone("invoice-Ä-17");
            keys.inTwoParts("invoice", "Ä-17");
        });
        assertThat(Set.copyOf(acquired())).hasSize(1);
    }

    @Test
    void aNameOfASettingIsCheckedAtTheStart() {
        runner.withPropertyValues("zone=not a name")
                .withBean(OfSetting.class)
                .run(context -> assertThat(failure(context)).hasMessageContaining("has the invalid name"));
        runner.withBean(Nameless.class)
                .run(context -> assertThat(failure(context)).hasMessageContaining("without a name"));
    }

    /** Other annotations write parameters in other ways. */
    @Test
    void howAParameterIsWrittenIsSaid() {
        for (var type : List.of(AsInCacheable.class, AsInPaths.class)) {
            runner.withBean(type)
                    .run(context -> assertThat(failure(context))
                            .hasMessageContaining("has the invalid name")
                            .hasMessageContaining("Write a parameter as #{#number}."));
        }
    }

    @Test
    void aNullIsNoName() {
        with(Keys.class, keys -> {
            assertThatThrownBy(() -> keys.invoice(null)).hasMessageContaining("#number");
            assertThat(cluster.story).isEmpty();
        });
    }

    /** The order of a set, the time zone and the identity of an object differ between processes. */
    @Test
    @SuppressWarnings({"JavaUtilDate", "CanonicalDuration"}) // applications have them
    void theSameValueIsTheSameNameInEachProcess() {
        var one = new LinkedHashSet<>(List.of("a", "b", "c"));
        var other = new LinkedHashSet<>(List.of("c", "b", "a"));
        var zone = TimeZone.getDefault();
        try {
            with(Values.class, values -> {
                values.lock(one);
                values.lock(other);
                values.lock(new Wrapped(one));
                values.lock(new Wrapped(one));
                values.lock(Map.of("k", one));
                values.lock(Map.of("k", other));
                TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
                values.lock(new Date(0));
                TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
                values.lock(new Date(0));
                values.lock(Duration.ofSeconds(5));
                values.lock(Duration.ofMillis(5_000));
                values.lock(new String[] {"a", "b"});
                values.lock(List.of("a", "b"));
                values.lock(Optional.of("there"));
                values.lock("there");
                values.lock(Unit.HOURS);
                values.lock("HOURS");
            });
        } finally {
            TimeZone.setDefault(zone);
        }
        for (int pair = 0; pair < acquired().size(); pair += 2) {
            assertThat(acquired().get(pair)).isEqualTo(acquired().get(pair + 1));
        }
        assertThat(Set.copyOf(acquired())).hasSize(8);
    }

    /** Otherwise each call would have a lock of its own, or strangers the same. */
    @Test
    void whatHasNoTextOfItsOwnIsNoName() {
        with(Values.class, values -> {
            var plain = new Plain("anna");
            for (var value : List.of(new Object(), plain, List.of(plain), new Object[] {null})) {
                assertThatThrownBy(() -> values.lock(value))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("#{#value}");
            }
            assertThatThrownBy(() -> values.lock(Optional.empty())).hasMessageContaining("#{#value} is null");
            assertThat(cluster.story).isEmpty();
        });
    }

    private List<String> acquired() {
        return cluster.story.stream()
                .filter(line -> line.startsWith("acquired "))
                .map(line -> line.substring("acquired ".length()))
                .toList();
    }

    private <T> void with(Class<T> type, Consumer<T> test) {
        runner.withBean(type).run(context -> {
            assertThat(context).hasNotFailed();
            test.accept(context.getBean(type));
        });
    }

    private static Throwable failure(AssertableApplicationContext context) {
        return requireNonNull(context.getStartupFailure());
    }

    /** A bean that names in annotations use. */
    public record Region(String name) {

        public String getCron() {
            return "0 0 2 * * *";
        }

        public String getRate() {
            return "60000";
        }

        public Duration getPatience() {
            return Duration.ofSeconds(3);
        }

        public @Nullable String getNothing() {
            return null;
        }
    }

    static class Locked {
        @DistributedLock(name = "import-#{@region.name}", waitAtMost = "#{@region.patience}")
        public void bean() {}

        @DistributedLock(name = "#{region.name}", waitAtMost = "${patience}")
        public void plainBean() {}

        @DistributedLock(name = "import-#{'${zone}'.toUpperCase()}")
        public void setting() {}

        @DistributedLock(name = "import-#{environment['zone']}")
        public void environment() {}

        @DistributedLock(name = "import-#{T(java.lang.Math).max(2, 3)}")
        public void type() {}

        @DistributedLock(name = "import-#{@region.name + '-' + #id}-${zone}")
        public void together(int id) {}

        @DistributedLock(name = "import-#{#a0}")
        public void byPosition(int id) {}

        @DistributedLock("day-#{#day}")
        public void onTheDay(LocalDate day) {}

        @DistributedLock("alias")
        public void alias() {}
    }

    public static class Tenant {
        @SuppressWarnings("ThreadLocalUsage") // each test has its own
        final ThreadLocal<String> current = new ThreadLocal<>();

        public @Nullable String id() {
            return current.get();
        }
    }

    static class OfTenant {
        @DistributedLock("close-#{@tenant.id()}")
        public void close() {}

        @DistributedLock("close-#{@tenant.id()}-#{#day}")
        public Mono<String> closeLater(int day) {
            return Mono.just("closed");
        }

        @CausalEvent(topic = "orders-#{@tenant.id()}", key = "#{@tenant.id()}/#{#result}")
        public String place(String id) {
            return id;
        }

        @CausalEvent(topic = "orders-#{@tenant.id()}", key = "#{@tenant.id()}/#{#result}")
        public CompletableFuture<String> placeLater(CompletableFuture<String> id) {
            return id;
        }
    }

    static class Timed {
        @OncePerCluster("cron-#{@region.name}")
        @Scheduled(cron = "#{@region.cron}", zone = "#{'UTC'}")
        public void byCron() {}

        @OncePerCluster("rate-${zone}")
        @Scheduled(fixedRateString = "#{@region.rate}")
        public void byRate() {}
    }

    static class Led {
        @LeaderOnly("import-#{@region.name}")
        public void run() {}
    }

    static class LedByParameter {
        @LeaderOnly("import-#{#account}")
        public void run(String account) {}
    }

    static class Told {
        @CausalEvent(topic = "orders-#{@region.name}", type = "#{'placed'}-${zone}", key = "#{@region.name}/#{#result}")
        public String place(String id) {
            return id;
        }
    }

    static class NoBean {
        @DistributedLock("import-#{@regoin.name}")
        public void run() {}
    }

    static class NoSetting {
        @LeaderOnly("import-${no.such.setting}")
        public void run() {}
    }

    static class NoWait {
        @DistributedLock(name = "import", waitAtMost = "#{@regoin.patience}")
        public void run() {}
    }

    static class AsInCacheable {
        @DistributedLock("'invoice-' + #number")
        public void run(String number) {}
    }

    static class AsInPaths {
        @DistributedLock("invoice-{number}")
        public void run(String number) {}
    }

    static class NullOfBean {
        @LeaderOnly("import-#{@region.nothing}")
        public void run() {}
    }

    static class OfSetting {
        @LeaderOnly("import-${zone}")
        public void run() {}
    }

    static class Nameless {
        @DistributedLock
        public void run() {}
    }

    static class Keys {
        @DistributedLock("invoice-#{#number}")
        public void invoice(@Nullable String number) {}

        @DistributedLock("#{#number}")
        public void alone(String number) {}

        @DistributedLock("#{#kind}-#{#number}")
        public void inTwoParts(String kind, String number) {}

        @CausalEvent(topic = "invoices-#{#number}", key = "#{#number}")
        public String tell(String number) {
            return "printed";
        }
    }

    static class Values {
        @DistributedLock("of-#{#value}")
        public void lock(Object value) {}
    }

    record Wrapped(Set<String> names) {}

    /** Spring can make one from a text, but not a text from it. */
    public static class Plain {
        private final String name;

        public Plain(String name) {
            this.name = name;
        }

        public String getName() {
            return name;
        }
    }

    enum Unit {
        HOURS;

        @Override
        public String toString() {
            return "hours";
        }
    }

    /** Remembers what was published. */
    private static final class Published implements Events {

        private final List<String> events = new ArrayList<>();
        private final AtomicInteger sequence = new AtomicInteger();

        @Override
        public Event publish(String topic, Publication publication) {
            events.add(topic + " " + publication.type() + " " + publication.key().orElse("none"));
            return new Event(
                    "test:" + sequence.incrementAndGet(),
                    topic,
                    sequence.get(),
                    publication.type(),
                    publication.key(),
                    Map.of(),
                    1,
                    List.of(),
                    new CausalStamp("test", new LamportClock(1), VectorClock.EMPTY.tick("test")),
                    Instant.EPOCH);
        }

        @Override
        public Event publish(String topic, Publication publication, String idempotencyKey) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Event> after(String topic, long after, Duration wait) {
            return List.of();
        }
    }
}
