package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A voter hears the president, but the president does not hear it. Are its clients served? */
class UnheardVoterTest {

    private static final Duration WITHIN = Duration.ofSeconds(2);
    private static final TopicName TOPIC = new TopicName("orders");

    private final Table table = new Table(5);
    private NodeId president;
    private NodeId voter;
    private List<NodeId> others;
    private SessionId session;

    @BeforeEach
    void cut() {
        table.advance(Duration.ofSeconds(2));
        session = table.openSession();
        president = table.president().status().self();
        var followers = table.others(table.president()).stream().map(node -> node.status().self()).toList();
        voter = followers.getFirst();
        others = followers.subList(1, 4);
        table.cutOneWay(voter, president);
    }

    @Test
    void eachCommandIsDoneOnceAndThePresidentStays() {
        var ballot = table.president().status().ballot();

        for (int count = 1; count <= 30; count++) {
            publish();
            assertThat(events()).isEqualTo(count);
            table.advance(Duration.ofSeconds(1));
        }

        assertThat(table.president().status().ballot()).isEqualTo(ballot);
    }

    @Test
    void aReadFindsTheOnlyWayThatWorks() {
        table.kill(others.get(0));
        table.cutOneWay(voter, others.get(1));

        assertThat(events()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anIdleVoterLeavesARelayThatHasDied(boolean isDirectWayMended) {
        others.subList(1, 3).forEach(other -> table.cutOneWay(voter, other));
        publish();
        table.mend(voter, isDirectWayMended ? president : others.get(1));

        table.kill(others.get(0));
        table.advance(Duration.ofMillis(500));

        var read = table.node(voter.number()).read(state -> true, Duration.ofMillis(100));
        assertThat(table.wait(read)).isInstanceOf(Answer.Done.class);
    }

    /** The president answers on the route of the last request. So probes must not reach it together. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRouteThatBringsNoAnswersBackIsNotTaken(int other) {
        table.cutOneWay(others.get(other), voter);

        assertThat(events()).isZero();
    }

    /** The answer to one route's probe then comes back on the next route. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aLateAnswerDoesNotSpeakForARouteThatBringsNone(int other) {
        table.cutOneWay(others.get(other), voter);
        table.delay(Duration.ofMillis(60));
        events();

        for (int count = 0; count < 10; count++) {
            var read = table.node(voter.number()).read(state -> true, Duration.ofMillis(500));
            assertThat(table.wait(read)).isInstanceOf(Answer.Done.class);
        }
    }

    @Test
    void aVoterOnADetourLearnsTheDecreesThatItHasMissed() {
        publish();
        table.cutOneWay(president, voter);
        table.wait(table.node(president.number()).submit(event(), WITHIN));
        table.mend(voter, president);
        table.cutOneWay(voter, president);

        assertThat(events()).isEqualTo(2);
    }

    /** The missed decrees need several answers. A request is repeated only until it is known how long one takes. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aVoterOnSlowLinksDoesNotAskForDecreesThatAreOnTheirWay(boolean isOnDetour) {
        publish();
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.CatchUp request));
        table.cutOneWay(president, voter);
        for (int count = 0; count < 24; count++) {
            table.wait(LargeEvents.publish(table.president(), session, "large", 4));
        }
        table.mend(voter, president);
        if (isOnDetour) {
            table.cutOneWay(voter, president);
        }
        var requests = new ArrayList<Message.CatchUp>();
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.CatchUp it) && !requests.add(it));
        table.delay(Duration.ofMillis(80));

        table.advance(Duration.ofSeconds(3));

        assertThat(events()).isEqualTo(1);
        assertThat(requests.stream().filter(request -> !request.equals(requests.getFirst())))
                .hasSizeGreaterThan(1)
                .doesNotHaveDuplicates();
    }

    @Test
    void aSuccessorAsksTheFormerPresidentItselfForWhatItHasMissed() {
        others.subList(1, 3).forEach(other -> table.cutOneWay(voter, other));
        publish();
        table.kill(others.get(0));
        table.cut(president, voter);
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.ChosenThrough news));
        table.wait(table.node(president.number()).submit(event(), WITHIN));
        table.mend(voter, president);
        others.forEach(other -> table.mend(voter, other));

        var unused = table.node(president.number()).handOver(Optional.of(voter), WITHIN);
        table.advance(Duration.ofMillis(200));

        assertThat(table.node(voter.number()).status().role()).isEqualTo(NodeStatus.Role.PRESIDING);
    }

    /** The former president is still heard, because it reports its slow disk to all voters. */
    @Test
    void aNewPresidentIsAskedForMissedDecreesInsteadOfTheDeadRelayToTheOldOne() {
        others.subList(1, 3).forEach(other -> table.cutOneWay(voter, other));
        publish();
        table.kill(others.get(0));
        others.forEach(other -> table.mend(voter, other));
        table.cutOneWay(president, voter);
        table.wait(table.node(president.number()).submit(event(), WITHIN));
        table.mend(voter, president);
        table.cutOneWay(voter, president);

        table.slowDown(president, Duration.ofMillis(250));
        for (int count = 0; count < 20; count++) {
            table.wait(table.node(others.get(1).number()).submit(event(), WITHIN));
            table.advance(Duration.ofMillis(200));
        }

        var successor = table.president().status();
        assertThat(successor.self()).isIn(others);
        assertThat(table.node(voter.number()).status().appliedThrough()).isEqualTo(successor.appliedThrough());
    }

    @Test
    void aSearchEndsWithItsPresidency() {
        table.mend(voter, president);
        table.lose(message -> message instanceof PeerMessage.ReadFrom);
        var read = table.node(voter.number()).read(state -> true, WITHIN);
        table.wait(table.node(president.number()).handOver(Optional.of(voter), WITHIN));
        assertThat(table.wait(read)).isInstanceOf(Answer.Done.class);
        var relayed = recordRelayed();

        table.advance(Duration.ofSeconds(2));

        assertThat(relayed).isEmpty();
    }

    @Test
    void onlyTheFirstRequestWaits() {
        publish();

        for (int count = 0; count < 30; count++) {
            var answer = table.node(voter.number()).submit(event(), Duration.ofMillis(100));
            table.advance(Duration.ofSeconds(1));
            assertThat(answer.join()).isInstanceOf(Answer.Done.class);
        }
    }

    @Test
    void aVoterWithoutRequestsStopsItsSearch() {
        others.forEach(other -> table.cut(voter, other));
        table.wait(table.node(voter.number()).submit(event(), WITHIN));
        table.advance(Duration.ofSeconds(15));
        others.forEach(other -> table.mend(voter, other));
        var relayed = recordRelayed();

        table.advance(Duration.ofSeconds(2));

        assertThat(relayed).isEmpty();
    }

    @Test
    void aDetourThatFailsIsLeft() {
        publish();

        others.forEach(other -> table.cut(voter, other));
        table.mend(voter, president);

        publish();
        assertThat(events()).isEqualTo(2);
    }

    @Test
    void theDirectWayIsUsedAgainWhenItIsMended() {
        publish();
        table.mend(voter, president);
        table.advance(Duration.ofSeconds(11));
        var relayed = recordRelayed();

        publish();

        assertThat(relayed).isEmpty();
    }

    /** A detour would only add to the load of a busy cluster. */
    @Test
    void aPresidentThatIsOnlySlowWithCommandsCausesNoDetour() {
        table.mend(voter, president);
        var relayed = recordRelayed();
        table.lose(message -> message instanceof PeerMessage.Forward);

        assertThat(table.wait(table.node(voter.number()).submit(event(), WITHIN))).isNotInstanceOf(Answer.Done.class);

        assertThat(relayed).isEmpty();
    }

    private List<PeerMessage> recordRelayed() {
        var relayed = new ArrayList<PeerMessage>();
        table.duplicate(message -> message instanceof PeerMessage.Relayed && relayed.add(message));
        return relayed;
    }

    private Command event() {
        var draft = new EventDraft("order.placed", Optional.empty(), EventContent.Json.of("{}"), List.of());
        return new Command.Publish(session, TOPIC, List.of(draft), Optional.empty());
    }

    private void publish() {
        assertThat(table.wait(table.node(voter.number()).submit(event(), WITHIN))).isInstanceOf(Answer.Done.class);
    }

    private long events() {
        var answer = table.wait(table.node(voter.number()).read(state -> state.topics().seen(TOPIC).last(), WITHIN));
        assertThat(answer).isInstanceOf(Answer.Done.class);
        return ((Answer.Done<Long>) answer).value();
    }
}
