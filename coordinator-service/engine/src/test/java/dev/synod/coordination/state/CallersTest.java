package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What lives in a session belongs to the caller that opened it. The decree itself decides that. */
class CallersTest {

    private static final Command RELEASE =
            new Command.Release(new LockName("ledger"), new HoldName("h"), Optional.empty());

    private final Play play = new Play();
    private final SessionId annas = open("anna");

    private static Command by(String caller, Command command) {
        return new Command.ByCaller(caller, Optional.empty(), Optional.empty(), command);
    }

    private static Command permitted(SessionId session) {
        return new Command.ByCaller("ben", Optional.of("it hangs"), Optional.of(session), RELEASE);
    }

    private SessionId open(String caller) {
        play.say(by(caller, new Command.OpenSession(new ProcessName("p"), Play.TTL, Map.of(), Optional.empty())));
        return play.session("p");
    }

    @Test
    void onlyItsCallerReleasesAHold() {
        play.ask(Ask.of("ledger", "h").in(annas));

        assertThat(play.say(by("ben", RELEASE))).isEqualTo(new Outcome.NotOwner(annas, Optional.of("anna")));
        assertThat(play.holders("ledger")).containsExactly("h");
        assertThat(play.say(by("anna", RELEASE))).isEqualTo(new Outcome.Done());
        assertThat(play.holders("ledger")).isEmpty();
    }

    /** Release 0.1.0 drops the reason, and all nodes at its level must have the same events. */
    @ParameterizedTest
    @CsvSource({"LEVEL_11,false", "LEVEL_12,true"})
    void theReasonOfASessionsOwnCallerIsInTheEvents(Rules rules, boolean isTold) {
        play.ask(Ask.of("ledger", "h").in(annas));
        var closing = new Command.CloseSession(annas);
        var asked = new Command.ByCaller("anna", Optional.of("it hangs"), Optional.empty(), closing);

        play.coordination.apply(new Position(play.position().number() + 1), Instant.EPOCH, asked, rules);

        for (var topic : List.of(ClusterEvents.LOCKS, ClusterEvents.SESSIONS)) {
            var content = play.coordination.topics().events(topic, 0, 100).getLast().content();
            assertThat(content instanceof EventContent.Forced forced && forced.reason().equals(asked.reason()))
                    .isEqualTo(isTold);
        }
    }

    @Test
    void aRightToOneSessionDoesNotReleaseWhatTheNextOneTookMeanwhile() {
        var claras = open("clara");
        play.ask(Ask.of("ledger", "h").in(annas));
        play.release("ledger", "h");
        play.ask(Ask.of("ledger", "h").in(claras));

        assertThat(play.say(permitted(annas))).isEqualTo(new Outcome.NotOwner(claras, Optional.of("clara")));
        assertThat(play.say(permitted(claras))).isEqualTo(new Outcome.Done());
        assertThat(play.coordination.topics().events(ClusterEvents.LOCKS, 0, 100).getLast().content())
                .isInstanceOfSatisfying(
                        EventContent.Forced.class, forced -> assertThat(forced.by()).isEqualTo("ben"));
    }

    @Test
    void aHoldWithATtlBelongsToWhoMadeItAlsoAfterARestart() {
        play.say(by("anna", Ask.of("ledger", "h").command()));
        var own = play.session("anonymous");

        var restarted = CoordinationState.read(ByteBuffer.wrap(play.coordination.write()));
        var next = new Position(play.position().number() + 1);

        assertThat(restarted.caller(own)).contains("anna");
        assertThat(restarted.apply(next, Instant.EPOCH, by("ben", RELEASE)).outcome())
                .isEqualTo(new Outcome.NotOwner(own, Optional.of("anna")));
        assertThat(play.say(by("ben", Ask.of("ledger", "h").command()))).isInstanceOf(Outcome.Conflict.class);
        assertThat(play.say(by("anna", Ask.of("ledger", "h").command()))).isInstanceOf(Outcome.Held.class);
    }

    @Test
    void aRefusedCommandTeachesTheSessionNothing() {
        var bens = open("ben");
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        play.say(new Command.Publish(bens, new TopicName("orders"), List.of(draft), Optional.empty()));
        play.ask(Ask.of("ledger", "h").in(annas));
        var known = CausalContext.parse("lamport=1;" + bens + "=1");

        play.say(new Command.WithContext(known, by("ben", RELEASE)));

        assertThat(play.coordination.clock(annas)).contains(CausalContext.EMPTY);
    }

    @Test
    void onlyItsCallerUsesASession() {
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        var commands = List.of(
                Ask.of("ledger", "h").in(annas).command(),
                new Command.EnterElection(
                        new ElectionName("e"), new CandidateName("c"), new Command.Owner.InSession(annas), "", 0),
                new Command.ClaimRun(new JobName("j"), Instant.EPOCH, annas, "r", 1),
                new Command.Publish(annas, new TopicName("orders"), List.of(draft), Optional.empty()));
        for (var command : commands) {
            assertThat(play.say(by("ben", command))).isEqualTo(new Outcome.NotOwner(annas, Optional.of("anna")));
            play.say(by("anna", command));
            // The answer to a repeated request has the fencing token.
            assertThat(play.say(by("ben", command))).isEqualTo(new Outcome.NotOwner(annas, Optional.of("anna")));
        }
        assertThat(play.holders("ledger")).containsExactly("h");
    }

    @Test
    void aSessionWithoutAKnownCallerIsUsedByWhoHasTheRightToItsProcess() {
        var sidecars = play.open("sidecar");

        assertThat(play.say(by("ben", Ask.of("ledger", "h").in(sidecars).command()))).isInstanceOf(Outcome.Held.class);
    }
}
