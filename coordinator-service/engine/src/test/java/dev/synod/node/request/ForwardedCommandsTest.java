package dev.synod.node.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.node.Table;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage.Forward;
import dev.synod.node.port.PeerMessage.Forwarded;
import dev.synod.node.port.PeerMessage.RequestId;
import dev.synod.node.request.CommandEnvelope.EncodedCommand;
import dev.synod.node.request.CommandQueue.Admitted;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.MessageLimits;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a president takes from its peers, and what it tells them that it has refused. */
class ForwardedCommandsTest {

    private static final NodeId PEER = new NodeId(2);
    private static final Ballot BALLOT = new Ballot(1, new NodeId(1));
    private static final Configuration MEMBERS =
            Configuration.founding(new TreeMap<>(Map.of(BALLOT.node(), "node-1:7172", PEER, "node-2:7172")));

    private final ForwardedCommands proposals = new ForwardedCommands(
            BALLOT, new NodeSettings.Limits(3, 1, 1, 1, NodeSettings.Ledger.STANDARD, 1, MessageLimits.STANDARD));

    @Test
    void whatCannotBeReadIsRefusedAndStaysRefused() {
        var readable = payload(1).bytes();
        var unreadable = List.of(
                new byte[0],
                new byte[] {2, 0, 0, 0, 1},
                Arrays.copyOf(readable, readable.length - 1),
                Arrays.copyOf(readable, readable.length + 1),
                new byte[5 << 20]);
        for (int number = 0; number < unreadable.size(); number++) {
            assertThat(take(number, new Decree.Payload(unreadable.get(number)))).containsExactly((long) number);
            assertThat(take(number, payload(number))).as("the same number again").containsExactly((long) number);
        }
        assertThat(take(9, payload(9))).isEmpty();

        assertThat(proposals.next(9, Admitted.ALL)).extracting(EncodedCommand::payload).containsExactly(payload(9));
    }

    /** An archive would stop for ever at an event whose time its database does not know. */
    @Test
    void whatComesFromAnotherAgeIsRefused() {
        for (var time : List.of("-0001-12-31T23:59:59Z", "+10000-01-01T00:00:00Z")) {
            assertThat(take(1, payload(1, Instant.parse(time)))).as(time).containsExactly(1L);
        }
        assertThat(take(2, payload(2, Instant.parse("9999-12-31T23:59:59Z")))).isEmpty();
    }

    @Test
    void whatFindsNoRoomIsRefusedAndWhatComesTwiceIsTakenOnce() {
        for (int number = 0; number < 3; number++) {
            assertThat(take(number, payload(number))).isEmpty();
        }
        assertThat(take(3, payload(3))).containsExactly(3L);
        assertThat(take(2, payload(2))).isEmpty();

        assertThat(proposals.next(9, Admitted.ALL)).hasSize(3);
        assertThat(proposals.has(Admitted.ALL)).isFalse();
    }

    @Test
    void whatCameBeforeARestartIsNotTakenAgain() {
        take(1, payload(1));
        take(3, payload(3));
        assertThat(takeInLife(8, 1)).isEmpty();
        assertThat(proposals.next(9, Admitted.ALL)).hasSize(3);

        for (long late = 1; late <= 3; late++) {
            assertThat(take(late, payload(late))).as("the sender is gone").isEmpty();
        }
        assertThat(takeInLife(8, 1)).isEmpty();
        assertThat(proposals.has(Admitted.ALL)).isFalse();
    }

    /** It cannot forget one of them: a late copy of a command would then be proposed again. */
    @Test
    void afterVeryManyRestartsItTakesNoMore() {
        long restarts = 0;
        while (takeInLife(restarts, 1).isEmpty()) {
            assertThat(proposals.next(1, Admitted.ALL)).hasSize(1);
            assertThat(++restarts).isLessThan(100_000);
        }

        assertThat(proposals.isFull()).isTrue();
        assertThat(takeInLife(0, 1)).isEmpty();
        assertThat(takeInLife(restarts - 1, 2)).as("of one that it knows").isEmpty();
        assertThat(proposals.next(9, Admitted.ALL)).hasSize(1);
    }

    /** A sender that never says what it has settled. */
    @Test
    void afterVeryManyCommandsItTakesNoMoreInThisBallot() {
        take(0, payload(0));
        var payload = payload(1);
        long number = 0;
        while (!proposals.isFull()) {
            take(++number, payload);
            assertThat(number).isLessThan(500_000);
        }
        proposals.next(9, Admitted.ALL);

        assertThat(take(0, payload(0))).as("it was taken").isEmpty();
        assertThat(take(++number, payload)).containsExactly(number);
        var late = new Forward(BALLOT, 7, number, List.of(new Forwarded(number, payload)));
        assertThat(take(late)).as("also if there is room again").containsExactly(number);
        assertThat(proposals.has(Admitted.ALL)).isFalse();
    }

    @Test
    void settledCommandsTakeNoRoom() {
        var payload = payload(1);
        for (long number = 0; number < 300_000; number++) {
            take(new Forward(BALLOT, 7, number, List.of(new Forwarded(number, payload))));
        }

        assertThat(proposals.isFull()).isFalse();
    }

    /** Nothing of an earlier ballot can be chosen any more, so it may forget everything. */
    @Test
    void thePresidentThenOpensANewBallot() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        var president = table.president();
        var before = president.status().ballot();
        var peer = table.others(president).getFirst();
        for (long life = 0; life < 100_000 && president.status().ballot().equals(before); life++) {
            president.received(peer.status().self(), new Forward(before, life, 0, List.of()));
            if (life % 1_000 == 0) {
                table.advance(Duration.ofMillis(100));
            }
        }
        table.advance(Duration.ofSeconds(1));

        assertThat(table.president()).isSameAs(president);
        assertThat(president.status().ballot()).isGreaterThan(before);
        var command = new Command.BreakLock(new LockName("ledger"));
        assertThat(table.wait(peer.submit(command, Duration.ofSeconds(1)))).isInstanceOf(Answer.Done.class);
    }

    private List<Long> take(Forward forward) {
        return proposals.take(PEER, forward, MEMBERS);
    }

    private List<Long> take(long number, Decree.Payload payload) {
        return take(new Forward(BALLOT, 7, 0, List.of(new Forwarded(number, payload))));
    }

    private List<Long> takeInLife(long life, long number) {
        return take(new Forward(BALLOT, life, 0, List.of(new Forwarded(number, payload(number)))));
    }

    private static Decree.Payload payload(long number) {
        return payload(number, Instant.EPOCH);
    }

    private static Decree.Payload payload(long number, Instant at) {
        var command = new Command.BreakLock(new LockName("ledger"));
        return new CommandEnvelope(FeatureLevel.FIRST, new RequestId(PEER, 7, number), at, command).encode();
    }
}
