package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Candidate;
import dev.synod.api.CandidateRequest;
import dev.synod.api.ClaimRequest;
import dev.synod.api.DueRun;
import dev.synod.api.Election;
import dev.synod.api.Firing;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.HungCallsRequest;
import dev.synod.api.Job;
import dev.synod.api.JobPause;
import dev.synod.api.KeyFirings;
import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.PauseRequest;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.api.Session;
import dev.synod.api.StartRunRequest;
import dev.synod.api.UseNamesRequest;
import dev.synod.api.Vacancy;
import dev.synod.api.WatchJobsRequest;
import dev.synod.api.event.DeadLetterNames;
import dev.synod.api.event.DeliveryRequest;
import dev.synod.api.event.Event;
import dev.synod.api.event.EventPage;
import dev.synod.api.event.PublishRequest;
import dev.synod.api.event.SettledLetters;
import dev.synod.api.operator.Checkup;
import dev.synod.api.operator.OperatorRequest;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.client.SynodClient;
import dev.synod.client.internal.json.ApiRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** What every {@link SynodClient} must do, with any server. */
public abstract class SynodClientContract extends EventsContract {

    private static final Instant FIRING = Instant.parse("2026-03-01T10:15:00Z");

    @Nested
    class OfOperators {

        private <T> T ask(OperatorRequest request, Class<T> type) {
            return ApiRecords.read(client().operate(request).json().orElseThrow(), type);
        }

        private List<String> paused(String application) {
            var request = OperatorRequest.of(OperatorRoute.CHECKUP).with("application", application);
            return ask(request, Checkup.class).problems().stream()
                    .filter(problem -> problem.code().equals("job-paused"))
                    .map(problem -> problem.about().orElseThrow().name())
                    .toList();
        }

        @Test
        void aProblemConcernsTheApplicationThatUsesItsJobAndNamesTheUser() {
            var job = named("cleanup");
            var session = session("a");
            var use = new UseNamesRequest.Use(Optional.of("job"), Optional.of(job), Optional.of("billing"));
            client().useNames(session, new UseNamesRequest(Optional.of(List.of(use))));

            var pause = OperatorRequest.of(OperatorRoute.PAUSE_JOB, job)
                    .withBody(new PauseRequest(Optional.of("an audit")))
                    .by(Optional.of("Zoë & co"));
            assertThat(ask(pause, JobPause.class).by()).startsWith("Zoë & co");

            assertThat(paused("billing")).contains(job);
            assertThat(paused("shipping")).doesNotContain(job);
            client().close(session);
            assertThat(paused("shipping")).as("while it has no instance").contains(job);
            assertThat(client().operate(OperatorRequest.of(OperatorRoute.RESUME_JOB, job)).json()).isEmpty();
            assertThat(paused("billing")).doesNotContain(job);
        }

        @Test
        void theHistorySaysWhoHasEndedASessionAndWhy() {
            var session = session("a");

            client().operate(OperatorRequest.of(OperatorRoute.END_SESSION, session)
                    .with("reason", "it hangs")
                    .by(Optional.of("alice")));

            var history = OperatorRequest.of(OperatorRoute.EVENTS, "synod.sessions").with("key", session);
            assertThat(ask(history, EventPage.class).events()).last()
                    .satisfies(end -> assertThat(String.valueOf(end.data())).contains("alice", "it hangs"));
        }

        @Test
        void aDeadLetterIsSettledOnce() {
            var topic = named("dead");
            var letter = new PublishRequest(
                    Optional.of(session("a")),
                    Optional.of(DeadLetterNames.TYPE),
                    Optional.of("mails/7/1"),
                    Map.of("error", "no address"),
                    Optional.empty());
            long first = client().publish(topic, List.of(letter, letter), "key").get(0).sequence();
            client().moveCursor(topic, DeadLetterNames.KEEPER, first - 1);
            var drop = OperatorRequest.of(OperatorRoute.DROP_LETTER, topic, Long.toString(first + 1));
            var all = OperatorRequest.of(OperatorRoute.DELIVER_LETTERS, topic)
                    .withBody(new DeliveryRequest(Optional.empty(), Optional.empty(), Optional.empty()));

            assertThat(ask(drop, SettledLetters.class).letters()).isEqualTo(1);
            assertThat(ask(drop, SettledLetters.class).letters()).isZero();
            assertThat(ask(OperatorRequest.of(OperatorRoute.DEAD_LETTERS, topic), EventPage.class).events())
                    .extracting(Event::sequence)
                    .containsExactly(first);
            assertThat(ask(all, SettledLetters.class).letters()).isEqualTo(1);
            assertThat(ask(all, SettledLetters.class).letters()).isZero();
            assertThat(client().cursor(topic + ".again", "mails").orElseThrow().lag()).isEqualTo(1);
        }
    }

    @Nested
    class Sessions {

        @Test
        void anOpenedSessionTellsItsIdAndItsTimeToLive() {
            var request = new OpenSessionRequest(
                    Optional.of("billing"), Optional.of("12s"), Optional.of(Map.of("zone", "a")));

            var session = client().open(request, named("key"));

            assertThat(session.id()).startsWith("billing@");
            assertThat(session.ttl()).isEqualTo("12s");
            assertThat(session.metadata()).containsExactly(Map.entry("zone", "a"));
            assertThat(client().keepAlive(session.id()).id()).isEqualTo(session.id());
        }

        @Test
        void theSameKeyAgainOpensNoOther() {
            var request = new OpenSessionRequest(Optional.of(named("p")), Optional.of("12s"), Optional.empty());

            var first = client().open(request, "k1");

            assertThat(client().open(request, "k1").id()).isEqualTo(first.id());
            assertThat(client().open(request, "k2").id()).isNotEqualTo(first.id());
        }

        @Test
        void aClosedSessionHasEndedAndMayBeClosedAgain() {
            var session = session("p");
            client().close(session);
            client().close(session);

            refused(ProblemType.SESSION_EXPIRED, () -> client().keepAlive(session));
            refused(ProblemType.SESSION_EXPIRED, () -> acquire(named("lock"), "h", session, "0s"));
        }

        @Test
        void aNameHasOneMeaningWhileItsSessionLives() {
            var job = named("cleanup");
            var first = session("a");
            var second = session("b");
            client().useNames(first, use(job, "billing"));

            refused(ProblemType.NAME_IN_USE, () -> client().useNames(second, use(job, "shipping")));
            client().close(first);
            client().useNames(second, use(job, "shipping"));
        }

        private static UseNamesRequest use(String job, String application) {
            var use = new UseNamesRequest.Use(Optional.of("job"), Optional.of(job), Optional.of(application));
            return new UseNamesRequest(Optional.of(List.of(use)));
        }

        @Test
        void theOwnerOfAKeyReportsItsFiring() {
            var group = named("tenants");
            var owner = Optional.of(session("a"));
            var entry = new CandidateRequest(owner, Optional.empty(), Optional.empty(), owner, Optional.empty());
            var token = client().stand(group + ":partitions:acme", "c", entry).term();
            var firing = Instant.parse("2020-01-01T02:00:00Z");
            var report = new KeyFiringsRequest.KeyReport(
                    Optional.of("acme"), token, Optional.of(firing.toString()), Optional.of("due"),
                    Optional.of("no owner"), Optional.empty());
            var request = new KeyFiringsRequest(owner, Optional.of("every PT1H"), Optional.of(List.of(report)));

            assertThat(client().reportKeys(group, "Sync.run", request).firings())
                    .containsExactly(new KeyFirings.KeyFiring("acme", firing, true));
        }

        @Test
        void aSessionThatNeverWasIsRefused() {
            refused(ProblemType.NO_SUCH_SESSION, () -> client().keepAlive("nobody@999999999"));
        }

        @Test
        void aRequestOutOfRangeIsRefused() {
            var tooShort = new OpenSessionRequest(Optional.of("p"), Optional.of("1ms"), Optional.empty());

            refused(ProblemType.INVALID_REQUEST, () -> client().open(tooShort, "k"));
        }
    }

    @Nested
    class LocksOfSessions {

        private final String lock = named("ledger");

        @Test
        void theSameRequestAgainAnswersWithTheSameHoldAndToken() {
            var session = session("p");

            var first = acquire(lock, "h", session, "0s");

            assertThat(first.state()).isEqualTo(Hold.State.held);
            assertThat(acquire(lock, "h", session, "0s").fencingToken()).isEqualTo(first.fencingToken());
            assertThat(client().isCurrent(lock, first.fencingToken().orElseThrow())).isTrue();
            assertThat(client().isCurrent(lock, first.fencingToken().orElseThrow() + 1)).isFalse();
        }

        @Test
        void aHoldWithAnEndTimeOutlastsItsSessionAndItsRelease() {
            var session = session("p");
            var granted = client().acquire(lock, "h", HoldRequest.keptFor(Duration.ofHours(1), session));
            client().close(session);

            var extended = client().acquire(lock, "h", HoldRequest.keptFor(Duration.ofHours(3), session));
            client().release(lock, "h", Duration.ofHours(2));

            assertThat(extended.keptUntil()).isEqualTo(granted.grantedAt().map(at -> at.plus(Duration.ofHours(3))));
            assertThat(extended.released()).contains(false);
            refused(ProblemType.LOCK_UNAVAILABLE, () -> acquire(lock, "h2", session("q"), "0s"));
            client().release(lock, "h", Duration.ZERO);
            assertThat(acquire(lock, "h3", session("q"), "0s").state()).isEqualTo(Hold.State.held);
        }

        @Test
        void anotherIsRefusedUntilItIsReleasedAndThenHasALargerToken() {
            var a = session("a");
            var b = session("b");
            var first = acquire(lock, "h1", a, "0s");

            refused(ProblemType.LOCK_UNAVAILABLE, () -> acquire(lock, "h2", b, "0s"));
            client().release(lock, "h1");
            client().release(lock, "h1");

            var second = acquire(lock, "h3", b, "0s");
            assertThat(second.fencingToken().orElseThrow()).isGreaterThan(first.fencingToken().orElseThrow());
            assertThat(client().isCurrent(lock, first.fencingToken().orElseThrow())).isFalse();
        }

        @Test
        void aReleasedHoldIsNotTakenAgain() {
            var session = session("p");
            acquire(lock, "h", session, "0s");
            client().release(lock, "h");

            refused(ProblemType.HOLD_RELEASED, () -> acquire(lock, "h", session, "0s"));
        }

        @Test
        void anotherSessionMayNotUseAHoldsName() {
            acquire(lock, "h", session("a"), "0s");
            var b = session("b");

            refused(ProblemType.HOLD_CONFLICT, () -> acquire(lock, "h", b, "0s"));
        }

        @Test
        void oneThatWaitsIsGrantedAtTheRelease() {
            var a = session("a");
            var b = session("b");
            acquire(lock, "h1", a, "0s");
            assertThat(queue(lock, "h2", b).queuePosition()).contains(1);

            var waiting = elsewhere(() -> acquire(lock, "h2", b, "20s"));
            client().release(lock, "h1");

            assertThat(got(waiting).state()).isEqualTo(Hold.State.held);
        }

        @Test
        void oneThatWaitsInVainIsRefused() {
            acquire(lock, "h1", session("a"), "0s");
            var b = session("b");

            var waiting = elsewhere(() -> acquire(lock, "h2", b, "300ms"));
            letPass(Duration.ofMillis(400));

            refused(ProblemType.LOCK_UNAVAILABLE, () -> {
                try {
                    got(waiting);
                } catch (CompletionException e) {
                    throw e.getCause() == null ? e : e.getCause();
                }
            });
        }

        @Test
        void oneThatWaitsNoLongerHasLeftTheQueue() {
            var a = session("a");
            var b = session("b");
            acquire(lock, "h1", a, "0s");
            queue(lock, "h2", b);

            refused(ProblemType.LOCK_UNAVAILABLE, () -> acquire(lock, "h2", b, "0s"));
            client().release(lock, "h1");

            assertThat(acquire(lock, "h3", a, "0s").state()).isEqualTo(Hold.State.held);
        }

        @Test
        void firstComeFirstServed() {
            var a = session("a");
            acquire(lock, "h1", a, "0s");
            assertThat(queue(lock, "h2", a).queuePosition()).contains(1);
            assertThat(queue(lock, "h3", a).queuePosition()).contains(2);

            client().release(lock, "h1");
            assertThat(queue(lock, "h3", a).state()).isEqualTo(Hold.State.waiting);
            assertThat(queue(lock, "h2", a).state()).isEqualTo(Hold.State.held);

            client().release(lock, "h2");
            assertThat(queue(lock, "h3", a).state()).isEqualTo(Hold.State.held);
        }

        @Test
        void aSessionThatEndsReleasesAllThatItHeld() {
            var a = session("a");
            acquire(lock, "h1", a, "0s");

            client().close(a);

            assertThat(acquire(lock, "h2", session("b"), "0s").state()).isEqualTo(Hold.State.held);
        }

        @Test
        void severalAreTakenAllOrNone() {
            var a = session("a");
            var b = session("b");
            acquire(lock, "h1", a, "0s");

            refused(ProblemType.LOCK_UNAVAILABLE, () -> client().acquireAll(named("m"), many(b)));
            assertThat(acquire(named("other"), "h2", a, "0s").state()).isEqualTo(Hold.State.held);
            client().release(lock, "h1");
            client().release(named("other"), "h2");

            var hold = client().acquireAll(named("n"), many(b));
            assertThat(hold.state()).isEqualTo(Hold.State.held);
            assertThat(client().isCurrent(lock, hold.fencingToken().orElseThrow())).isTrue();
            // By this a holder knows that nobody has broken it.
            assertThat(client().keepAlive(b).holds()).contains(new Session.HeldLock(lock, named("n")));
            refused(ProblemType.LOCK_UNAVAILABLE, () -> acquire(lock, "h3", a, "0s"));

            client().releaseAll(named("n"));
            assertThat(acquire(lock, "h4", a, "0s").state()).isEqualTo(Hold.State.held);
        }

        private MultiHoldRequest many(String session) {
            return new MultiHoldRequest(
                    Optional.of(session),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(Stream.of(lock, named("other"))
                            .map(name -> new MultiHoldRequest.Share(
                                    Optional.of(name), Optional.empty(), Optional.empty()))
                            .toList()),
                    Optional.empty(),
                    Optional.of("0s"),
                    Optional.empty());
        }
    }

    @Nested
    class ElectionsOfCandidates {

        private final String election = named("reports");

        @Test
        void nobodyLeadsWhereNobodyStood() {
            var election = client().election(this.election, 0, Duration.ZERO);

            assertThat(election.leader()).isEmpty();
            assertThat(election.term()).isEmpty();
            assertThat(election.position()).isZero();
        }

        @Test
        void theFirstLeadsAndTheSecondSucceedsIt() {
            var a = stand(election, "a", session("a"));
            var b = stand(election, "b", session("b"));
            assertThat(a.state()).isEqualTo(Candidate.State.leader);
            assertThat(b.state()).isEqualTo(Candidate.State.candidate);

            client().withdraw(election, "a");
            client().withdraw(election, "a");

            var now = client().election(election, 0, Duration.ZERO);
            assertThat(now.leader().map(Candidate::value)).contains("http://b");
            assertThat(now.term().orElseThrow()).isGreaterThan(a.term().orElseThrow());
        }

        @Test
        void theSameAgainKeepsTheTerm() {
            var session = session("a");
            var first = stand(election, "a", session);

            assertThat(stand(election, "a", session).term()).isEqualTo(first.term());
        }

        @Test
        void aSessionThatEndsLosesItsLead() {
            var session = session("a");
            stand(election, "a", session);

            client().close(session);

            assertThat(client().election(election, 0, Duration.ZERO).leader()).isEmpty();
        }

        @Test
        void oneThatWaitsHearsOfTheChange() {
            var position = leads("a").position();

            var waiting = elsewhere(() -> client().election(election, position, LONG));
            stand(election, "b", session("b"));
            client().withdraw(election, "a");

            assertThat(got(waiting).leader().map(Candidate::candidate)).contains("b");
        }

        @Test
        void theLeadIsHandedOver() {
            var before = leads("a");
            stand(election, "b", session("b"));

            client().transferLead(election, "b");

            var after = client().election(election, before.position(), Duration.ZERO);
            assertThat(after.leader().map(Candidate::candidate)).contains("b");
            refused(ProblemType.NO_SUCH_CANDIDATE, () -> client().transferLead(election, "nobody"));
        }

        @Test
        void aFirstLeaderFollowsNoDeadOne() {
            var led = leads("a");

            assertThat(client().vacancy(election)).isEqualTo(new Vacancy(led.position(), Optional.empty()));
        }

        private Election leads(String candidate) {
            stand(election, candidate, session(candidate));
            return client().election(election, 0, Duration.ZERO);
        }
    }

    @Nested
    class RunsOfJobs {

        private final String job = named("report");

        private Run claim(String session) {
            return client()
                    .claim(job, FIRING, new ClaimRequest(Optional.of(session), Optional.of("r"), Optional.of(2)));
        }

        private Run finish(long token, String outcome) {
            var request = new OutcomeRequest(Optional.of(token), Optional.of(outcome), Optional.empty());
            return client().finish(job, FIRING, request);
        }

        @Test
        void oneSessionHasTheRunAndMayAskAgain() {
            var a = session("a");
            var b = session("b");
            var run = claim(a);

            assertThat(run.firing()).isEqualTo(FIRING);
            assertThat(claim(a).fencingToken()).isEqualTo(run.fencingToken());
            refused(ProblemType.ALREADY_CLAIMED, () -> claim(b));
        }

        @Test
        void aRunThatMustNotOverlapWaitsForTheEndOfTheRunBefore() {
            var run = claim(session("a"));
            var next = new ClaimRequest(
                    Optional.of(session("b")), Optional.empty(), Optional.empty(), Optional.of(false));

            refused(ProblemType.ALREADY_CLAIMED, () -> client().claim(job, FIRING.plusSeconds(1), next));

            finish(run.fencingToken(), "skipped");
            assertThat(client().claim(job, FIRING.plusSeconds(1), next).state()).isEqualTo(Run.State.claimed);
        }

        @Test
        void aFailedRunIsRequestedAgainAndKeepsItsHistory() {
            assertThat(client().job(job)).isEmpty();
            var failed = finish(claim(session("a")).fencingToken(), "failed");

            var request = client().requestRun(job, StartRunRequest.of(FIRING));

            var due = client().dueRuns(job, Optional.of("last"), 0, Duration.ofSeconds(30)).runs();
            assertThat(due).map(DueRun::request).containsExactly(Optional.of(request.position()));
            assertThat(client().job(job).map(Job::waiting)).contains(1);
            var claim = new ClaimRequest(Optional.of(session("b")), Optional.empty(), Optional.empty());
            var again = client().claim(job, FIRING, claim.forRequest(request.position()));
            assertThat(client().firings(job, Optional.of(FIRING.plusSeconds(1)), 5).firings())
                    .containsExactly(new Firing(
                            FIRING, Firing.State.claimed, Optional.of(again), List.of(failed), Optional.empty(),
                            Optional.empty(), Optional.of(request), false));
        }

        @Test
        void aSessionHearsOfItsJobsInOneRequestAndReportsHungCalls() {
            var a = session("a");
            var abandoned = finish(claim(a).fencingToken(), "abandoned");
            var call = new HungCallsRequest.Call(
                    Optional.of(job), Optional.of(7L), Optional.of("a call"), Optional.of(1L), Optional.empty());
            client().reportHung(a, new HungCallsRequest(Optional.of(List.of(call))));

            var news = client().jobNews(a, watch(0), Duration.ofSeconds(30)).jobs().get(0);

            assertThat(news.runs()).map(DueRun::run).containsExactly(Optional.of(abandoned));
            assertThat(client().jobNews(a, watch(news.position()), Duration.ZERO).jobs()).isEmpty();
        }

        private WatchJobsRequest watch(long position) {
            return new WatchJobsRequest(Optional.of(List.of(new WatchJobsRequest.Watch(
                    Optional.of(job), Optional.empty(), Optional.of("recent"), Optional.of(position)))));
        }

        @Test
        void aRunIsShownOnceItIsClaimed() {
            assertThat(client().run(job, FIRING)).isEmpty();

            var run = claim(session("a"));
            assertThat(client().run(job, FIRING)).contains(run);
            assertThat(client().run(job, FIRING.plusSeconds(1))).isEmpty();

            finish(run.fencingToken(), "succeeded");
            assertThat(client().run(job, FIRING).map(Run::state)).contains(Run.State.succeeded);
        }

        @Test
        void aRunThatIsGivenBackIsRepeatable() {
            var run = claim(session("a"));
            assertThat(client().dueRuns(job, Optional.empty(), 0, Duration.ZERO).runs()).isEmpty();

            var abandoned = finish(run.fencingToken(), "abandoned");

            assertThat(client().dueRuns(job, Optional.empty(), 0, Duration.ofSeconds(30)).runs())
                    .map(DueRun::run)
                    .containsExactly(Optional.of(abandoned));
            assertThat(claim(session("b")).attempt()).isEqualTo(2);
        }

        @Test
        void aFinishedRunIsOver() {
            var run = claim(session("a"));

            assertThat(finish(run.fencingToken(), "succeeded").state()).isEqualTo(Run.State.succeeded);
            assertThat(finish(run.fencingToken(), "succeeded").state()).isEqualTo(Run.State.succeeded);
            var b = session("b");
            refused(ProblemType.ALREADY_CLAIMED, () -> claim(b));
        }

        @Test
        void aRunWhoseSessionEndedIsClaimedAgainAndItsFirstTokenIsStale() {
            var a = session("a");
            var first = claim(a);

            client().close(a);

            var second = claim(session("b"));
            assertThat(second.attempt()).isEqualTo(2);
            assertThat(second.fencingToken()).isGreaterThan(first.fencingToken());
            refused(ProblemType.STALE_FENCING_TOKEN, () -> finish(first.fencingToken(), "succeeded"));
        }
    }
}
