package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.AskPosition;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.node.port.PeerMessage.ReadFrom;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Founders;
import dev.synod.paxos.Message;
import dev.synod.paxos.Message.Accept;
import dev.synod.paxos.Message.Accepted;
import dev.synod.paxos.Message.AskFounding;
import dev.synod.paxos.Message.Confirmed;
import dev.synod.paxos.Message.EmptyDisk;
import dev.synod.paxos.Message.Heartbeat;
import dev.synod.paxos.Message.Prepare;
import dev.synod.paxos.Message.Probe;
import dev.synod.paxos.Message.Promise;
import dev.synod.paxos.Message.Remembered;
import dev.synod.paxos.Message.Willing;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.Vote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * What a president tells those who ask how far to read, told to one president whose peer is played by hand. Both
 * stories were found by the simulation, the first at seed 152.
 */
class ReadPositionTest {

    private static final NodeId SELF = new NodeId(1);
    private static final NodeId PEER = new NodeId(2);
    private static final DiskId DISK = new DiskId(2);
    private static final long LIFE_OF_PEER = 77;

    private final List<PeerMessage> said = new ArrayList<>();
    private long nanos;
    private final Node node = new Node(
            NodeSettings.founding(
                    SELF,
                    Founders.addresses(3),
                    new NodeSettings.Pace(Duration.ofMillis(50), Duration.ofMillis(400)),
                    Limits.STANDARD),
            new NodePorts(
                    new ReplayableJournal(), this::say, new HandClock(() -> nanos), bound -> bound / 2, Runnable::run));

    /**
     * The session's time runs out, its expiry is proposed, and only then its client's renewal arrives by way of node
     * 2. If node 1 answered it with the position at which it was asked, node 2 would find the session there, and the
     * client believe in it for a whole time to live, while its lock goes to another. So the renewal is postponed
     * while the expiry is under way, and a later answer includes the expiry.
     */
    @Test
    void aRenewalThatWaitedForItsSessionsExpiryIsAnsweredFromAfterIt() {
        preside(List.of());
        SessionId session = openSession();
        advanceUntilProposed(new Slot(4));

        ask(1, List.of(session));
        confirmAll();
        assertThat(answers()).singleElement().extracting(ReadFrom::postponed).isEqualTo(List.of(session));
        ask(2, List.of(session));
        accept(new Slot(4));
        confirmAll();

        assertThat(answers()).last().satisfies(answer -> {
            assertThat(answer.number()).isEqualTo(2);
            assertThat(answer.through()).isGreaterThanOrEqualTo(new Slot(4));
        });
    }

    /**
     * Node 2 asked node 1 in an earlier presidency, and the question comes late: node 1 presides again, but what it
     * must recover is not chosen yet as far as it knows, though the president between had answered it to a client. If
     * node 1 answered with what it knows now, node 2 would read less than was answered before.
     */
    @Test
    void aQuestionFromBeforeTheOpeningIsNotAnsweredWithLessThanTheRecovery() {
        Vote recovered = new Vote(new Slot(1), new Ballot(1, new NodeId(3)), Decree.NO_OP);
        prepare(List.of(recovered));

        ask(1, List.of());
        advanceForAHeartbeat();
        confirmAll();
        accept(new Slot(1));
        accept(new Slot(2));

        assertThat(answers()).allSatisfy(answer -> assertThat(answer.through()).isGreaterThanOrEqualTo(new Slot(1)));
        ask(1, List.of());
        confirmAll();
        assertThat(answers()).isNotEmpty();
    }

    /** Of three voters, the president and the one that asks are a quorum. */
    @Test
    void whoConfirmsThePresidentWithItsQuestionIsAnsweredAtOnce() {
        preside(List.of());
        Ballot ballot = last(Heartbeat.class).orElseThrow().ballot();

        ask(1, List.of(), Optional.of(new Confirmed(new DiskId(9), ballot, 0, Slot.ZERO)));
        assertThat(answers()).as("from a disk that does not vote").isEmpty();
        ask(2, List.of(), Optional.of(new Confirmed(DISK, new Ballot(1, PEER), 0, Slot.ZERO)));
        assertThat(answers()).as("for another ballot").isEmpty();
        ask(3, List.of(), Optional.of(new Confirmed(DISK, ballot, 0, Slot.ZERO)));

        assertThat(answers()).singleElement().satisfies(answer -> assertThat(answer.number()).isEqualTo(3));
    }

    private void preside(List<Vote> votes) {
        prepare(votes);
        accept(new Slot(1));
    }

    /** Lets patience end, and gives consent and a promise: node 1 takes the chair, with its first proposals open. */
    private void prepare(List<Vote> votes) {
        advanceUntilSaid(AskFounding.class);
        for (int peer = 2; peer <= 3; peer++) {
            var empty = new EmptyDisk(last(AskFounding.class).orElseThrow().attempt(), new DiskId(peer), 0, 1);
            node.received(new NodeId(peer), new Consensus(empty));
        }
        advanceUntilSaid(Remembered.class);
        hear(last(Remembered.class).orElseThrow()); // the peer remembers no more of this node's disk
        advanceUntilSaid(Probe.class);
        Ballot promised = votes.isEmpty() ? Ballot.ZERO : votes.get(0).ballot();
        hear(new Willing(last(Probe.class).orElseThrow().ballot(), promised, Slot.ZERO));
        hear(new Promise(DISK, last(Prepare.class).orElseThrow().ballot(), votes, Slot.ZERO));
        assertThat(node.status().role()).isEqualTo(NodeStatus.Role.PRESIDING);
    }

    private SessionId openSession() {
        Duration ttl = Duration.ofSeconds(1);
        var opened = node.submit(
                new Command.OpenSession(new ProcessName("billing"), ttl, Map.of(), Optional.empty()), ttl);
        node.turn();
        accept(new Slot(2)); // the president's wall-clock time
        accept(new Slot(3));
        assertThat(opened).isCompleted();
        return new SessionId(new ProcessName("billing"), new Position(3));
    }

    private void advanceUntilProposed(Slot slot) {
        for (int millis = 0; millis < 3_000; millis++) {
            advance();
            confirmAll();
            if (last(Accept.class).filter(accept -> accept.first().equals(slot)).isPresent()) {
                return;
            }
        }
        throw new AssertionError("nothing was proposed in slot " + slot);
    }

    private void advanceUntilSaid(Class<? extends Message> kind) {
        for (int millis = 0; last(kind).isEmpty(); millis++) {
            assertThat(millis).as("time until it says " + kind.getSimpleName()).isLessThan(3_000);
            advance();
        }
    }

    private void advanceForAHeartbeat() {
        long beat = last(Heartbeat.class).orElseThrow().beat();
        while (last(Heartbeat.class).orElseThrow().beat() == beat) {
            advance();
        }
    }

    private void advance() {
        nanos += 1_000_000;
        node.turn();
    }

    private void confirmAll() {
        last(Heartbeat.class).ifPresent(beat -> hear(new Confirmed(DISK, beat.ballot(), beat.beat(), Slot.ZERO)));
    }

    private void accept(Slot slot) {
        hear(new Accepted(DISK, last(Accept.class).orElseThrow().ballot(), slot, slot));
    }

    private void ask(long number, List<SessionId> renewals) {
        ask(number, renewals, Optional.empty());
    }

    private void ask(long number, List<SessionId> renewals, Optional<Confirmed> confirmation) {
        node.received(PEER, new AskPosition(LIFE_OF_PEER, number, renewals, confirmation));
        node.turn();
    }

    private void hear(Message message) {
        node.received(PEER, new Consensus(message));
        node.turn();
    }

    private void say(NodeId to, PeerMessage message) {
        if (to.equals(PEER)) {
            said.add(message);
        }
    }

    private <T extends Message> Optional<T> last(Class<T> kind) {
        return said.stream()
                .filter(message -> message instanceof Consensus consensus && kind.isInstance(consensus.message()))
                .map(message -> kind.cast(((Consensus) message).message()))
                .reduce((one, later) -> later);
    }

    private List<ReadFrom> answers() {
        return said.stream().filter(ReadFrom.class::isInstance).map(ReadFrom.class::cast).toList();
    }
}
