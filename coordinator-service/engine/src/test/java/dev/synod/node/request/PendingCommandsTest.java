package dev.synod.node.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.node.SingleNode;
import dev.synod.node.metrics.NodeCounters;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.Timeouts;
import dev.synod.node.request.CommandEnvelope.EncodedCommand;
import dev.synod.node.request.CommandQueue.Admitted;
import dev.synod.node.request.PendingCommands.Validity;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PendingCommandsTest {

    private static final Ballot FIRST = new Ballot(1, new NodeId(1));
    private static final Ballot SECOND = new Ballot(2, new NodeId(2));

    /** Four patience times. */
    private static final long LIMIT_OF_OWN = Duration.ofMillis(200).toNanos();

    private final Timeouts timeouts = new Timeouts();
    private final PendingCommands pendingCommands = new PendingCommands(
            SingleNode.settings(Duration.ofMillis(10), Duration.ofMillis(50)),
            (to, message) -> {},
            timeouts,
            new NodeCounters(),
            1,
            () -> false);
    private final List<CompletableFuture<Answer<Outcome>>> answers = new ArrayList<>();

    /** Found by the simulation at seed 1622302832: the neighbour of what was given up got its answer. */
    @Test
    void whatOnlyAFormerPresidentWantedIsGivenUpAndNothingElse() {
        for (int number = 0; number < 9; number++) {
            begin(number, number % 3 == 1 ? Validity.IN_THIS_PRESIDENCY : Validity.FOR_A_CLIENT);
        }
        pendingCommands.presidencyOpened(FIRST);
        assertThat(pendingCommands.takeUnsent(9, Admitted.ALL, 0)).hasSize(6);

        pendingCommands.presidencyOpened(SECOND);

        for (int number = 0; number < 9; number++) {
            assertThat(answers.get(number).isDone()).as("request " + number).isEqualTo(number % 3 == 1);
        }
        var again = pendingCommands.takeUnsent(9, Admitted.ALL, 0);
        assertThat(again.stream().map(PendingCommands.Numbered::number))
                .containsExactly(0L, 2L, 3L, 5L, 6L, 8L);
    }

    @Test
    void whatWasSentIsOfUnknownOutcomeWhenTheLedgerWentOnUnseen() {
        for (int number = 0; number < 9; number++) {
            begin(number, Validity.FOR_A_CLIENT);
        }
        pendingCommands.presidencyOpened(FIRST);
        assertThat(pendingCommands.takeUnsent(5, Admitted.ALL, 0)).hasSize(5);

        pendingCommands.ledgerSkipped();

        for (int number = 0; number < 9; number++) {
            assertThat(answers.get(number).isDone()).as("request " + number).isEqualTo(number < 5);
        }
        assertThat(answers.getFirst()).isCompletedWithValueMatching(answer -> answer instanceof Answer.Unknown);
    }

    /** A ballot above the second may have proposed them again, behind its opening. See {@code OlderOpenedTest}. */
    @Test
    void whatWasSentBeforeAnOpeningIsStillOfUnknownOutcome() {
        begin(0, Validity.FOR_A_CLIENT);
        begin(1, Validity.FOR_A_CLIENT);
        pendingCommands.presidencyOpened(FIRST);
        assertThat(pendingCommands.takeUnsent(2, Admitted.ALL, 0)).hasSize(2);
        pendingCommands.presidencyOpened(SECOND);

        pendingCommands.timeOut(0);
        pendingCommands.ledgerSkipped();

        assertThat(answers).allSatisfy(
                answer -> assertThat(answer).isCompletedWithValueMatching(it -> it instanceof Answer.Unknown));
    }

    /** Each copy of a large event made a slow president slower. */
    @Test
    void aSlowPresidentGetsFewCopies() {
        begin(0, Validity.FOR_A_CLIENT);
        pendingCommands.presidencyOpened(FIRST);
        assertThat(pendingCommands.takeUnsent(1, Admitted.ALL, 0)).hasSize(1);

        long copies = IntStream.rangeClosed(1, 100)
                .filter(beat -> !pendingCommands.overdue(Duration.ofMillis(10L * beat).toNanos(), 9).isEmpty())
                .count();

        assertThat(copies).isBetween(3L, 8L);
    }

    private void begin(long number, Validity sense) {
        answers.add(new CompletableFuture<>());
        var command = new EncodedCommand(new Decree.Payload(new byte[] {(byte) number}), 0, Optional.empty(), false);
        pendingCommands.add(new PendingCommands.Pending(number, command, answers.getLast(), sense, 0));
    }

    /** Without a majority nothing is taken, and clients ask again and again. */
    @Test
    void nothingIsLeftOfCommandsWhoseTimeIsOver() {
        for (int number = 0; number < 9; number++) {
            begin(number, Validity.FOR_A_CLIENT);
            pendingCommands.timeOut(number);
        }

        assertThat(pendingCommands.hasUnsent(Admitted.ALL)).isFalse();
    }

    /** Found by the simulation at seed 4024982: an expiry was given up just before its turn, and queued again. */
    @Test
    void aCommandOfThePresidentKeepsItsPlaceWhileThoseBeforeItAreProposed() {
        submitOwnAndProposeOne(3);

        timeouts.runDue(LIMIT_OF_OWN);

        assertThat(answers.get(0)).isCompletedWithValueMatching(answer -> answer instanceof Answer.Unknown);
        assertThat(pendingCommands.takeUnsent(9, Admitted.ALL, 0).stream().map(PendingCommands.Numbered::number))
                .containsExactly(2L, 3L);
    }

    /** Until then, the keep-alives of a session that it would end get no answer. */
    @Test
    void aCommandOfThePresidentIsGivenUpWhenNoneWasProposedForItsWholeTime() {
        submitOwnAndProposeOne(2);

        timeouts.runDue(2 * LIMIT_OF_OWN);

        assertThat(answers.get(1)).isCompletedWithValueMatching(answer -> answer instanceof Answer.NoQuorum);
        assertThat(pendingCommands.size()).isZero();
    }

    private void submitOwnAndProposeOne(int count) {
        pendingCommands.presidencyOpened(FIRST);
        for (int number = 0; number < count; number++) {
            answers.add(new CompletableFuture<>());
            pendingCommands.submitOwn(new Command.SetMemoryLimit(1L << 30), Instant.EPOCH, 0, answers.getLast());
        }
        assertThat(pendingCommands.takeUnsent(1, Admitted.ALL, 0)).hasSize(1);
    }

    /** A refusal does not name its ballot. It may be from the former president, while the new one proposes. */
    @Test
    void aRefusalMeansNoEffectOnlyIfNoOtherPresidentMayHaveTheCommand() {
        begin(0, Validity.FOR_A_CLIENT);
        begin(1, Validity.FOR_A_CLIENT);
        pendingCommands.presidencyOpened(FIRST);
        assertThat(pendingCommands.takeUnsent(2, Admitted.ALL, 0)).hasSize(2);
        begin(2, Validity.FOR_A_CLIENT);
        pendingCommands.presidencyOpened(SECOND);
        assertThat(pendingCommands.takeUnsent(2, Admitted.ALL, 0).stream().map(PendingCommands.Numbered::number))
                .containsExactlyInAnyOrder(0L, 2L);

        pendingCommands.overloaded(new PeerMessage.Overloaded(1, List.of(0L, 1L, 2L)));

        assertThat(answers.get(0).join()).as("sent to both").isInstanceOf(Answer.Unknown.class);
        assertThat(answers.get(1).join()).as("sent to the first").isInstanceOf(Answer.Unknown.class);
        assertThat(answers.get(2).join()).as("sent to the second").isInstanceOf(Answer.Overloaded.class);
    }

    /** The first president refused it, but the copy that the second got may follow the opening of the third. */
    @Test
    void aLateRefusalSaysNothingOfACopyThatALaterPresidentGot() {
        begin(0, Validity.FOR_A_CLIENT);
        for (var ballot : List.of(FIRST, SECOND)) {
            pendingCommands.presidencyOpened(ballot);
            assertThat(pendingCommands.takeUnsent(1, Admitted.ALL, 0)).hasSize(1);
        }
        pendingCommands.presidencyOpened(new Ballot(3, new NodeId(3)));

        pendingCommands.overloaded(new PeerMessage.Overloaded(1, List.of(0L)));

        assertThat(answers.getFirst().join()).isInstanceOf(Answer.Unknown.class);
    }
}
