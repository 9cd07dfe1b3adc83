package dev.synod.node;

import static dev.synod.node.JobClocks.EVERY_TEN_SECONDS;
import static dev.synod.node.People.codes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.AbortRequest;
import dev.synod.api.AbortedCalls;
import dev.synod.api.ClaimRequest;
import dev.synod.api.HungCallsRequest;
import dev.synod.api.Job;
import dev.synod.api.JobNews;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.PauseRequest;
import dev.synod.api.ProblemList;
import dev.synod.api.Run;
import dev.synod.api.StartRunRequest;
import dev.synod.api.Timetable;
import dev.synod.api.UseNamesRequest;
import dev.synod.api.WatchJobsRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.service.HungCallService;
import dev.synod.service.JobService;
import dev.synod.service.NameService;
import dev.synod.service.NodeClient;
import dev.synod.service.PageRequest;
import dev.synod.service.RequestContext;
import dev.synod.service.Result;
import dev.synod.service.explanation.JobClock;
import dev.synod.service.explanation.Viewer.ReadAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What instances hear of a job that fires every ten seconds, in a cluster that began two seconds after midnight. */
class JobNewsTest {

    private static final String JOB = "settlement";
    private static final Instant MIDNIGHT = Instant.parse("1970-01-02T00:00:00Z");
    private static final Optional<String> NONE = Optional.empty();

    private final People people = new People();
    private final String a = instance("a", "schedule", EVERY_TEN_SECONDS);

    /** How many calendars the requests for news have evaluated. */
    private final AtomicInteger calendars = new AtomicInteger();

    private String instance(String process, String kind, String value) {
        var session = people.session(process);
        declare(session, kind, value);
        return session;
    }

    private void declare(String session, String kind, String value) {
        var use = new UseNamesRequest.Use(Optional.of(kind), Optional.of(JOB), Optional.of(value));
        var unused = new NameService(node()).use(session, new UseNamesRequest(Optional.of(List.of(use))), request());
    }

    private NodeClient node() {
        return new NodeClient(people.table().president());
    }

    private RequestContext request() {
        return people.request();
    }

    private static Instant second(long number) {
        return MIDNIGHT.plusSeconds(number);
    }

    private static long second(Instant time) {
        return Duration.between(MIDNIGHT, time).toSeconds();
    }

    private void until(long second) {
        people.advance(Duration.between(people.now(), second(second)));
    }

    private void stop(String session) {
        people.done(people.sessions().close(session, request()));
    }

    private void run(long firing, String session) {
        until(firing);
        people.finish(people.claim(JOB, second(firing), session), "succeeded", "done");
    }

    private List<String> firings() {
        return people.done(people.jobs().firings(JOB, NONE, NONE, request())).firings().stream()
                .map(one -> second(one.firing()) + " " + one.cause().map(Enum::name).orElse("" + one.state()))
                .toList();
    }

    private List<ProblemList.Item> problems() {
        return people.problems(people.table().president(), ReadAccess.ALL);
    }

    private static WatchJobsRequest.Watch watch(String job, String hears, Optional<String> catchUp, long position) {
        return new WatchJobsRequest.Watch(Optional.of(job), Optional.of(hears), catchUp, Optional.of(position));
    }

    private Result<JobNews> ask(String session, List<WatchJobsRequest.Watch> watches, Runnable meanwhile) {
        var cron = JobClocks.of(people::now).cron();
        var counting = new JobClock(people::now, text -> {
            calendars.incrementAndGet();
            return text.equals("0 0 2 * * *") ? after -> after.plusHours(2) : cron.parse(text);
        });
        return new JobService(node(), counting).news(
                new JobService.Watcher(session, Optional.of("15s"), job -> !job.equals("forbidden")),
                new WatchJobsRequest(Optional.of(new ArrayList<WatchJobsRequest.@Nullable Watch>(watches))),
                new RequestContext(CausalContext.EMPTY, new TableWaiter(people.table(), meanwhile)));
    }

    /** An instance that watches the job. */
    private final class Watcher {

        private final String session;
        private final String hears;
        private final Optional<String> catchUp;
        private JobNews.OfJob last = new JobNews.OfJob(JOB, List.of(), List.of(), 0);

        Watcher(String session, String hears, Optional<String> catchUp) {
            this.session = session;
            this.hears = hears;
            this.catchUp = catchUp;
            assertThat(hears(() -> {})).as("the first news").isTrue();
        }

        Watcher(String session, String catchUp) {
            this(session, "all", Optional.of(catchUp));
        }

        boolean hears(Runnable meanwhile) {
            var news = people.done(ask(session, List.of(watch(JOB, hears, catchUp, last.position())), meanwhile));
            news.jobs().forEach(one -> last = one);
            return !news.jobs().isEmpty();
        }

        List<String> due() {
            return last.runs().stream().map(run -> second(run.firing()) + " " + run.kind()).toList();
        }
    }

    private void requestRun() {
        people.done(people.jobs().request(JOB, StartRunRequest.now(), new JobService.Sender("anna", NONE), request()));
    }

    private void failWithRetry(long firing) {
        until(firing);
        var run = people.claim(JOB, second(firing), a);
        var outcome = new OutcomeRequest(Optional.of(run.fencingToken()), Optional.of("failed"), NONE);
        people.done(people.runs().finish(
                JOB, run.firing().toString(), outcome.withRetries(1, Duration.ofSeconds(3)), request()));
    }

    @Nested
    class Waiting {

        @Test
        void anOrdinaryRunIsNoNewsAndCostsNoCalendarOfAnotherJob() {
            var watches = new ArrayList<>(List.of(watch(JOB, "all", Optional.of("recent"), 1)));
            for (int i = 0; i < 20; i++) {
                people.declare("rare-" + i, "cron 0 0 2 * * * in UTC", a);
                watches.add(watch("rare-" + i, "all", Optional.of("recent"), 1));
            }

            var news = people.done(ask(a, watches, () -> {
                calendars.set(0);
                run(10, a);
            }));

            assertThat(news.jobs()).isEmpty();
            assertThat(second(people.now())).isEqualTo(17);
            assertThat(calendars).hasValue(1);
        }

        @ParameterizedTest
        @ValueSource(strings = {"recent", "last", "1h"})
        void aFiringThatNobodyClaimsIsNewsWithinSecondsWithoutAnyWrite(String catchUp) {
            var watcher = new Watcher(a, catchUp);

            assertThat(watcher.hears(() -> {})).isTrue();

            assertThat(watcher.due()).containsExactly("10 missed");
            assertThat(second(people.now())).isBetween(12L, 14L);
        }

        @Test
        void aRequestIsNewsAtOnceAndAgainAfterEachChangeOfItsJob() {
            var watcher = new Watcher(a, "all", NONE);
            var inTheWay = people.claim(JOB, second(0), a);

            assertThat(watcher.hears(JobNewsTest.this::requestRun)).isTrue();
            assertThat(watcher.hears(() -> people.finish(inTheWay, "succeeded", "done"))).isTrue();

            assertThat(watcher.due()).containsExactly("2 requested");
            assertThat(second(people.now())).isEqualTo(2);
            assertThat(watcher.hears(() -> {})).isFalse();
        }

        @Test
        void aRetryIsNewsAgainWhenItsPauseIsOver() {
            var watcher = new Watcher(a, "all", NONE);
            watcher.hears(() -> failWithRetry(10));
            assertThat(watcher.last.runs().getFirst().delay()).isPositive();

            assertThat(watcher.hears(() -> {})).isTrue();

            assertThat(watcher.last.runs().getFirst().delay()).isZero();
            assertThat(second(people.now())).isEqualTo(13);
        }

        @Test
        void aRequestThatAPauseHasHeldBackIsNewsAtItsEnd() {
            requestRun();
            people.done(people.runs().pause(JOB, new PauseRequest(Optional.of("audit")), "anna", request()));
            var watcher = new Watcher(a, "all", NONE);
            assertThat(watcher.due()).isEmpty();

            watcher.hears(() -> people.done(people.runs().resume(JOB, "anna", request())));

            assertThat(watcher.due()).containsExactly("2 requested");
        }

        @Test
        void aForbiddenJobHasNoFiringsAndFailsNoOther() {
            people.declare("forbidden", EVERY_TEN_SECONDS, a);
            until(11);
            var both = Stream.of(JOB, "forbidden").map(job -> watch(job, "all", Optional.of("last"), 0)).toList();

            var news = people.done(ask(a, both, () -> {})).jobs();

            assertThat(news).map(job -> job.job() + " " + job.runs().size())
                    .containsExactly("forbidden 0", "settlement 1");
        }

        @Test
        void theEndOfItsSessionEndsTheWait() {
            var answer = ask(a, List.of(watch(JOB, "all", NONE, 1)), () -> stop(a));

            assertThat(answer.toString()).contains("session-expired");
            assertThat(second(people.now())).isEqualTo(2);
        }

        @Test
        void recentLeavesOutAFiringBesideARunAndOneThatIsAnHourLate() {
            until(10);
            var slow = people.claim(JOB, second(10), a);
            until(21);
            people.finish(slow, "succeeded", "done");
            assertThat(new Watcher(a, "recent").due()).isEmpty();
            assertThat(new Watcher(a, "last").due()).containsExactly("20 missed");

            people.declare("rare", "every PT2H", a);
            var poll = new JobService.Poll(Optional.of("recent"), NONE, NONE);
            assertThat(List.of(3 * 3_600, 3 * 3_600 + 1))
                    .map(late -> new JobService(node(), JobClocks.of(() -> second(late))).due("rare", poll, request()))
                    .map(due -> people.done(due).runs().size())
                    .containsExactly(1, 0);
        }

        @Test
        void aSkippedRunThatIsNoFiringDisturbsNothing() {
            run(10, a);
            people.finish(people.claim(JOB, second(35), a), "skipped", "the clocks repeat this time");
            until(21);
            assertThat(new Watcher(a, "recent").due()).containsExactly("20 missed");
            run(20, a);
            run(30, a);
            run(40, a);

            assertThat(problems()).isEmpty();
        }

        @Test
        void norDoesItHideAFailedOrAnOverdueFiring() {
            until(10);
            people.finish(people.claim(JOB, second(10), a), "failed", "down");
            people.finish(people.claim(JOB, second(35), a), "skipped", "the clocks repeat this time");
            until(31);

            assertThat(problems()).map(ProblemList.Item::code).containsExactly("job-overdue", "job-failed");
        }

        @Test
        void theFiringOfARateIsMissedWithoutLeewayUnlessAnInstanceNeedsThat() {
            declare(a, "schedule", "every PT10S");
            declare(a, "punctual", "-");
            until(21);
            assertThat(firings()).containsExactly("10 not_claimed");

            instance("earlier-release", "schedule", "every PT10S");

            assertThat(firings()).isEmpty();
        }
    }

    @Nested
    class TurnedOff {

        @Test
        void itsFiringsAreMissedWithoutAnAlarmAndNeverMadeUp() {
            run(10, a);
            stop(a);
            var off = instance("off", "turned_off", "-");
            until(41);
            assertThat(firings()).containsExactly("30 turned_off", "20 turned_off", "10 succeeded");
            assertThat(problems()).isEmpty();
            stop(off);
            until(51);

            var on = instance("on", "schedule", EVERY_TEN_SECONDS);

            assertThat(new Watcher(on, "1h").due()).containsExactly("50 missed");
            assertThat(codes(people.whyJob(JOB, Optional.of(second(40))))).contains("turned-off");
            var listed = people.jobs().jobs(new PageRequest(NONE, NONE, NONE, NONE, NONE), request());
            assertThat(people.done(listed).jobs()).map(Job::job).containsExactly(JOB);
        }

        @Test
        void besideAnInstanceWithTheScheduleItChangesNothing() {
            instance("off", "turned_off", "-");
            until(21);

            assertThat(firings()).containsExactly("10 not_claimed");
        }

        @Test
        void itsRetriesWaitAndARequestDoesNot() {
            failWithRetry(10);
            stop(a);
            until(15);
            requestRun();

            assertThat(new Watcher(instance("off", "turned_off", "-"), "requests", NONE).due())
                    .containsExactly("15 requested");
            assertThat(new Watcher(instance("on", "schedule", EVERY_TEN_SECONDS), "all", NONE).due())
                    .containsExactly("10 retry", "15 requested");
        }

        @Test
        void anInstanceThatOnlyTakesRequestsIsNoInstance() {
            instance("web", "unscheduled", "-");
            stop(a);
            until(21);

            assertThat(firings()).containsExactly("10 no_instance");
            assertThat(new Watcher(instance("on", "schedule", EVERY_TEN_SECONDS), "1h").due())
                    .containsExactly("10 missed");
        }
    }

    @Nested
    class ChangedSchedule {

        private static final String NEW = "every PT1M25S";

        private final String b = instance("b", "schedule", NEW);
        private final long skipped =
                second(Timetable.read(NEW, JobClocks.MACHINE.cron()).orElseThrow().next(people.now()));

        @Test
        void aSkippedFiringIsNewsWhenTheOldInstanceEndsAndStaysMissedAfterARestart() {
            declare(b, "punctual", "-");
            until(skipped + 3);
            var watcher = new Watcher(b, "recent");
            assertThat(watcher.due()).isEmpty();

            assertThat(watcher.hears(() -> stop(a))).isTrue();

            assertThat(watcher.due()).containsExactly(skipped + " missed");
            assertThat(second(people.now())).isEqualTo(skipped + 3);
            stop(b);
            until(skipped + 62);
            assertThat(firings()).containsExactly(
                    skipped + " schedule_changed", "40 not_claimed", "30 not_claimed", "20 not_claimed",
                    "10 not_claimed");
        }

        @Test
        void itIsNotMissedIfTheOldScheduleHasHadARunSince() {
            run(skipped + 5, a);
            stop(a);

            assertThat(new Watcher(b, "1h").due()).isEmpty();
        }

        @Test
        void aDeploymentThatWasRolledBackBeforeTheLastRunHasSkippedNothing() {
            stop(b);
            run(10, a);
            until(skipped + 1);
            stop(a);

            assertThat(new Watcher(instance("c", "schedule", NEW), "1h").due()).isEmpty();
        }
    }

    @Nested
    class EarlierSchedule {

        private static final String DAILY = "every PT24H";

        @BeforeEach
        void theOnlyInstanceStopsAfterOneRun() {
            run(10, a);
            until(12);
            stop(a);
        }

        private String deployAt(long second) {
            until(second);
            return instance("b", "schedule", DAILY);
        }

        @Test
        void whatItHasMissedIsAProblemAndCanBeRequestedButIsNotMadeUp() {
            var b = deployAt(25);
            until(60);

            assertThat(firings()).containsExactly("20 no_instance", "10 succeeded");
            assertThat(problems()).map(ProblemList.Item::code).containsExactly("job-missed");
            assertThat(new Watcher(b, "1h").due()).isEmpty();
            var anna = new JobService.Sender("anna", NONE);
            people.done(people.jobs().request(JOB, StartRunRequest.of(second(20)), anna, request()));
            assertThat(new Watcher(b, "1h").due()).containsExactly("20 requested");
        }

        @Test
        void whatWasTurnedOffIsNoProblem() {
            instance("off", "turned_off", "-");
            deployAt(25);
            until(60);

            assertThat(firings()).containsExactly("20 turned_off", "10 succeeded");
            assertThat(problems()).isEmpty();
        }

        @Test
        void itIsDeletedWithTheJob() {
            deployAt(25);
            until(60);

            people.done(people.runs().delete(JOB, request()));

            assertThat(firings()).isEmpty();
        }
    }

    @Nested
    class WrongClock {

        private Result<Run> claim(long firing, String session) {
            var body = new ClaimRequest(Optional.of(session), NONE, Optional.of(2));
            return people.runs().claim(JOB, second(firing).toString(), body, request());
        }

        @Test
        void aClaimFarAheadIsRefusedAndItsInstanceIsToldOfEachFiringAtItsTime() {
            var watcher = new Watcher(a, "all", NONE);

            watcher.hears(() -> assertThat(claim(21_610, a).toString()).contains("6 hours ahead of the cluster's"));

            assertThat(watcher.due()).containsExactly("10 missed");
            assertThat(second(people.now())).isEqualTo(10);
            assertThat(problems()).singleElement().satisfies(problem ->
                    assertThat(problem.code() + ": " + problem.text()).startsWith("clock-ahead: The clock of a is 6"));
            assertThat(firings()).isEmpty();
        }

        @Test
        void aMinuteAheadIsAllowedAndSoIsAnyFiringOfASessionWithoutTheSchedule() {
            people.done(claim(60, a));
            people.done(claim(21_610, people.session("script")));

            assertThat(problems()).isEmpty();
        }
    }

    @Nested
    class Hanging {

        private HungCallService calls() {
            return new HungCallService(node(), people::now);
        }

        private List<AbortedCalls.Call> abort(String job, boolean force) {
            return people.done(calls().abort(job, new AbortRequest(Optional.of(force)), "anna", request())).calls();
        }

        private void report(String job, long id, boolean interrupted) {
            var call = new HungCallsRequest.Call(
                    Optional.of(job),
                    Optional.of(id),
                    Optional.of("the call for\tacme"),
                    Optional.of(600_000L),
                    Optional.of(interrupted));
            people.done(calls().report(a, new HungCallsRequest(Optional.of(List.of(call))), request()));
        }

        private List<String> hung() {
            var hung = problems().stream().filter(problem -> problem.code().equals("job-hung"));
            return hung.map(ProblemList.Item::text).toList();
        }

        @Test
        void aRunIsHungWhenItTakesFarLongerThanUsualAndCountsOnceIfItIsReportedToo() {
            run(10, a);
            until(20);
            var run = people.claim(JOB, second(20), a);
            until(79);
            assertThat(hung()).isEmpty();
            until(81);
            assertThat(hung()).singleElement().asString().contains("hangs at a", "for 1 minute");
            assertThat(codes(people.whyJob(JOB, Optional.empty()))).contains("hung");

            report(JOB, run.fencingToken(), true);

            assertThat(hung()).singleElement().asString().endsWith("although it was interrupted.");
        }

        @Test
        void anAbortReachesTheRunnerAtOnceAndLeavesItTheRun() {
            var run = people.claim(JOB, second(0), a);
            var watcher = new Watcher(a, "all", NONE);
            var other = new Watcher(instance("b", "schedule", EVERY_TEN_SECONDS), "all", NONE);

            watcher.hears(() -> assertThat(abort(JOB, false)).hasSize(1));

            assertThat(watcher.last.aborts()).containsExactly(new JobNews.Abort(run.fencingToken(), false, "anna"));
            assertThat(second(people.now())).isEqualTo(2);
            assertThat(firings()).containsExactly("0 claimed");
            assertThat(other.hears(() -> {})).isFalse();
        }

        @Test
        void forceFailsTheRunAlthoughItsInstanceHearsNothing() {
            people.claim(JOB, second(0), a);

            abort(JOB, true);

            assertThat(firings()).containsExactly("0 failed");
            assertThat(new Watcher(a, "all", NONE).last.aborts()).map(JobNews.Abort::force).containsExactly(true);
            assertThat(abort(JOB, true)).isEmpty();
        }

        @Test
        void aReportedCallOfAPollerIsAProblemAndCanBeAbortedUntilItsSessionEnds() {
            report("inbox", 7, false);
            assertThat(hung())
                    .containsExactly("Job inbox hangs at a: the call for acme has been running for 10 minutes.");

            var news = ask(a, List.of(watch("inbox", "aborts", NONE, 1)), () -> abort("inbox", false));

            assertThat(people.done(news).jobs().getFirst().aborts()).map(JobNews.Abort::call).containsExactly(7L);
            stop(a);
            assertThat(hung()).isEmpty();
            assertThat(calls().abort("inbox", new AbortRequest(Optional.empty()), "anna", request()))
                    .isInstanceOf(Result.Failed.class);
        }
    }
}
