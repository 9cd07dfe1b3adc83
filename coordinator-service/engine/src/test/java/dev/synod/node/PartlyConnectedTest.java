package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One link stays broken while an operator does something ordinary. Each node must serve its clients again soon. */
class PartlyConnectedTest {

    private static final Command HARMLESS = new Command.BreakLock(new LockName("a"));
    private static final Duration WITHIN = Duration.ofSeconds(2);

    private Table table;
    private NodeId president;

    @BeforeEach
    void startThree() {
        start(3);
    }

    private void start(int voters) {
        table = new Table(voters);
        table.openSession();
        president = id(table.president());
    }

    @Test
    void anObserverLeavesADetourThroughAVoterThatThePresidentDoesNotHear() {
        table.start(new NodeId(10));
        writeFor(2);
        var observer = table.node(10);
        var source = source(observer);
        var third = IntStream.rangeClosed(1, 3).mapToObj(NodeId::new)
                .filter(node -> !node.equals(source) && !node.equals(president))
                .findFirst()
                .orElseThrow();
        table.cutOneWay(source, president);
        writeFor(4);

        table.kill(third);
        var unused = observer.read(state -> 1, WITHIN); // the president has no quorum to confirm it
        writeFor(1);
        table.start(third);

        assertReadsWithin(5, observer);
    }

    /** It sends no requests before it has the opening of the presidency, so it does not look for a route either. */
    @Test
    void aVoterGetsWhatItMissedOfAPresidentThatDoesNotHearIt() {
        var unheard = table.others(table.president()).getFirst();
        var next = id(table.others(table.president()).getLast());
        table.cutOneWay(id(unheard), next);
        writeFor(4);

        var transfer = table.president().administer(new AdminRequest.Transfer(Optional.of(next)), WITHIN);
        table.all().forEach(PartlyConnectedTest::write);
        table.wait(transfer);
        writeFor(4);

        assertThat(id(table.president())).isEqualTo(next);
        assertThat(unheard.status().ready()).isTrue();
        assertReadsWithin(3, unheard);
    }

    /** A removed node still passes decrees on, but no requests. */
    @Test
    void aVoterThatIsCutOffLeavesASourceThatWasRemoved() {
        start(5);
        var cutOff = table.others(table.president()).getFirst();
        table.cut(id(cutOff), president);
        writeFor(4);

        table.wait(table.president().administer(new AdminRequest.Remove(source(cutOff)), WITHIN));
        writeFor(4);

        assertReadsWithin(1, cutOff);
    }

    /** Reads all the time, as keep-alives do, and expects the next reads to succeed. */
    private void assertReadsWithin(int seconds, Node node) {
        for (int i = 0; i < seconds; i++) {
            var unused = node.read(state -> 1, WITHIN);
            writeFor(1);
        }
        for (int i = 0; i < 10; i++) {
            var answer = node.read(state -> 1, WITHIN);
            writeFor(1);
            assertThat(answer).isCompletedWithValueMatching(Answer.Done.class::isInstance);
        }
    }

    private void writeFor(int seconds) {
        for (int i = 0; i < 5 * seconds; i++) {
            table.all().stream()
                    .filter(node -> node.status().role() == NodeStatus.Role.PRESIDING)
                    .forEach(PartlyConnectedTest::write);
            table.advance(Duration.ofMillis(200));
        }
    }

    private static void write(Node node) {
        var unused = node.submit(HARMLESS, WITHIN);
    }

    private static NodeId id(Node node) {
        return node.status().self();
    }

    private static NodeId source(Node node) {
        return node.status().membership().source().orElseThrow();
    }
}
