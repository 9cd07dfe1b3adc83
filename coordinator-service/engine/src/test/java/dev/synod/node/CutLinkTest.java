package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage.Relayed;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Only the link between the president and another voter is cut: a third voter passes their requests and answers on. */
class CutLinkTest {

    private static final Duration WITHIN = Duration.ofSeconds(1);
    private static final TopicName TOPIC = new TopicName("orders");

    private final Table table = new Table(3);
    private Node president;
    private Node cutOff;
    private Ballot ballot;
    private SessionId session;

    @BeforeEach
    void cut() {
        table.advance(Duration.ofSeconds(2));
        president = table.president();
        ballot = president.status().ballot();
        cutOff = table.others(president).getFirst();
        session = open();
        table.cut(id(president), id(cutOff));
        table.advance(Duration.ofSeconds(3));
    }

    @Test
    void clientsOfBothAreServed() {
        for (int i = 0; i < 20; i++) {
            for (Node node : table.all()) {
                assertThat(publish(node)).isInstanceOf(Answer.Done.class);
                assertThat(read(node)).isInstanceOf(Answer.Done.class);
            }
        }
        assertThat(cutOff.status().ready()).isTrue();
        assertThat(table.president().status().ballot()).as("nobody else had to preside").isEqualTo(ballot);
    }

    @Test
    void anOperatorCanAskThere() {
        var asked = cutOff.administer(new AdminRequest.Transfer(Optional.of(id(third()))), Duration.ofSeconds(5));

        assertThat(table.wait(asked)).isInstanceOfSatisfying(
                Answer.Done.class, done -> assertThat(done.value()).isEqualTo(new AdminDecision.Accepted()));
    }

    /** The president knows the request by its origin, not by the voter that passed it on. */
    @Test
    void aRequestThatArrivesOnBothWaysCountsOnce() {
        table.duplicate(message -> message instanceof Relayed);

        publish(cutOff);
        table.advance(Duration.ofSeconds(1));

        assertThat(events()).isEqualTo(1);
    }

    @Test
    void theDirectWayIsUsedAgainWhenItIsMended() {
        table.mend(id(president), id(cutOff));
        table.advance(Duration.ofSeconds(1));
        table.lose(message -> message instanceof Relayed);

        assertThat(publish(cutOff)).isInstanceOf(Answer.Done.class);
    }

    /** What the third voter has heard of a president must not keep the two from electing another one. */
    @Test
    void aDeadPresidentIsReplaced() {
        table.kill(id(president));
        table.advance(Duration.ofSeconds(3));

        assertThat(publish(cutOff)).isInstanceOf(Answer.Done.class);
        assertThat(publish(third())).isInstanceOf(Answer.Done.class);
    }

    private Node third() {
        return table.others(cutOff).stream().filter(node -> node != president).findFirst().orElseThrow();
    }

    private static NodeId id(Node node) {
        return node.status().self();
    }

    private SessionId open() {
        var opened = table.wait(president.submit(
                new Command.OpenSession(new ProcessName("shop"), Duration.ofMinutes(5), Map.of(), Optional.empty()),
                WITHIN));
        return ((Outcome.SessionOpened) ((Answer.Done<Outcome>) opened).value()).session().id();
    }

    private Answer<Outcome> publish(Node node) {
        var draft = new EventDraft(
                "order.placed",
                Optional.empty(),
                new EventContent.Json("{}".getBytes(StandardCharsets.UTF_8)),
                List.of());
        return table.wait(node.submit(
                new Command.Publish(session, TOPIC, List.of(draft), Optional.empty()), WITHIN));
    }

    private Answer<Long> read(Node node) {
        return table.wait(node.read(state -> state.topics().seen(TOPIC).last(), WITHIN));
    }

    private long events() {
        return ((Answer.Done<Long>) read(president)).value();
    }
}
