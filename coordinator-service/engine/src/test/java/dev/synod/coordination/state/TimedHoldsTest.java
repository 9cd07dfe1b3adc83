package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Holds with an end time. Each decree is dated one second after the one before. */
class TimedHoldsTest {

    private static final LockName JOB = new LockName("job");
    private static final Outcome DONE = new Outcome.Done();

    private final Play play = new Play();
    private final SessionId mine = play.open("mine");
    private final SessionId other = play.open("other");

    private static Command acquire(String hold, SessionId session, int seconds) {
        return new Command.AcquireTimed(JOB, new HoldName(hold), session, Duration.ofSeconds(seconds));
    }

    private static Command shorten(String hold, int seconds) {
        return new Command.ShortenHold(JOB, new HoldName(hold), Optional.empty(), Duration.ofSeconds(seconds));
    }

    private static Command by(String caller, Command command) {
        return new Command.ByCaller(caller, Optional.empty(), Optional.empty(), command);
    }

    private Instant end() {
        return play.lock("job").holders().getFirst().end().map(HoldView.End::at).orElseThrow();
    }

    /** Lets decrees about something else pass, so that the next one is dated at this time. */
    private void nextAt(Instant time) {
        while (play.now().plusSeconds(1).isBefore(time)) {
            play.release("another", "lock");
        }
    }

    @AfterEach
    void theStateIsReadAsItWasWritten() {
        var copy = CoordinationState.read(ByteBuffer.wrap(play.coordination.write()));

        assertThat(new Likeness().differences(play.coordination, copy)).isEmpty();
    }

    @Test
    void aHoldOutlastsItsSessionAndIsTakenOverAtItsEndTime() {
        play.say(acquire("a", mine, 10));
        var first = play.token("job", "a");
        assertThat(end()).isEqualTo(play.now().plusSeconds(10));
        play.expire(mine);

        nextAt(end().minusSeconds(1));
        assertThat(play.say(acquire("b", other, 10))).isInstanceOf(Outcome.LockUnavailable.class);
        assertThat(play.say(acquire("c", other, 10))).isInstanceOf(Outcome.Held.class);
        assertThat(play.token("job", "c")).isGreaterThan(first);
    }

    @Test
    void itAndAHoldOfASessionExcludeEachOther() {
        play.ask(Ask.of("job", "old").in(other));
        assertThat(play.say(acquire("a", mine, 5))).isInstanceOf(Outcome.LockUnavailable.class);
        play.release("job", "old");

        play.say(acquire("b", mine, 5));
        assertThat(play.ask(Ask.of("job", "early").in(other))).isInstanceOf(Outcome.LockUnavailable.class);
        nextAt(end());
        assertThat(play.ask(Ask.of("job", "late").in(other))).isInstanceOf(Outcome.Held.class);
    }

    @Test
    void whoTakesOverDoesNotOvertakeAWaiter() {
        play.say(acquire("a", mine, 5));
        play.ask(Ask.of("job", "waiter").in(other).queued());
        nextAt(end());

        assertThat(play.say(acquire("b", mine, 5))).isInstanceOf(Outcome.LockUnavailable.class);
        assertThat(play.holders("job")).containsExactly("waiter");
    }

    @Test
    void thePresidentsDecreeEndsItNoEarlierThanItsEndTimeAndNothingIsLeft() {
        play.say(acquire("a", mine, 2));
        assertThat(play.coordination.write()[0]).isEqualTo((byte) 5);

        play.say(new Command.ExpireHolds());
        assertThat(play.holders("job")).containsExactly("a");
        assertThat(play.coordination.hasHoldsToExpire(play.now())).isFalse();
        assertThat(play.coordination.hasHoldsToExpire(end())).isTrue();
        play.say(new Command.ExpireHolds());

        assertThat(play.coordination.locks("", "", 10, name -> true)).isEmpty();
        assertThat(play.coordination.write()[0]).isLessThan((byte) 5);
    }

    @Test
    void aRepeatedRequestExtendsItAlsoWithoutItsSessionAndNeverShortensIt() {
        play.say(acquire("a", mine, 10));
        var granted = play.now();
        play.close(mine);

        var extended = play.say(acquire("a", mine, 60));

        assertThat(play.say(acquire("a", mine, 10))).isEqualTo(extended).isInstanceOf(Outcome.Held.class);
        assertThat(end()).isEqualTo(granted.plusSeconds(60));
    }

    @Test
    void aReleaseShortensItForGood() {
        play.say(acquire("a", mine, 60));
        var granted = play.now();

        assertThat(play.say(shorten("a", 20))).isEqualTo(DONE);
        assertThat(play.say(acquire("a", mine, 60))).isEqualTo(new Outcome.HoldReleased());
        assertThat(play.say(shorten("a", 30))).isEqualTo(DONE);

        assertThat(end()).isEqualTo(granted.plusSeconds(20));
    }

    @Test
    void aReleaseForATimeThatIsOverFreesTheLock() {
        play.say(acquire("a", mine, 60));

        play.say(shorten("a", 1));

        assertThat(play.holders("job")).isEmpty();
    }

    @Test
    void aHolderThatWasTakenOverChangesNothing() {
        play.say(acquire("a", mine, 1));
        play.say(acquire("b", other, 60));
        var before = play.lock("job");

        assertThat(play.say(shorten("a", 0))).isEqualTo(DONE);
        assertThat(play.release("job", "a")).isEqualTo(DONE);
        assertThat(play.say(acquire("a", mine, 600))).isEqualTo(new Outcome.HoldReleased());
        assertThat(play.lock("job")).isEqualTo(before);
    }

    @Test
    void aLateCopyOfARefusedOrReleasedOrBrokenRequestGetsNothing() {
        play.say(acquire("released", mine, 60));
        play.say(acquire("refused", mine, 60));
        play.release("job", "released");
        play.say(acquire("broken", mine, 60));
        play.breakLock("job");

        for (String hold : List.of("released", "refused", "broken")) {
            assertThat(play.say(acquire(hold, mine, 60))).isEqualTo(new Outcome.HoldReleased());
        }
        play.close(mine);
        assertThat(play.say(acquire("new", mine, 60))).isInstanceOf(Outcome.SessionEnded.class);
        assertThat(play.holders("job")).isEmpty();
    }

    @Test
    void requestsOfTheOtherKindConflictWithIt() {
        play.ask(Ask.of("job", "plain").in(mine));
        assertThat(play.say(acquire("plain", mine, 60))).isInstanceOf(Outcome.Conflict.class);
        assertThat(play.say(shorten("plain", 60))).isInstanceOf(Outcome.Conflict.class);
        play.release("job", "plain");

        play.say(acquire("a", mine, 60));
        assertThat(play.ask(Ask.of("job", "a").in(mine))).isInstanceOf(Outcome.Conflict.class);
        assertThat(play.say(acquire("a", other, 60))).isInstanceOf(Outcome.Conflict.class);
    }

    @Test
    void itBelongsToItsCallerAlsoAfterItsSession() {
        var open = new Command.OpenSession(mine.process(), Play.TTL, Map.of(), Optional.empty());
        var annas = ((Outcome.SessionOpened) play.say(by("anna", open))).session().id();
        play.say(by("anna", acquire("a", annas, 60)));
        play.expire(annas);
        var release = new Command.Release(JOB, new HoldName("a"), Optional.empty());

        for (Command command : List.of(acquire("a", annas, 600), shorten("a", 0), release)) {
            assertThat(play.say(by("ben", command))).isEqualTo(new Outcome.NotOwner(annas, Optional.of("anna")));
        }
        assertThat(play.say(by("anna", release))).isEqualTo(DONE);
        assertThat(play.holders("job")).isEmpty();
    }

    @Test
    void theNextHolderLearnsWhatTheReleaseKnewAlsoAfterItsSession() {
        play.say(acquire("a", mine, 60));
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        play.say(new Command.Publish(mine, new TopicName("orders"), List.of(draft), Optional.empty()));
        CausalContext known = play.context();
        play.close(mine);
        play.say(new Command.WithContext(known, shorten("a", 10)));
        nextAt(end());

        play.say(acquire("b", other, 60));

        assertThat(known.isEmpty()).isFalse();
        assertThat(play.context().vector().dominates(known.vector())).isTrue();
    }

    @Test
    void itOutlastsARestoreAndItsHolderCanStillReleaseIt() {
        play.say(acquire("a", mine, 3_600));
        play.beginCluster(50);

        assertThat(play.coordination.tokensOfHolders(JOB)).isEmpty();
        play.expire(other);
        play.say(shorten("a", 600));
        assertThat(play.lock("job").holders().getFirst().end().orElseThrow().isReleased()).isTrue();
        play.release("job", "a");
        assertThat(play.holders("job")).isEmpty();
    }

    @Test
    void aFullStateRefusesANewHoldButNotItsRelease() {
        play.say(acquire("a", mine, 60));
        play.say(new Command.SetMemoryLimit(1));

        assertThat(play.say(shorten("a", 0))).isEqualTo(DONE);
        assertThat(play.say(acquire("b", mine, 60))).isInstanceOf(Outcome.QuotaReached.class);
    }
}
