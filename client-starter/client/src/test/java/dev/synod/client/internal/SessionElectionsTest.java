package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Candidate;
import dev.synod.api.Election;
import dev.synod.api.ProblemType;
import dev.synod.api.Session;
import dev.synod.client.Elections;
import dev.synod.client.Lease;
import dev.synod.client.SessionSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Does every lead begin by Synod's word alone, and end exactly once? */
class SessionElectionsTest {

    private final HandTimers timers = new HandTimers();
    private final ScriptedClient client = new ScriptedClient();
    private final SessionKeeper keeper = new SessionKeeper(
            client, timers, timers, SessionSettings.of("p", Duration.ofSeconds(10)));
    private final SessionElections elections =
            new SessionElections(client, keeper, timers, timers, "me");
    private final List<String> told = new ArrayList<>();
    private Elections.Candidacy candidacy = elections.stand("reports");

    @BeforeEach
    void stand() {
        keeper.start();
        candidacy.onGranted(lead -> {
            told.add("granted " + lead.fencingToken());
            lead.onLost(() -> told.add("lost " + lead.fencingToken()));
        });
        timers.run();
    }

    private Election ledBy(Candidate leader, long term) {
        var mine = client.candidate.orElseThrow();
        return new Election("reports", Optional.of(term), Optional.of(leader), List.of(mine, leader), term);
    }

    private Election mine(long term) {
        return ledBy(client.candidate.orElseThrow(), term);
    }

    private Candidate other() {
        return new Candidate(
                "reports", "o", "o@1", "other", 0, Candidate.State.leader, Optional.of(9L), Optional.empty());
    }

    private void hear() {
        timers.advance(Duration.ofSeconds(1));
    }

    /** Otherwise the candidate could be elected without knowing it, and no process would lead. */
    @Test
    void anErrorInOneRequestDoesNotEndTheCandidacy() {
        client.elections.add(() -> {
            throw new StackOverflowError();
        });
        client.elections.add(() -> mine(5));
        hear();

        assertThat(told).containsExactly("granted 5");
    }

    /** It could be elected for a moment, and others would see a leader that does no work. */
    @Test
    void aCandidateThatWithdrawsAfterAFailedRequestDoesNotStandAgain() {
        client.asked.clear();

        candidacy.withdraw();
        hear();

        assertThat(client.asked).contains("withdraw reports").noneMatch(request -> request.startsWith("stand"));
    }

    @Test
    void whoMerelyStandsDoesNotLead() {
        client.elections.add(() -> ledBy(other(), 9));
        hear();

        assertThat(candidacy.leadership()).isEmpty();
        assertThat(candidacy.leader()).contains("other");
        assertThat(told).isEmpty();
        assertThat(elections.stand("reports")).isSameAs(candidacy);
    }

    @Test
    void theLeadBeginsAndEndsByTheAnswersOfSynodOnceEach() {
        client.elections.add(() -> mine(5));
        client.elections.add(() -> mine(5));
        hear();
        assertThat(candidacy.leadership().map(Lease::fencingToken)).contains(5L);
        assertThat(candidacy.leader()).contains("me");

        client.elections.add(() -> ledBy(other(), 9));
        client.elections.add(() -> ledBy(other(), 9));
        hear();

        assertThat(candidacy.leadership()).isEmpty();
        assertThat(told).containsExactly("granted 5", "lost 5");
    }

    /** For example, the process has no right to read the election. */
    @Test
    void aLeadEndsAlsoIfOnlyTheRequestToStandIsAnswered() {
        client.elections.add(() -> mine(5));
        hear();
        assertThat(told).containsExactly("granted 5");

        client.lastElection = Optional.of(ledBy(other(), 9));
        hear();

        assertThat(told).containsExactly("granted 5", "lost 5");
        assertThat(candidacy.leader()).isEmpty();
    }

    /** It would never learn that another process leads. */
    @Test
    void aProcessDoesNotLeadWhileItHasNoRightToStand() {
        client.elections.add(() -> mine(5));
        hear();
        client.beforeStanding = () -> {
            throw ScriptedClient.refused(ProblemType.FORBIDDEN);
        };
        hear();
        assertThat(told).containsExactly("granted 5", "lost 5");

        client.beforeStanding = () -> {};
        hear();

        assertThat(told).containsExactly("granted 5", "lost 5", "granted 5");
    }

    @Test
    void aNewTermOfTheSameLeaderIsAnotherLead() {
        client.elections.add(() -> mine(5));
        client.elections.add(() -> mine(12));
        hear();

        assertThat(told).containsExactly("granted 5", "lost 5", "granted 12");
    }

    @Test
    void anElectionThatNamesTheCandidateOfAnEarlierSessionGrantsNothing() {
        var before = client.candidate.orElseThrow();
        client.isSilent = true;
        timers.advance(Duration.ofSeconds(11));
        client.isSilent = false;
        hear();
        hear();
        assertThat(client.candidate.orElseThrow().session()).isEqualTo("s2");

        client.elections.add(() -> ledBy(before, 5));
        hear();

        assertThat(candidacy.leadership()).isEmpty();
        assertThat(told).isEmpty();
    }

    @Test
    void theLeadIsLostWithTheSessionAndTheNextSessionStandsAgain() {
        client.elections.add(() -> mine(5));
        hear();
        client.isSilent = true;
        timers.advance(Duration.ofSeconds(12));
        assertThat(told).containsExactly("granted 5", "lost 5");
        assertThat(candidacy.leadership()).isEmpty();
        assertThat(candidacy.leader()).as("heard before the end").isEmpty();

        client.isSilent = false;
        client.elections.add(() -> mine(20));
        timers.advance(Duration.ofSeconds(4));

        assertThat(told).containsExactly("granted 5", "lost 5", "granted 20");
        assertThat(client.candidate.orElseThrow().session()).isEqualTo("s2");
    }

    @Test
    void whoWithdrawsGivesTheLeadBackAndStandsNoMoreUntilItStandsAgain() {
        client.elections.add(() -> mine(5));
        hear();

        candidacy.withdraw();
        client.elections.add(() -> mine(5));
        hear();
        assertThat(candidacy.leadership()).isEmpty();
        assertThat(told).containsExactly("granted 5");
        assertThat(candidacy.leader()).isEmpty();
        assertThat(client.asked).contains("withdraw reports");

        client.elections.clear();
        client.elections.add(() -> mine(30));
        candidacy.standAgain();
        hear();

        assertThat(told).containsExactly("granted 5", "granted 30");
    }

    @Test
    void anElectionIsDecidedOnceSynodHasSaidInThisSessionWhoLeads() {
        candidacy.onDecided(() -> told.add("decided, leads: " + candidacy.leadership().isPresent()));
        assertThat(candidacy.isDecided()).isFalse();

        client.elections.add(() -> new Election("reports", Optional.empty(), Optional.empty(), List.of(
                client.candidate.orElseThrow()), 0));
        client.elections.add(() -> mine(5));
        hear();

        assertThat(candidacy.isDecided()).isTrue();
        assertThat(told).containsExactlyInAnyOrder("granted 5", "decided, leads: true");

        candidacy.onDecided(() -> told.add("now"));
        assertThat(told).last().isEqualTo("now");

        client.isSilent = true;
        timers.advance(Duration.ofSeconds(11));
        assertThat(candidacy.isDecided()).as("with the next session it is open again").isFalse();
    }

    /** A paused node enters the candidate after its withdrawal. If it became leader, nobody would do the work. */
    @Test
    void aCandidateThatComesBackAfterItsWithdrawalIsWithdrawnAfterTheNextKeepAlive() {
        var candidacies = List.of(new Session.Candidacy("reports", client.candidate.orElseThrow().candidate()));
        var session = new Session("s1", "p", "10s", Map.of(), 1, ScriptedClient.WHENEVER, List.of(), candidacies);
        client.keepAlives.add(() -> session);
        timers.advance(Duration.ofSeconds(4));
        assertThat(client.asked).as("while it stands").doesNotContain("withdraw reports");
        candidacy.withdraw();
        hear();
        client.asked.clear();

        client.keepAlives.add(() -> session);
        timers.advance(Duration.ofSeconds(4));

        assertThat(client.asked).containsExactly("withdraw reports");
    }

    @Test
    void whoWithdrawsWaitsForNoDecision() {
        candidacy.onDecided(() -> told.add("decided"));

        candidacy.withdraw();
        timers.run();

        assertThat(candidacy.isDecided()).isTrue();
        assertThat(told).containsExactly("decided");
    }

    /** For example while the process's token is being replaced. */
    @Test
    void aWithdrawalThatIsRefusedForAnotherReasonIsTriedAgainUntilSynodSaysThatItIsOver() {
        client.elections.add(() -> mine(5));
        hear();
        for (var type : List.of(ProblemType.UNAUTHENTICATED, ProblemType.FORBIDDEN, ProblemType.NO_SUCH_CANDIDATE)) {
            client.withdrawals.add(() -> {
                throw ScriptedClient.refused(type);
            });
        }

        candidacy.withdraw();
        timers.advance(Duration.ofMinutes(1));
        assertThat(client.withdrawals).isEmpty();

        client.asked.clear();
        timers.advance(Duration.ofMinutes(5));
        assertThat(client.asked).isEmpty();
    }

    @Test
    void whoListensLateIsToldOfTheLeadThatIs() {
        client.elections.add(() -> mine(5));
        hear();

        candidacy.onGranted(lead -> told.add("late " + lead.fencingToken()));
        timers.run();

        assertThat(told).containsExactly("granted 5", "late 5");
    }
}
