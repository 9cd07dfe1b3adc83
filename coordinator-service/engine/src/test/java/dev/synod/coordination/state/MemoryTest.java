package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.testreport.Jvm;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The state counts the memory that it takes, and does not grow beyond its limit. */
@Tag("long")
class MemoryTest {

    private static final TopicName ORDERS = new TopicName("orders");

    /** The real heap is measured in a process of its own, because other tests use this one's at the same time. */
    @Test
    @Timeout(240)
    void countsNoLessThanTheHeapThatItTakesAndNotMuchMore() throws IOException, InterruptedException {
        List<String> lines = run("-Xmx512m", HeapMeasurement.class, "5000");

        System.out.println("bytes on the heap, after reading, and counted:\n" + String.join("\n", lines));
        assertThat(lines).hasSize(28).allSatisfy(line -> {
            long[] bytes = Arrays.stream(line.substring(line.indexOf(": ") + 2).split(" ")).mapToLong(Long::parseLong)
                    .toArray();
            long counted = bytes[2];
            assertThat(counted).isGreaterThanOrEqualTo(Math.max(bytes[0], bytes[1]));
            assertThat(counted).isLessThanOrEqualTo(Math.max(bytes[0], bytes[1]) * 3 / 2);
        });
    }

    @Test
    @Timeout(240)
    void countsNoLessThanTheHeapThatTheLargestRequestsTake() throws IOException, InterruptedException {
        List<String> lines = run("-Xmx512m", LargestRequests.class);

        System.out.println("bytes on the heap, after reading, and counted:\n" + String.join("\n", lines));
        assertThat(lines).hasSize(LargestRequests.Kind.values().length).allSatisfy(line -> {
            long[] bytes = Arrays.stream(line.split(" ")).skip(1).mapToLong(Long::parseLong).toArray();
            assertThat(bytes[2]).isGreaterThanOrEqualTo(Math.max(bytes[0], bytes[1]));
        });
    }

    /** A process of 256 MB needs about 90 MB for itself. The rest holds the state twice while it makes a snapshot. */
    @Test
    @Timeout(240)
    void fiftyThousandLocksAndASecondCopyFitTheSmallestVoter() throws IOException, InterruptedException {
        List<String> lines = run("-Xmx166m", FullState.class);

        System.out.println(lines);
        assertThat(lines).hasSize(1);
        int locks = Integer.parseInt(lines.getFirst(), 0, lines.getFirst().indexOf(' '), 10);
        assertThat(locks).isGreaterThanOrEqualTo(50_000);
    }

    /** Runs a program in a process of its own, and returns what it prints. */
    private static List<String> run(String heap, Class<?> program, String... arguments)
            throws IOException, InterruptedException {
        Process process = Jvm.with(heap, "-XX:+UseSerialGC")
                .running(program, arguments)
                .redirectErrorStream(true)
                .start();
        List<String> lines = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as("%s", lines).isZero();
        return lines;
    }

    private final CoordinationState state = new CoordinationState();
    private long slot;

    private Outcome say(Command command) {
        slot++;
        return state.apply(new Position(slot), Instant.ofEpochSecond(slot), command).outcome();
    }

    private SessionId open(String process) {
        say(new Command.OpenSession(new ProcessName(process), Play.TTL, Map.of(), Optional.empty()));
        return new SessionId(new ProcessName(process), new Position(slot));
    }

    private static Command publish(SessionId session, int bytes) {
        return publish(session, ORDERS, bytes);
    }

    private static Command publish(SessionId session, TopicName topic, int bytes) {
        var draft = new EventDraft("t", Optional.empty(), new EventContent.Json(new byte[bytes]), List.of());
        return new Command.Publish(session, topic, List.of(draft), Optional.empty());
    }

    private static void isFull(Outcome outcome) {
        assertThat(outcome).isInstanceOfSatisfying(Outcome.QuotaReached.class, reached -> assertThat(reached.what())
                .matches("The replicated state uses \\d+ bytes\\. This request needs \\d+ more, and may fill it"
                        + " to \\d+ bytes\\. .*free.*"));
    }

    private void fill() {
        say(new Command.SetMemoryLimit(1));
    }

    @Test
    void aFullStateRefusesWhatAddsToItAndNothingElse() {
        SessionId session = open("p");
        SessionId other = open("q");
        say(Ask.of("ledger", "a").in(session).command());
        say(Ask.of("ledger", "b").in(other).queued().command());
        say(Ask.of("mail", "a").in(session).command());
        say(new Command.ClaimRun(new JobName("bill"), Instant.EPOCH, session, "p", 3));
        var token = new FencingToken(slot);
        say(new Command.PutCursor(ORDERS, new ConsumerName("audit"), 0, Command.Rewind.IGNORED));
        fill();

        isFull(say(new Command.OpenSession(new ProcessName("r"), Play.TTL, Map.of(), Optional.empty())));
        isFull(say(Ask.of("more", "a").in(session).command()));
        isFull(say(Ask.of("ledger", "c").in(session).queued().command()));
        isFull(say(AskMany.of("many", "x", "y").in(session).command()));
        isFull(say(new Command.EnterElection(
                new ElectionName("e"),
                new CandidateName("c"),
                new Owner.InSession(session),
                "",
                0)));
        isFull(say(new Command.ClaimRun(new JobName("mail"), Instant.EPOCH, session, "p", 3)));
        isFull(say(new Command.PauseJob(new JobName("mail"), "no paper", "anna")));
        isFull(say(new Command.PutCursor(ORDERS, new ConsumerName("mailer"), 0, Command.Rewind.IGNORED)));
        isFull(say(publish(session, 1)));

        assertThat(say(Ask.of("ledger", "a").in(session).command())).as("a retry").isInstanceOf(Outcome.Held.class);
        assertThat(say(new Command.FinishRun(
                        new JobName("bill"), Instant.EPOCH, token, RunView.Verdict.SUCCEEDED, Optional.of("done"))))
                .isInstanceOf(Outcome.RunFound.class);
        say(new Command.Release(
                new LockName("mail"),
                new HoldName("a"),
                Optional.empty()));
        assertThat(state.hold(
                        new LockName("mail"),
                        new HoldName("a")))
                .isEmpty();
        say(new Command.ForgetCursor(ORDERS, new ConsumerName("audit")));
        say(new Command.ExpireSession(session));
        assertThat(state.session(other).orElseThrow().holds()).as("the next holder").hasSize(1);
        state.check();
    }

    @Test
    void eventsTakeWhatIsLeftAndThenMakeRoomForTheNextOnes() {
        SessionId session = open("p");
        say(new Command.SetMemoryLimit(4 << 20));
        for (int i = 0; i < 200; i++) {
            assertThat(say(publish(session, 100_000))).isInstanceOf(Outcome.Published.class);
            assertThat(state.memory().used()).isLessThan(state.memory().limit());
        }
        assertThat(state.topics().seen(ORDERS).last()).isEqualTo(200);
        assertThat(state.topics().seen(ORDERS).events()).isBetween(18L, 20L);
        var mails = new TopicName("mails");
        assertThat(say(publish(session, mails, 100_000))).isInstanceOf(Outcome.Published.class);
        assertThat(state.topics().seen(mails).events()).isOne();
        assertThat(say(Ask.of("ledger", "a").in(session).command()))
                .as("half of the memory is kept for everything else")
                .isInstanceOf(Outcome.Held.class);
        state.check();
    }

    /** If each topic kept what it once got, nobody could publish to a new one for good. */
    @Test
    void theOldestEventsMakeRoomForThoseOfAllTopics() {
        SessionId session = open("p");
        say(new Command.SetMemoryLimit(4 << 20));
        for (int i = 0; i < 2_000; i++) {
            var topic = new TopicName("t" + i % 70);
            assertThat(say(publish(session, topic, 10_000))).as("event %d", i).isInstanceOf(Outcome.Published.class);
        }
        for (int i = 0; i < 70; i++) {
            assertThat(state.topics().seen(new TopicName("t" + i)).events()).isBetween(1L, 4L);
        }

        for (int i = 0; i < 1_000; i++) {
            assertThat(say(publish(session, ORDERS, 10_000))).isInstanceOf(Outcome.Published.class);
        }
        assertThat(state.topics().seen(ORDERS).events()).as("the silent topics keep only one each").isGreaterThan(80);
        state.check();
    }

    /** Their memory counted as that of other things. So all events were refused, and no old one was ever removed. */
    @Test
    void endedPublishersMakeRoomWithTheirEvents() {
        SessionId session = open("p");
        say(new Command.SetMemoryLimit(4 << 20));
        for (int i = 0; i < 3_000; i++) {
            SessionId once = open("job");
            say(publish(once, 1));
            say(new Command.CloseSession(once));
        }
        long before = state.memory().used();
        for (int i = 0; state.memory().used() - before < 1_100_000; i++) {
            open("idle" + i);
        }
        var publish = publish(session, new TopicName("mails"), 1);
        var copy = CoordinationState.read(ByteBuffer.wrap(state.write()));

        for (int i = 0; i < 10; i++) {
            for (var each : List.of(state, copy)) {
                assertThat(each.apply(new Position(slot + 1), Instant.EPOCH, publish).outcome())
                        .isInstanceOf(Outcome.Published.class);
            }
            slot++;
        }

        assertThat(state.memory().used()).isLessThanOrEqualTo(state.memory().limitOfEvents());
        assertThat(new Likeness().differences(copy, state)).isEmpty();
        state.check();
    }

    @Test
    void noEventIsRemovedForOneThatIsRefusedAllTheSame() {
        SessionId session = open("p");
        for (int i = 0; i < 100; i++) {
            say(publish(session, 100));
        }
        fill();

        isFull(say(publish(session, new TopicName("mails"), 100)));

        assertThat(state.topics().seen(ORDERS).events()).isEqualTo(100);
    }

    @Test
    void eventsThatTheArchiveNeedsMakeNoRoom() {
        SessionId session = open("p");
        say(new Command.SetMemoryLimit(4 << 20));
        say(new Command.ArchiveReached(Optional.of(new Position(slot))));
        Outcome last = new Outcome.Done();
        for (int i = 0; i < 60; i++) {
            last = say(publish(session, 100_000));
        }
        assertThat(last).isInstanceOf(Outcome.BacklogFull.class);
        assertThat(state.topics().seen(ORDERS).first()).isEqualTo(1);

        for (int i = 0; i < 15; i++) {
            say(new Command.ArchiveReached(Optional.of(new Position(slot))));
            assertThat(say(publish(session, 100_000))).isInstanceOf(Outcome.Published.class);
        }
        assertThat(state.topics().seen(ORDERS).first()).isGreaterThan(1);
        assertThat(state.memory().used()).isLessThan(state.memory().limit());
    }

    @Test
    void theClustersOwnEventsHaveASmallShare() {
        say(new Command.SetMemoryLimit(1 << 20));
        for (int i = 0; i < 3_000; i++) {
            say(new Command.CloseSession(open("p")));
        }

        assertThat(state.topics().seen(ClusterEvents.SESSIONS).events()).isBetween(30L, 100L);
        assertThat(state.memory().used()).isLessThan(state.memory().limit());
    }

    /** What is counted step by step is what a recount finds, also if the limit is reached again and again. */
    @Test
    void randomHistoriesWithLittleMemoryCountRight() {
        int refused = 0;
        for (long seed = 1; seed <= 40; seed++) {
            var history = new RandomHistory(seed);
            history.limit(20_000);
            for (int step = 0; step < 300; step++) {
                refused += history.step().outcome() instanceof Outcome.QuotaReached(String what)
                        && what.contains("bytes") ? 1 : 0;
                history.coordination().check();
            }
            byte[] written = history.coordination().write();
            var copy = CoordinationState.read(ByteBuffer.wrap(written));
            assertThat(copy.memory()).isEqualTo(history.coordination().memory());
        }
        assertThat(refused).isGreaterThan(100);
    }

    @Test
    void aWrittenStateIsSmallerThanItsMemoryAndAHalf() {
        for (long seed = 1; seed <= 40; seed++) {
            CoordinationState large = new RandomHistory(seed).steps(500).coordination();
            assertThat(large.write().length).isLessThan((int) (large.memory().used() * 3 / 2));
        }
        assertThat(StateMeter.MOST * 3 / 2).isLessThan(Integer.MAX_VALUE);
    }
}
