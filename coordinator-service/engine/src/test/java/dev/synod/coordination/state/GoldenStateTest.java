package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.Rules;
import dev.synod.coordination.RunView;
import dev.synod.coordination.event.EventLimits;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Written states with everything that a state of level 11 can have, in {@code golden/}. Release 0.1.0 writes and reads
 * these bytes, so the files never change.
 */
class GoldenStateTest {

    private static final Path FILE = Path.of("src/test/resources/golden/state-v1.bin");
    private static final SessionId P = SessionId.parse("p@1");
    private static final SessionId Q = SessionId.parse("q@2");
    private static final TopicName ORDERS = new TopicName("orders");
    private static final JobName BILL = new JobName("bill");
    private static final Duration DELAY = Duration.ofSeconds(5);

    private static EventDraft draft(String type, String... causes) {
        return new EventDraft(
                type,
                Optional.of("order-7"),
                EventContent.Json.of("{\"ä\":1}"),
                List.of(causes).stream().map(EventId::parse).toList());
    }

    private static Instant hour(int hour) {
        return Instant.EPOCH.plusSeconds(3600L * hour);
    }

    /** How the state came about. */
    private static CoordinationState story() {
        var play = new Play(Small.quotas(100, 2, 1_000, 100, 100, 1_000, 100, 100)
                .with(new Quotas.OfRuns(10, 2))
                .with(new EventLimits(8, 1 << 20, 1 << 20, 20, 10, 16, 3, 10)), Rules.LEVEL_11);
        play.say(new Command.OpenSession(
                new ProcessName("p"), Duration.ofMillis(10_500), Map.of("zone", "ä"), Optional.of("key")));
        var open = new Command.OpenSession(new ProcessName("q"), Play.TTL, Map.of(), Optional.empty());
        play.say(new Command.ByCaller("anna", Optional.empty(), Optional.empty(), open));
        events(play);
        locks(play);
        elections(play);
        runs(play);
        CoordinationState state = play.coordination;
        long at = play.position().number();
        state.presidencyOpened(new Position(at + 1), new EventContent.OfPresident(2, 7));
        state.membersChanged(
                new Position(at + 2),
                Map.of(1, EventContent.Votes.YES, 2, EventContent.Votes.YES),
                List.of(
                        new EventContent.OfMember(2, "host-2:7172", EventContent.Votes.YES),
                        new EventContent.OfMember(3, "host-3:7172", EventContent.Votes.NOT_YET)));
        return state;
    }

    private static void events(Play play) {
        play.say(new Command.Publish(P, ORDERS, List.of(draft("placed"), draft("paid")), Optional.of("7")));
        play.say(new Command.Publish(
                Q, ORDERS, List.of(draft("sent", "p@1:2"), draft("back")), Optional.empty(), List.of("s", "b")));
        play.say(new Command.PutCursor(ORDERS, new ConsumerName("audit"), 3, Command.Rewind.IGNORED));
        play.say(new Command.KeepEvents(6, 1 << 20));
        play.say(new Command.ArchiveReached(Optional.of(play.position())));
    }

    private static void locks(Play play) {
        play.ask(Ask.of("idle", "one").in(P));
        play.release("idle", "one"); // so that the idle lock remembers what p knew
        play.ask(Ask.of("a", "held").in(Q));
        play.release("a", "held");
        play.say(AskMany.of("both", "a", "b").in(P).command());
        play.say(AskMany.of("next", "b", "c").in(Q).queued().attempt(9).command());
        play.ask(Ask.of("ledger", "first").in(P).delay(DELAY));
        play.ask(Ask.of("ledger", "second").in(Q).shared().waitingAtMost(Duration.ofMillis(1500)).attempt(7));
        play.ask(Ask.of("ledger", "third").in(Q).shared().queued().attempt(-2));
        play.ask(Ask.of("pool", "one").permit(3)); // in a session of its own
        play.ask(Ask.of("tape", "reel").delay(DELAY));
        play.expire(play.session("anonymous")); // so that the tape is withheld
        assertThat(play.lock("tape").withheld()).contains(DELAY);
        assertThat(play.lock("pool").holders().getFirst().mode()).isEqualTo(new LockMode.Permit(3));
    }

    private static void elections(Play play) {
        play.enter("x", P, -1);
        play.enter("y", new Owner.OwnSession(new ProcessName("cron"), DELAY), 7);
        play.enter("z", Q, 7);
        play.withdraw("x"); // so that y leads, and knows what x knew
    }

    private static void runs(Play play) {
        for (int hour = 1; hour <= 3; hour++) {
            play.say(new Command.ClaimRun(BILL, hour(hour), P, "runner", 3));
            RunView run = play.coordination.run(BILL, hour(hour)).orElseThrow();
            play.say(new Command.FinishRun(BILL, hour(hour), run.token(), RunView.Verdict.FAILED, Optional.of("no")));
        }
        SessionId gone = play.open("gone");
        play.say(new Command.ClaimRun(new JobName("mail"), hour(4), gone, "runner", 3));
        play.close(gone); // so that its run is abandoned
        play.say(new Command.ClaimRun(new JobName("sweep"), hour(5), Q, "runner", 3));
        play.say(new Command.PauseJob(BILL, "no paper", "anna"));
        play.close(play.open("gone"));
        play.close(play.open("gone")); // so that the first of the gone is forgotten
        play.say(new Command.Forced(
                "anna", Optional.of("it hangs"), new Command.BreakLock(new LockName("nobody-holds-it"))));
    }

    @Test
    void hasCreatorsAndTheContextsOfHoldersInVersion4() throws IOException {
        var file = FILE.resolveSibling("state-v4.bin");
        var state = story();
        byte[] bytes = Files.readAllBytes(file);

        assertThat(state.write()).isEqualTo(bytes).startsWith(4);
        assertThat(new Likeness().differences(CoordinationState.read(ByteBuffer.wrap(bytes)), state)).isEmpty();
    }

    @Test
    void version1HasTheBytesOfVersion2AndIsCountedInFull() throws IOException {
        byte[] first = Files.readAllBytes(FILE);
        byte[] second = first.clone();
        second[0] = 2;
        var read = CoordinationState.read(ByteBuffer.wrap(first));

        assertThat(read.write()).isEqualTo(first);
        assertThat(read.memory()).isEqualTo(CoordinationState.read(ByteBuffer.wrap(second)).memory());
    }
}
