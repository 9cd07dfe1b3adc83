package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.Relayed;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An observer, such as a sidecar, learns from a voter, but its link to the president is cut. */
@Tag("long")
class CutOffObserverTest {

    private static final Duration WITHIN = Duration.ofSeconds(2);
    private static final TopicName TOPIC = new TopicName("orders");
    private static final NodeId OBSERVER = new NodeId(4);

    private final Table table = new Table(3);
    private SessionId session;

    @BeforeEach
    void observe() {
        table.advance(Duration.ofSeconds(2));
        session = table.openSession();
        table.start(OBSERVER);
        table.advance(Duration.ofSeconds(5));
        assertThat(publish()).isInstanceOf(Answer.Done.class);
        table.cut(president(), OBSERVER);
    }

    @Test
    void itStillServesItsClients() {
        for (int i = 0; i < 20; i++) {
            assertThat(publish()).isInstanceOf(Answer.Done.class);
            assertThat(events()).isEqualTo(2 + i);
            table.advance(Duration.ofSeconds(1)); // longer than a detour lasts
        }
        assertThat(observer().status().ready()).isTrue();
    }

    @Test
    void aRequestThatIsPassedOnTwiceCountsOnce() {
        table.duplicate(message -> message instanceof Relayed);

        publish();
        table.advance(Duration.ofSeconds(1));

        assertThat(events()).isEqualTo(2);
    }

    /** A command counts as answered when the observer has applied it, so the detour seems dead for a while. */
    @Test
    void itKeepsItsDetourWhileDecreesComeLate() {
        publish();
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.Chosen late));
        var first = observer().submit(new Command.BreakLock(new LockName("a")), Duration.ofSeconds(10));
        table.advance(Duration.ofMillis(1_200));

        var read = observer().read(state -> 1, WITHIN);
        table.lose(message -> false);
        table.advance(Duration.ofMillis(350));

        assertThat(List.of(first, read)).allMatch(answer -> answer.getNow(null) instanceof Answer.Done);
    }

    @Test
    void itReachesTheNextPresidentDirectly() {
        publish();
        table.kill(president());
        table.advance(Duration.ofSeconds(3));
        table.lose(message -> message instanceof Relayed);

        assertThat(publish()).isInstanceOf(Answer.Done.class);
    }

    @Test
    void theDirectWayIsUsedAgainWhenItIsMended() {
        publish();
        table.mend(president(), OBSERVER);
        table.advance(Duration.ofSeconds(15));
        table.lose(message -> message instanceof Relayed);

        assertThat(publish()).isInstanceOf(Answer.Done.class);
    }

    @Test
    void itSoonFindsTheThirdVoterIfItsSourceFallsSilent() {
        var source = observer().status().membership().source().orElseThrow();

        table.silence(source);
        table.advance(Duration.ofSeconds(1));

        assertThat(observer().status().membership().source()).get().isNotIn(source, president());
    }

    /** Else it could ask nodes that are gone again and again, and find the only one that is left by luck. */
    @Test
    void itAsksEachMemberBeforeItAsksOneAgain() {
        for (int reachable = 1; reachable <= 7; reachable++) {
            var large = new Table(7);
            large.advance(Duration.ofSeconds(2));
            var late = new NodeId(8);
            for (int member = 1; member <= 7; member++) {
                if (member != reachable) {
                    large.cut(late, new NodeId(member));
                }
            }
            large.start(late);

            // Six members that do not answer, and a president that first sends it to them.
            large.advance(Duration.ofSeconds(18));

            assertThat(large.node(8).status().ready()).as("only node %d answers", reachable).isTrue();
        }
    }

    /** Each costs the president time. Only one that reaches nobody else may learn from it. */
    @Test
    void othersStayAwayFromThePresidentAlsoAfterTheirSourceWasRestarted() {
        for (int number = 5; number < 25; number++) {
            table.start(new NodeId(number));
        }
        table.advance(Duration.ofSeconds(1));
        var follower = table.all().stream()
                .filter(node -> node.status().role() == NodeStatus.Role.FOLLOWING)
                .map(node -> node.status().self())
                .findFirst()
                .orElseThrow();

        table.kill(follower);
        table.advance(Duration.ofSeconds(2));
        table.start(follower);
        table.advance(Duration.ofSeconds(20));

        assertThat(table.president().status().readers()).isZero();
    }

    private NodeId president() {
        return table.president().status().self();
    }

    private Node observer() {
        return table.node(OBSERVER.number());
    }

    private Answer<Outcome> publish() {
        var draft = new EventDraft("order.placed", Optional.empty(), EventContent.Json.of("{}"), List.of());
        var publishing = new Command.Publish(session, TOPIC, List.of(draft), Optional.empty());
        return table.wait(observer().submit(publishing, WITHIN));
    }

    private long events() {
        var answer = table.wait(observer().read(state -> state.topics().seen(TOPIC).last(), WITHIN));
        assertThat(answer).isInstanceOf(Answer.Done.class);
        return ((Answer.Done<Long>) answer).value();
    }
}
