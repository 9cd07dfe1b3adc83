package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A voter answers its observers, but cannot keep them up to date. They must learn from another one. */
class UnfitSourceTest {

    private static final Command HARMLESS = new Command.BreakLock(new LockName("a"));
    private static final Duration WITHIN = Duration.ofSeconds(2);

    private final Table table = new Table(3, 3, LargeEvents.snapshotAfter(4 << 20));

    /** That voter still gets decrees from the third one, and passes them on. */
    @Test
    void observersLeaveAVoterThatIsCutOffFromThePresident() {
        var observers = startObservers(10, 14);
        writeFor(3);

        table.cut(president(), source(observers.getFirst()));
        writeFor(6);

        assertThat(observers).allMatch(node -> node.status().ready());
    }

    /** That voter is a reader of the third one, which sends new observers to its readers if it has enough. */
    @Test
    void newObserversAreNotSentToAVoterThatIsCutOffFromThePresident() {
        var first = startObservers(10, 30);
        writeFor(3);
        table.cut(president(), source(first.getFirst()));
        writeFor(5);

        var observers = startObservers(30, 38);
        writeFor(5);

        assertThat(observers).allMatch(node -> node.status().ready());
        assertThat(table.president().status().readers()).isZero();
    }

    @Test
    void observersDoNotTakeTheOldStateOfAVoterThatFetchesASnapshot() {
        var session = table.openSession();
        var behind = table.others(table.president()).getLast().status().self();
        table.kill(behind);
        for (int i = 0; i < 20; i++) {
            table.wait(LargeEvents.publish(table.president(), session, "large-" + i, 5));
        }
        var missed = table.president().status().chosenThrough();
        table.letSmallMessagesOvertake();
        table.narrow(behind, 400_000);
        table.start(behind);
        table.advance(Duration.ofSeconds(1));

        var observers = startObservers(10, 18);
        writeFor(10);

        assertThat(table.node(behind.number()).status().ready()).isFalse();
        assertThat(observers).noneMatch(node -> node.status().chosenThrough().isBelow(missed));
    }

    private List<Node> startObservers(int from, int to) {
        table.openSession();
        IntStream.range(from, to).forEach(number -> table.start(new NodeId(number)));
        return IntStream.range(from, to).mapToObj(table::node).toList();
    }

    private void writeFor(int seconds) {
        for (int i = 0; i < 2 * seconds; i++) {
            var answer = table.president().submit(HARMLESS, WITHIN);
            table.advance(Duration.ofMillis(500));
            assertThat(answer).isCompleted();
        }
    }

    private NodeId president() {
        return table.president().status().self();
    }

    private static NodeId source(Node observer) {
        return observer.status().membership().source().orElseThrow();
    }
}
