package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.JobName;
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

/** No request frees the memory of deleted names, so they must never fill the state. */
class FormerNamesTest {

    private static final long LIMIT = 16L << 20;

    /** With the longest names, so many need more than the limit. */
    private static final int MANY = 40_000;

    private final CoordinationState state = new CoordinationState();
    private Rules rules = Rules.FEW_FORMER_NAMES;
    private long slot;
    private final SessionId session = open();

    private Outcome say(Command command) {
        return state.apply(new Position(++slot), Instant.EPOCH, command, rules).outcome();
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
        var job = new JobName(name(number));
        var firing = Instant.ofEpochSecond(number);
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

        assertThat(state.memory().used() - state.topics().bytes()).isLessThan(LIMIT / 7);
        assertThat(runAndDelete(0)).isEqualTo(new Outcome.AlreadyClaimed(Optional.empty()));
        assertThat(CoordinationState.read(ByteBuffer.wrap(state.write())).memory()).isEqualTo(state.memory());
    }

    @Test
    void deletedTopicsLeaveRoomAndStillContinueTheirSequences() {
        for (int i = 0; i < MANY; i++) {
            assertThat(publishAndDelete(i)).as("topic %d", i).isInstanceOf(Outcome.Published.class);
        }

        assertThat(state.memory().used()).isLessThan(LIMIT / 7);
        assertThat(publishAndDelete(0)).isInstanceOfSatisfying(Outcome.Published.class, again ->
                assertThat(again.events().getFirst().sequence()).isGreaterThan(1));
    }

    @Test
    void aStateThatEarlierRulesLetThemFillGetsRoomAgain() {
        rules = Rules.ROOM_FOR_ITSELF;
        for (int i = 0; i < MANY; i++) {
            publishAndDelete(i);
        }
        assertThat(publishAndDelete(MANY)).isInstanceOf(Outcome.QuotaReached.class);

        rules = Rules.FEW_FORMER_NAMES;

        assertThat(publishAndDelete(MANY)).isInstanceOf(Outcome.Published.class);
    }
}
