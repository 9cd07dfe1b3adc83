package dev.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.HungCallsRequest;
import dev.synod.api.Job;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.client.Runs;
import dev.synod.client.Runs.HungCall;
import dev.synod.client.Runs.JobOptions;
import dev.synod.client.Runs.News;
import dev.synod.client.Runs.Role;
import dev.synod.client.Runs.Watch;
import dev.synod.client.SessionSettings;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Naming;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.SessionNames;
import dev.synod.client.internal.SessionRuns;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What does a process tell the cluster of its jobs, and in how many requests? */
@Timeout(60)
class WatchedJobsTest {

    private static final String NIGHTLY = "cron 0 0 2 * * * in UTC";

    private final VirtualTimers timers = new VirtualTimers();
    private final EmbeddedCluster cluster = EmbeddedCluster.on(timers);
    private final EmbeddedSynodClient operator = cluster.connect();

    @AfterEach
    void close() {
        cluster.close();
    }

    /** An instance in the namespace shop that may not use the job forbidden. */
    private final class Instance {

        private final List<Object> declarations = new CopyOnWriteArrayList<>();
        private final List<HungCallsRequest> reports = new CopyOnWriteArrayList<>();
        private final EmbeddedSynodClient connection = cluster.connect();
        private final SessionKeeper keeper;
        private final Runs runs;

        Instance(String application) {
            var client = recording();
            var settings = SessionSettings.of(application, Duration.ofSeconds(10));
            keeper = new SessionKeeper(client, timers, timers.executor(), settings);
            keeper.start();
            timers.advance(Duration.ofMillis(50));
            var naming = new Naming(Optional.of(application), Optional.of("shop"), List.of());
            runs = new SessionRuns(client, keeper, timers, timers.executor(), new SessionNames(client, keeper, naming));
        }

        private SynodClient recording() {
            Class<?>[] types = {SynodClient.class};
            return (SynodClient) Proxy.newProxyInstance(types[0].getClassLoader(), types, (self, method, all) -> {
                if (method.getName().equals("useNames")) {
                    declare(all[1]);
                }
                try {
                    var answer = method.invoke(connection, all);
                    if (method.getName().equals("reportHung")) {
                        reports.add((HungCallsRequest) all[1]);
                    }
                    return answer;
                } catch (InvocationTargetException thrown) {
                    throw thrown.getCause();
                }
            });
        }

        private void declare(Object request) {
            declarations.add(request);
            if (request.toString().contains("shop.forbidden")) {
                var type = ProblemType.FORBIDDEN;
                throw new SynodException.Refused(type, Problem.of(type, "as the test says", Map.of()));
            }
        }

        List<News> due(Stream<Watch> watches) {
            return runs.due(watches.toList(), Duration.ZERO);
        }
    }

    private static Watch watch(String job, String schedule, Role role) {
        return new Watch(new JobOptions(job, Optional.of(schedule), Optional.of("recent")), role, 0);
    }

    private static Stream<Watch> nightly(int jobs) {
        return IntStream.range(0, jobs).mapToObj(i -> watch("job-" + i, NIGHTLY, Role.SCHEDULED));
    }

    private Optional<String> schedule(String job) {
        return operator.job("shop." + job).flatMap(Job::schedule);
    }

    @Test
    void allJobsAreDeclaredInOneRequestAfterTheirNamesAndOnlyOnce() {
        var instance = new Instance("billing");

        var news = instance.due(nightly(500));
        instance.due(nightly(500));

        assertThat(news).hasSize(500).allMatch(job -> job.job().startsWith("job-") && job.position() != 0);
        assertThat(instance.declarations).hasSize(2);
        assertThat(schedule("job-499")).contains(NIGHTLY);
    }

    @Test
    void aJobThatIsForbiddenOrOfAnotherApplicationKeepsNoOtherFromBeingDeclared() {
        new Instance("mail").due(Stream.of(watch("job-3", NIGHTLY, Role.ON_REQUEST)));

        new Instance("billing").due(Stream.concat(Stream.of(watch("forbidden", NIGHTLY, Role.SCHEDULED)), nightly(8)));

        assertThat(IntStream.range(0, 8).filter(i -> schedule("job-" + i).isEmpty())).containsExactly(3);
    }

    @Test
    void onlyAnInstanceThatSchedulesAJobDeclaresItsSchedule() {
        new Instance("billing").due(Stream.of(Role.values()).map(role -> watch(role.name(), NIGHTLY, role)));

        assertThat(Stream.of(Role.values()).filter(role -> schedule(role.name()).isPresent()))
                .containsExactly(Role.SCHEDULED);
        assertThat(Stream.of(Role.values()).filter(role -> operator.job("shop." + role).isEmpty()))
                .containsExactly(Role.CALLS_ONLY);
    }

    @Test
    void aRefusedScheduleIsDeclaredAgainAfterSecondsSoThatAnOldInstanceCannotTakeItsPlace() {
        var old = new Instance("billing");
        old.due(nightly(1));
        var changed = new Instance("billing");
        var hourly = watch("job-0", "every PT1H", Role.SCHEDULED);
        long position = changed.due(Stream.of(hourly)).get(0).position();
        var waiting = List.of(new Watch(hourly.job(), Role.SCHEDULED, position));
        var answer = CompletableFuture.supplyAsync(
                () -> changed.runs.due(waiting, Duration.ofSeconds(30)), timers.executor());
        timers.settle();
        operator.close(old.keeper.session().orElseThrow());

        timers.advance(Duration.ofSeconds(6));
        assertThat(answer).isCompletedWithValue(List.of());
        changed.due(waiting.stream());

        new Instance("billing").due(nightly(1));
        assertThat(schedule("job-0")).contains("every PT1H");
    }

    @Test
    void aHungCallIsReportedAfterAnOutageAndInTheNextSessionUntilItIsWithdrawn() {
        var instance = new Instance("billing");
        instance.connection.cutOff();
        var withdraw = instance.runs.reportHung(new HungCall("inbox", 7, "the call", Duration.ofMinutes(10), false));
        timers.advance(Duration.ofMillis(500));
        instance.connection.reconnect();
        timers.advance(Duration.ofSeconds(3));
        assertThat(instance.reports).hasSize(1);

        operator.close(instance.keeper.session().orElseThrow());
        timers.advance(Duration.ofSeconds(10));
        withdraw.run();
        timers.settle();

        assertThat(instance.reports).map(report -> report.calls().orElseThrow().size()).containsExactly(1, 1, 0);
        assertThat(instance.reports.get(1).toString()).contains("shop.inbox");
    }
}
