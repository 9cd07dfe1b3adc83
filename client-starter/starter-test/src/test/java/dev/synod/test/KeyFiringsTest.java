package dev.synod.test;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.spring.Fenced;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.internal.call.FiringOfKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** Each key gets each firing of a cron schedule once, whatever happens to its owner. */
@Timeout(120)
class KeyFiringsTest {

    private static final Instant FIRING = Instant.parse("2026-01-01T00:01:00Z");
    private static final Duration TAKE_OVER = ofSeconds(15);
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();
    private static final List<String> CAUSES = new CopyOnWriteArrayList<>();

    private static volatile Consumer<String> onCall = call -> {};
    private static volatile boolean isAtLevel12;

    private final Town town = new Town("tenants=north,south");

    @BeforeEach
    void forget() {
        CALLS.clear();
        CAUSES.clear();
        onCall = call -> {};
        isAtLevel12 = false;
    }

    @AfterEach
    void close() {
        town.close();
    }

    @Test
    void aKeyWhoseOwnerIsGoneAtTheFiringGetsItFromTheNextOne() {
        until(ofSeconds(-20));
        var gone = start("a");
        start("b");
        until(ofSeconds(-2));
        gone.cutOff();

        town.advance(TAKE_OVER);
        gone.reconnect();
        town.advance(TAKE_OVER);

        assertThat(CALLS).containsExactlyInAnyOrder("north b", "south b");
        assertThat(CAUSES).isEmpty();
    }

    @Test
    void aKeyThatMovesInTheMiddleOfARoundIsCalledOnce() {
        until(ofSeconds(-5));
        start("a", "tenants=k1,k2,k3,k4");
        onCall = call -> work(ofSeconds(10));
        until(ofSeconds(1));

        start("b", "tenants=k1,k2,k3,k4");
        town.advance(ofMinutes(1));

        assertThat(CALLS).map(call -> call.substring(0, 2)).containsExactlyInAnyOrder("k1", "k2", "k3", "k4");
        assertThat(CALLS).anyMatch(call -> call.endsWith(" b"));
        assertThat(town.booked()).hasSize(4);
    }

    @Test
    void theNextOwnerRunsWhatTheLastHasNotCommittedAndNothingThatItHas() {
        until(ofSeconds(-5));
        var gone = start("a");
        onCall = call -> {
            if (call.equals("north a")) {
                gone.cutOff(); // it commits, and cannot report that
            } else if (call.equals("south a")) {
                work(ofMinutes(1));
            }
        };
        until(ofSeconds(1));

        start("b");
        town.advance(ofMinutes(2));

        assertThat(CALLS).containsExactly("north a", "south a", "south b");
        assertThat(List.of(town.bookedBy("north a"), town.bookedBy("south a"), town.bookedBy("south b")))
                .map(List::size)
                .containsExactly(1, 0, 1);
        assertThat(gone.bean(JdbcTemplate.class).queryForList("select * from synod_firing")).isEmpty();
    }

    @Test
    void aFiringWithoutAnyOwnerIsMadeUpWithinAnHourButNotForANewKeyOrSchedule() {
        until(ofSeconds(-5));
        start("a").close();
        town.advance(ofMinutes(30));

        start("b", "tenants=north,west").close();
        start("c", "tenants=south", "cron=1 1 0 * * *");

        assertThat(CALLS).containsExactly("north b");
        assertThat(CAUSES).isEmpty();
    }

    @Test
    void laterItIsReportedAsMissed() {
        until(ofSeconds(-5));
        start("a").close();
        town.advance(ofHours(2));

        start("b");

        assertThat(CALLS).isEmpty();
        assertThat(CAUSES).hasSize(2).allMatch(cause -> cause.contains("for more than an hour, no instance had"));
    }

    @Test
    void aFailureIsReportedWithItsCauseAndNotRepeatedByTheNextOwner() {
        until(ofSeconds(-5));
        var first = start("a");
        onCall = call -> {
            if (call.startsWith("north")) {
                throw new AssertionError("no paper");
            }
        };
        until(ofSeconds(1));

        first.close();
        start("b");

        assertThat(CALLS).containsExactly("north a", "south a");
        assertThat(CAUSES).containsExactly("java.lang.AssertionError: no paper");
    }

    @Test
    void aKeyWhoseGuardRowIsLockedGetsItsFiringLater() {
        until(ofSeconds(-5));
        start("a");
        onCall = call -> {
            if (CALLS.size() == 1) {
                throw new Locked();
            }
        };

        until(ofSeconds(10));

        assertThat(CALLS).containsExactly("north a", "south a", "north a");
        assertThat(town.booked()).hasSize(2);
        assertThat(CAUSES).singleElement().asString().contains("Locked");
    }

    private static final class Locked extends RuntimeException implements FiringOfKey.HeldUp {

        private static final long serialVersionUID = 1;
    }

    @Test
    void aKeyThatIsBusyAtSomeFiringsGetsTheNewestAndTheOthersAreReported() {
        until(ofSeconds(-5));
        start("a", "tenants=north", "cron=0 * * * * *");
        onCall = call -> work(CALLS.size() == 1 ? ofSeconds(150) : ofSeconds(1));

        town.advance(ofSeconds(170));

        assertThat(CALLS).hasSize(2);
        assertThat(CAUSES).singleElement().asString().contains("00:02:00Z until before", "busy with an earlier one");
    }

    @Test
    void belowLevel13TheKeysThatAreHereAreCalledAndTheRaiseLosesNoFiring() {
        isAtLevel12 = true;
        until(ofSeconds(-5));
        start("a", "cron=0 * * * * *");
        until(ofSeconds(1));
        assertThat(CALLS).hasSize(2);

        isAtLevel12 = false;
        town.advance(ofMinutes(2));

        assertThat(CALLS).hasSize(6);
        assertThat(CAUSES).isEmpty();
    }

    @Test
    @Tag("long")
    void manyKeysAreAnnouncedTogether() {
        until(ofSeconds(-10));
        var keys = IntStream.range(0, 900).mapToObj(key -> "t" + key).collect(Collectors.joining(","));
        var instance = start("a", "tenants=" + keys);
        town.advance(ofSeconds(2));
        instance.requests().clear();
        onCall = call -> work(CALLS.size() == 1 ? ofSeconds(5) : Duration.ZERO);

        until(ofSeconds(1));
        assertThat(instance.requests()).filteredOn("reportKeys"::equals).hasSize(2);

        town.advance(ofSeconds(10));
        assertThat(CALLS).hasSize(900).doesNotHaveDuplicates();
    }

    private Town.Instance start(String name, String... settings) {
        var instance = town.starts(name, Scheduling.class, settings);
        town.advance(ofSeconds(2));
        return instance;
    }

    private void until(Duration fromFiring) {
        town.advance(Duration.between(town.timers().clock().instant(), FIRING.plus(fromFiring)));
    }

    private void work(Duration time) {
        var over = new CompletableFuture<Boolean>();
        if (!time.isZero()) {
            town.timers().await(over, time, () -> over.complete(true));
        }
    }

    @Import({Work.class, Reports.class, Town.VirtualScheduling.class})
    static class Scheduling {}

    static class Work {

        private final String process;
        private final JdbcTemplate jdbc;

        Work(@Value("${synod.client.process}") String process, JdbcTemplate jdbc) {
            this.process = process;
            this.jdbc = jdbc;
        }

        @Scheduled(cron = "${cron:0 1 0 * * *}", zone = "UTC")
        @Partitioned(name = "tenants", keys = "${tenants}")
        @Transactional
        @Fenced
        public void settle() {
            var call = CurrentLease.partition().key() + " " + process;
            CALLS.add(call);
            jdbc.update("insert into booking (sequence, process) values (1, ?)", call);
            onCall.accept(call);
        }
    }

    /** Notes the causes that the cluster has taken. */
    static class Reports implements BeanPostProcessor {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof SynodClient)) {
                return bean;
            }
            var proxy = new ProxyFactory(bean);
            proxy.setInterfaces(SynodClient.class);
            proxy.addAdvice((MethodInterceptor) request -> {
                if (!request.getMethod().getName().equals("reportKeys")) {
                    return request.proceed();
                }
                if (isAtLevel12) {
                    var type = ProblemType.NOT_UPGRADED;
                    throw new SynodException.Refused(type, Problem.of(type, "The level is too low.", Map.of()));
                }
                var answer = request.proceed();
                ((KeyFiringsRequest) Objects.requireNonNull(request.getArguments()[2])).firings().orElseThrow().stream()
                        .map(Objects::requireNonNull)
                        .flatMap(report -> Stream.concat(report.missed().stream(), report.failure().stream()))
                        .forEach(CAUSES::add);
                return answer;
            });
            return proxy.getProxy();
        }
    }
}
