package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No request frees what is kept of things that are gone, so it must never keep events out. */
@Tag("long")
class RemnantsTest {

    private static final long LIMIT = 16L << 20;

    /** With the longest names, so many need more than the limit. */
    private static final int MANY = 40_000;

    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");

    private final CoordinationState state = new CoordinationState();
    private long slot;
    private final SessionId session = open();

    private Outcome say(Command command) {
        return state.apply(new Position(++slot), NOW, command).outcome();
    }

    private SessionId open() {
        say(new Command.SetMemoryLimit(LIMIT));
        say(new Command.OpenSession(new ProcessName("p"), Play.TTL, Map.of(), Optional.empty()));
        return new SessionId(new ProcessName("p"), new Position(slot));
    }

    private static String name(int number) {
        return "%0200d".formatted(number);
    }

    private Outcome runAndDelete(int number) {
        return runAndDelete(number, Instant.ofEpochSecond(number));
    }

    private Outcome runAndDelete(int number, Instant firing) {
        var job = new JobName(name(number));
        var claimed = say(new Command.ClaimRun(job, firing, session, "p", 3));
        say(new Command.FinishRun(job, firing, new FencingToken(slot), RunView.Verdict.SUCCEEDED, Optional.empty()));
        say(new Command.DeleteJob(job));
        return claimed;
    }

    private Outcome publishAndDelete(int number) {
        var topic = new TopicName(name(number));
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        var published = say(new Command.Publish(session, topic, List.of(draft), Optional.empty()));
        say(new Command.DeleteTopic(topic));
        return published;
    }

    @Test
    void deletedJobsLeaveRoomAndStillRunNoFiringTwice() {
        for (int i = 0; i < MANY; i++) {
            assertThat(runAndDelete(i)).as("job %d", i).isInstanceOf(Outcome.RunFound.class);
        }

        assertThat(publishAndDelete(0)).isInstanceOf(Outcome.Published.class);
        assertThat(runAndDelete(0)).isEqualTo(new Outcome.AlreadyClaimed(Optional.empty()));
        assertThat(CoordinationState.read(ByteBuffer.wrap(state.write())).memory()).isEqualTo(state.memory());
    }

    @Test
    void deletedTopicsLeaveRoomAndStillContinueTheirSequences() {
        for (int i = 0; i < MANY; i++) {
            assertThat(publishAndDelete(i)).as("topic %d", i).isInstanceOf(Outcome.Published.class);
        }

        assertThat(publishAndDelete(0)).isInstanceOfSatisfying(Outcome.Published.class, again ->
                assertThat(again.events().getFirst().sequence()).isGreaterThan(1));
    }

    @Test
    void noJobIsForgottenWhoseFiringWouldBarNewJobs() {
        for (int i = 0; i < MANY / 2; i++) {
            runAndDelete(i, Instant.parse("9999-01-01T00:00:00Z"));
        }

        assertThat(runAndDelete(MANY, NOW)).isInstanceOf(Outcome.RunFound.class);
    }

    @Test
    void releasedLocksLeaveRoomAndTheNewestKeepTheirContexts() {
        publishAndDelete(0);
        for (int i = 0; i < MANY; i++) {
            holdAndRelease(i);
        }

        assertThat(publishAndDelete(1)).isInstanceOf(Outcome.Published.class);
        assertThat(holdAndRelease(MANY - 10_000).context().isEmpty()).isFalse();
        state.check();
    }

    private HoldView holdAndRelease(int number) {
        var lock = new LockName(name(number));
        var hold = new HoldName("h" + slot);
        say(new Command.Acquire(
                lock,
                hold,
                new Command.Owner.InSession(session),
                new LockMode.Exclusive(),
                Duration.ZERO,
                new Command.Waiting.No(),
                new AttemptId(slot)));
        var held = state.lock(lock).holders().getFirst();
        say(new Command.Release(lock, hold, Optional.empty()));
        return held;
    }

    @Test
    void electionsWithoutCandidatesLeaveRoom() {
        publishAndDelete(0);
        for (int i = 0; i < MANY; i++) {
            var election = new ElectionName(name(i));
            var candidate = new CandidateName("c");
            var owner = new Command.Owner.InSession(session);
            assertThat(say(new Command.EnterElection(election, candidate, owner, "", 0)))
                    .isInstanceOf(Outcome.Entered.class);
            say(new Command.Withdraw(election, candidate));
        }

        assertThat(publishAndDelete(1)).isInstanceOf(Outcome.Published.class);
        state.check();
    }
}
