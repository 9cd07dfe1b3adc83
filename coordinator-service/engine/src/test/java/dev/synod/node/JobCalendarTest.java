package dev.synod.node;

import static dev.synod.node.JobClocks.EVERY_TEN_SECONDS;
import static dev.synod.node.People.codes;
import static dev.synod.node.People.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ClaimRequest;
import dev.synod.api.DueRun;
import dev.synod.api.DueRuns;
import dev.synod.api.Firing;
import dev.synod.api.FiringPage;
import dev.synod.api.Job;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.PauseRequest;
import dev.synod.api.ProblemList;
import dev.synod.api.Run;
import dev.synod.api.StartRunRequest;
import dev.synod.node.port.AdminRequest;
import dev.synod.service.JobService;
import dev.synod.service.Result;
import dev.synod.service.explanation.Viewer.ReadAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A job that fires every ten seconds, in a cluster that began two seconds after midnight. */
class JobCalendarTest {

    private static final String JOB = "settlement";
    private static final Instant MIDNIGHT = Instant.parse("1970-01-02T00:00:00Z");
    private static final Optional<String> NONE = Optional.empty();

    private final People people = new People();
    private final String a = instance("a", "1h");

    private String instance(String process, String ttl) {
        var session = people.session(process, ttl);
        people.declare(JOB, EVERY_TEN_SECONDS, session);
        return session;
    }

    private static Instant second(long number) {
        return MIDNIGHT.plusSeconds(number);
    }

    private static long second(Instant firing) {
        return Duration.between(MIDNIGHT, firing).toSeconds();
    }

    private void until(long second) {
        people.advance(Duration.between(people.now(), second(second)));
    }

    private void stop(String session) {
        people.done(people.sessions().close(session, people.request()));
    }

    private void run(Instant firing, String session) {
        people.finish(people.claim(JOB, firing, session), "succeeded", "done");
    }

    private FiringPage page(int limit, Optional<Instant> before) {
        var most = Optional.of(String.valueOf(limit));
        return people.done(people.jobs().firings(JOB, most, before.map(Instant::toString), people.request()));
    }

    private List<String> firings() {
        return page(100, Optional.empty()).firings().stream()
                .map(one -> second(one.firing()) + " " + one.cause().map(Enum::name).orElse("" + one.state()))
                .toList();
    }

    private Job job() {
        return people.done(people.jobs().job(JOB, people.request()));
    }

    private List<String> problems() {
        return people.problems(people.table().president(), ReadAccess.ALL).stream()
                .map(ProblemList.Item::code)
                .filter(code -> code.startsWith("job-"))
                .toList();
    }

    private DueRuns due(Optional<String> catchUp, long after, String wait) {
        var poll = new JobService.Poll(catchUp, Optional.of(String.valueOf(after)), Optional.of(wait));
        return people.done(people.jobs().due(JOB, poll, people.request()));
    }

    private List<Long> makeUp(String catchUp, String session) {
        var made = new ArrayList<Long>();
        for (var due = due(Optional.of(catchUp), 0, "0s"); !due.runs().isEmpty(); ) {
            assertThat(due.runs()).map(DueRun::kind).containsExactly(DueRun.Kind.missed);
            made.add(second(due.runs().getFirst().firing()));
            run(due.runs().getFirst().firing(), session);
            due = due(Optional.of(catchUp), due.position(), "1s");
        }
        return made;
    }

    private Result<?> request(StartRunRequest body) {
        return people.jobs().request(JOB, body, new JobService.Sender("anna", NONE), people.request());
    }

    private Run take(DueRun due) {
        var claim = new ClaimRequest(Optional.of(a), NONE, Optional.of(2)).forRequest(due.request().orElseThrow());
        return people.done(people.runs().claim(JOB, due.firing().toString(), claim, people.request()));
    }

    private void failWithOneRetry(Run run) {
        var outcome = new OutcomeRequest(Optional.of(run.fencingToken()), Optional.of("failed"), Optional.of("down"));
        var body = outcome.withRetries(1, Duration.ofSeconds(2));
        people.done(people.runs().finish(JOB, run.firing().toString(), body, people.request()));
    }

    private void pause() {
        people.done(people.runs().pause(JOB, new PauseRequest(Optional.of("audit")), "anna", people.request()));
    }

    private void resume() {
        people.done(people.runs().resume(JOB, "anna", people.request()));
    }

    @Test
    void threeFiringsWithoutAnInstanceAreMissedAndAProblemUntilTheyAreMadeUp() {
        until(10);
        run(second(10), a);
        stop(a);
        assertThat(problems()).isEmpty();
        until(49);
        assertThat(firings()).containsExactly("30 no_instance", "20 no_instance", "10 succeeded");
        assertThat(job().overdueSince()).contains(second(20));
        assertThat(problems()).containsExactly("job-overdue");
        var why = people.whyJob(JOB, Optional.empty());
        assertThat(why.answer()).isEqualTo("It has been overdue since 00:00:20 UTC, because no instance ran.");
        assertThat(reason(why, "no-instance").remedy().orElseThrow()).endsWith("synod jobs forget settlement");

        var b = instance("b", "1h");
        until(51);
        run(second(50), b);
        assertThat(firings())
                .containsExactly("50 succeeded", "40 no_instance", "30 no_instance", "20 no_instance", "10 succeeded");
        assertThat(job().missed()).isEqualTo(3);
        assertThat(problems()).containsExactly("job-missed");
        assertThat(due(NONE, 0, "0s").runs()).isEmpty();

        assertThat(makeUp("1h", b)).containsExactly(20L, 30L, 40L);
        assertThat(problems()).isEmpty();
    }

    @Test
    void catchingUpTakesTheLastFiringOrThoseWithinItsTime() {
        until(42);

        assertThat(makeUp("last", a)).containsExactly(40L);
        assertThat(makeUp("25s", a)).containsExactly(20L, 30L);
        assertThat(firings()).endsWith("10 not_claimed");
    }

    @Test
    void aKilledInstanceIsMissingFromItsLastKeepAliveAlthoughItsSuccessorCameBeforeItExpired() {
        instance("killed", "20s");
        stop(a);
        until(15);
        instance("b", "1h");
        until(31);

        assertThat(firings()).containsExactly("20 not_claimed", "10 no_instance");
    }

    @Test
    void firingsOfAPauseAreNeitherAProblemNorMadeUp() {
        pause();
        until(25);
        assertThat(problems()).containsExactly("job-paused");
        resume();
        until(31);

        assertThat(firings()).containsExactly("20 paused", "10 paused");
        assertThat(problems()).isEmpty();
        assertThat(reason(people.whyJob(JOB, Optional.of(second(10))), "was-paused").text()).contains("anna", "audit");
        assertThat(makeUp("1h", a)).containsExactly(30L);
    }

    @Test
    void aJobIsOverdueBesideItsOwnRunOnlyAfterAMinute() {
        until(10);
        people.claim(JOB, second(10), a);
        until(35);
        assertThat(firings()).containsExactly("20 still_running", "10 claimed");
        assertThat(problems()).isEmpty();
        until(81);

        assertThat(problems()).containsExactly("job-overdue");
        assertThat(people.whyJob(JOB, Optional.empty()).answer()).endsWith("another run was still in progress.");
    }

    @Test
    void withoutAMajorityThatIsTheCauseDuringTheOutageAndAfterIt() {
        var left = people.table().president();
        var others = people.table().others(left).stream().map(node -> node.status().self()).toList();
        others.forEach(people.table()::kill);
        until(22);

        var during = people.done(people.explanations(left).job(JOB, NONE, ReadAccess.ALL, people.request()));
        assertThat(during.answer()).endsWith("because the cluster had no majority.");
        others.forEach(people.table()::start);
        until(41);
        assertThat(firings()).containsExactly("30 not_claimed", "20 no_majority", "10 no_majority");
        assertThat(codes(people.whyJob(JOB, Optional.of(second(20))))).containsExactly("no-majority", "missed");
    }

    @Test
    void aJobThatWasRemovedIsForgottenByAnOperator() {
        stop(a);
        until(21);
        assertThat(problems()).containsExactly("job-overdue");

        people.done(people.runs().delete(JOB, people.request()));

        assertThat(problems()).isEmpty();
        assertThat(people.jobs().job(JOB, people.request())).isInstanceOf(Result.Failed.class);
    }

    @Test
    void aJobThatIsForgottenWhileItHasInstancesKeepsItsSchedule() {
        until(21);

        people.done(people.runs().delete(JOB, people.request()));

        assertThat(firings()).isEmpty();
        assertThat(job().nextFiring()).contains(second(30));
    }

    @Test
    void aRefusedScheduleComesIntoForceWithTheEndOfTheLastOldInstance() {
        people.declare(JOB, "every PT1H", people.session("new"));
        assertThat(job().schedule()).contains(EVERY_TEN_SECONDS);

        stop(a);
        until(21);

        assertThat(job().nextFiring()).contains(second(3_600));
        assertThat(problems()).isEmpty();
    }

    @Test
    void aRateMayBeCalledAtAnyTimeOfItsPeriod() {
        people.declare(JOB, "every PT10S", a);
        until(29);
        assertThat(firings()).isEmpty();
        until(31);

        assertThat(firings()).containsExactly("10 not_claimed");
    }

    @Test
    void pagesHaveEachFiringOnce() {
        until(71);
        List.of(10, 20, 50, 70).forEach(due -> run(second(due), a));
        var seen = new ArrayList<Long>();

        for (var page = page(2, Optional.empty()); ; page = page(2, page.next())) {
            page.firings().forEach(one -> seen.add(second(one.firing())));
            if (page.next().isEmpty()) {
                break;
            }
        }

        assertThat(seen).containsExactly(70L, 60L, 50L, 40L, 30L, 20L, 10L);
    }

    @Test
    void aRunFailsIsRetriedFailsForGoodAndIsRepeatedWithItsFiring() {
        until(10);
        failWithOneRetry(people.claim(JOB, second(10), a));
        assertThat(problems()).as("while a retry waits").isEmpty();
        assertThat(codes(people.whyJob(JOB, Optional.empty()))).containsExactly("failed", "retry-waits");
        var retry = due(NONE, 0, "1s").runs().getFirst();
        assertThat(retry.delay()).isBetween(Duration.ofMillis(1_900), Duration.ofSeconds(2));
        failWithOneRetry(take(retry));
        assertThat(problems()).containsExactly("job-failed");

        people.done(request(StartRunRequest.of(second(10))));
        people.finish(take(due(NONE, 0, "1s").runs().getFirst()), "succeeded", "done");

        var firing = page(1, Optional.empty()).firings().getFirst();
        assertThat(List.of(firing.firing(), firing.state())).containsExactly(second(10), Firing.State.succeeded);
        assertThat(firing.earlier()).map(Run::state).containsExactly(Run.State.failed, Run.State.failed);
        assertThat(firing.begunFor().orElseThrow().by()).contains("anna");
        assertThat(problems()).isEmpty();
    }

    @Test
    void aRetryThatFailsAfterALaterSuccessIsAProblemUntilItsFiringSucceeds() {
        until(10);
        failWithOneRetry(people.claim(JOB, second(10), a));
        until(20);
        run(second(20), a);
        assertThat(problems()).as("while a retry waits").isEmpty();

        failWithOneRetry(take(due(NONE, 0, "0s").runs().getFirst()));

        assertThat(problems()).containsExactly("job-failed");
        assertThat(reason(people.whyJob(JOB, Optional.empty()), "failed").text()).contains("00:00:10", "down");
        people.done(request(StartRunRequest.of(second(10))));
        people.finish(take(due(NONE, 0, "0s").runs().getFirst()), "succeeded", "done");
        assertThat(problems()).isEmpty();
    }

    @Test
    void aLaterSuccessHidesAPlainFailureButNotThatOfAFiringThatWasMadeUp() {
        until(10);
        people.finish(people.claim(JOB, second(10), a), "failed", "down");
        until(20);
        run(second(20), a);
        assertThat(problems()).isEmpty();
        until(41);

        people.finish(people.claim(JOB, second(30), a), "failed", "down");
        until(42);
        run(second(40), a);

        assertThat(problems()).containsExactly("job-failed");
    }

    @Test
    void aRunThatFailsAfterALaterOneBeganIsAProblem() {
        until(10);
        var slow = people.claim(JOB, second(10), a);
        until(20);
        run(second(20), a);
        until(21);

        people.finish(slow, "failed", "down");

        assertThat(problems()).containsExactly("job-failed");
    }

    @Test
    void aFiringOfAForgottenScheduleRunsByForce() {
        until(25);
        people.declare(JOB, "every PT2H", a);
        people.declare(JOB, "every PT1H", a);
        until(35);

        assertThat(request(StartRunRequest.of(second(20))).toString()).contains("earlier schedule, use force");
        assertThat(request(StartRunRequest.of(second(30)).forced())).isInstanceOf(Result.Failed.class);
        people.done(request(StartRunRequest.of(second(20)).forced()));
        assertThat(take(due(NONE, 0, "0s").runs().getFirst()).firing()).isEqualTo(second(20));
    }

    @Test
    void aNewPresidentOfAQuietClusterIsNoOutage() {
        until(25);

        var transfer = new AdminRequest.Transfer(Optional.empty());
        people.table().wait(people.table().president().administer(transfer, Duration.ofSeconds(5)));
        until(31);

        assertThat(firings()).containsExactly("20 not_claimed", "10 not_claimed");
    }

    @Test
    void aRunInProgressIsTheCauseAlsoAfterAllNodesWereDown() {
        until(10);
        people.claim(JOB, second(10), a);
        until(25);
        var all = people.table().all().stream().map(node -> node.status().self()).toList();

        all.forEach(people.table()::kill);
        all.forEach(people.table()::start);
        until(39);

        assertThat(firings()).containsExactly("20 still_running", "10 claimed");
    }

    @Test
    void aTimeThatIsNoFiringIsRefusedWithTheOneBeforeIt() {
        until(15);

        assertThat(request(StartRunRequest.of(second(12))).toString()).contains("before it is 1970-01-02T00:00:10Z");
        assertThat(request(StartRunRequest.of(second(20))).toString()).contains("must not be in the future");
        assertThat(codes(people.whyJob(JOB, Optional.of(second(12))))).containsExactly("not-scheduled");
    }

    @Test
    void aRequestThatAPauseHasHeldBackIsDueAtOnceAfterIt() {
        people.done(request(StartRunRequest.now()));
        long heard = due(NONE, 0, "1s").position();
        pause();
        var before = people.now();
        var paused = due(NONE, heard, "30s");
        assertThat(paused.runs()).isEmpty();

        resume();

        assertThat(due(NONE, paused.position(), "30s").runs()).map(DueRun::kind).containsExactly(DueRun.Kind.requested);
        assertThat(people.now()).isBefore(before.plusSeconds(1));
    }
}
