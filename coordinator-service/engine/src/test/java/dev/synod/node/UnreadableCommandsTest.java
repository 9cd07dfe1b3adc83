package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.RequestId;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.paxos.Decree;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a peer passes on as commands, and is none: no node ends by it, and the cluster goes on. */
class UnreadableCommandsTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final int LIFE = 7;
    private static final int HEAD = 29;

    private final Table table = new Table(3);
    private final SessionId session = open();
    private long number;

    @Test
    void fiveBytesOfAnUnknownVersionAreNeverProposed() {
        passOn(new byte[] {2, 0, 0, 0, 1});

        goesOn();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void randomBytesEndNoNode(long seed) {
        var random = new Random(seed);
        for (int count = 0; count < 500; count++) {
            var bytes = new byte[random.nextInt(200)];
            random.nextBytes(bytes);
            if (bytes.length > HEAD + 1 && random.nextBoolean()) { // else hardly one gets past the versions
                bytes[0] = 1;
                bytes[1] = 0;
                bytes[HEAD] = 1;
                bytes[HEAD + 1] = (byte) random.nextInt(30);
            }
            passOn(bytes);
        }

        goesOn();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void commandsWithWrongBytesEndNoNode(long seed) {
        var random = new Random(seed);
        for (int count = 0; count < 2_000; count++) {
            passOn(changed(encoded(count), random));
            if (count % 100 == 0) {
                table.settle();
            }
        }

        goesOn();
    }

    private static byte[] changed(byte[] bytes, Random random) {
        int at = random.nextInt(bytes.length);
        return switch (random.nextInt(4)) {
            case 0 -> Arrays.copyOf(bytes, at);
            case 1 -> Arrays.copyOf(bytes, bytes.length + 1 + random.nextInt(9));
            case 2 -> {
                bytes[at] ^= (byte) (1 << random.nextInt(8));
                yield bytes;
            }
            default -> {
                bytes[at] = (byte) random.nextInt();
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
                yield bytes;
            }
        };
    }

    private byte[] encoded(int count) {
        var owner = new Owner.InSession(session);
        var draft = new EventDraft("a", Optional.of("k"), EventContent.Json.of("{}"), List.of(new EventId("synod", 1)));
        var publish = new Command.Publish(session, new TopicName("t"), List.of(draft, draft), Optional.of("key"));
        var commands = List.of(
                new Command.WithContext(CausalContext.parse("lamport=3;synod=1"), publish),
                publish,
                new Command.Acquire(
                        new LockName("l"), new HoldName("h"), owner, LockMode.SHARED, Duration.ofSeconds(1),
                        new Waiting.AtMost(WITHIN), new AttemptId(count)),
                new Command.EnterElection(new ElectionName("e"), new CandidateName("c"), owner, "v", 3),
                new Command.ClaimRun(new JobName("j"), Instant.ofEpochSecond(count), session, "r", 3),
                new Command.OpenSession(new ProcessName("p"), WITHIN, Map.of("a", "b"), Optional.of("k")),
                new Command.KeepEvents(100, 1_000),
                new Command.NoteAdminRequest(
                        new EventContent.OfAdminRequest(EventContent.Wish.ADD, 9, Optional.of("host:1"))));
        var id = new RequestId(new NodeId(2), LIFE, count);
        return new CommandEnvelope(FeatureLevel.FIRST, id, Instant.EPOCH, commands.get(count % commands.size()))
                .encode()
                .bytes();
    }

    private void passOn(byte[] bytes) {
        var president = table.president();
        var ballot = president.status().ballot();
        var command = new PeerMessage.Forwarded(++number, new Decree.Payload(bytes));
        president.received(new NodeId(2), new PeerMessage.Forward(ballot, LIFE, 0, List.of(command)));
    }

    /** A node that ends throws out of its turn. */
    private void goesOn() {
        table.advance(Duration.ofSeconds(1));
        for (int node = 1; node <= 3; node++) {
            var command = new Command.BreakLock(new LockName("ledger"));
            assertThat(table.wait(table.node(node).submit(command, WITHIN))).isInstanceOf(Answer.Done.class);
        }
    }

    private SessionId open() {
        var opening = new Command.OpenSession(new ProcessName("a"), Duration.ofHours(1), Map.of(), Optional.empty());
        return table.wait(table.node(1).submit(opening, WITHIN)) instanceof Answer.Done<Outcome> done
                        && done.value() instanceof Outcome.SessionOpened(var opened)
                ? opened.id()
                : fail("no session");
    }
}
