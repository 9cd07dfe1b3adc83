package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.AskPart;
import dev.synod.node.port.PeerMessage.Follow;
import dev.synod.node.port.PeerMessage.Part;
import dev.synod.node.port.PeerMessage.PresidentNews;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A node fetches a snapshot of many parts while the network fails. It must catch up soon afterwards, and must not flood
 * its peers meanwhile. The simulation cannot show this, since its snapshots have one part.
 */
@Tag("long")
class InterruptedTransferTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration FAST = Duration.ofMillis(5);

    /** Ten for each heartbeat. */
    private static final int REQUESTS_IN_A_STEP = 20;

    private final Table table = new Table(3, 3, LargeEvents.snapshotAfter(1 << 20));
    private final SessionId session = table.openSession();
    private final NodeId president = table.president().status().self();
    private final NodeId voter = table.others(table.president()).getFirst().status().self();
    private final NodeId third = table.others(table.president()).getLast().status().self();
    private Predicate<PeerMessage> lost = message -> false;
    private int requests;

    @BeforeEach
    void writeWhileAVoterIsAway() {
        table.kill(voter);
        for (int topic = 0; topic < 6; topic++) {
            assertThat(table.wait(publish(president, "full" + topic, 5))).isInstanceOf(Answer.Done.class);
        }
        table.advance(Duration.ofSeconds(1));
        table.delay(FAST);
        table.lose(message -> {
            requests += message instanceof Follow ? 1 : 0;
            return lost.test(message);
        });
    }

    /** The peer then sends the first part again and again, which once kept the node waiting for ever. */
    @Test
    void itAsksAgainAfterManyRequestsWereLost() {
        lost = AskPart.class::isInstance;
        table.start(voter);
        advance(Duration.ofSeconds(30));

        lost = message -> false;

        assertThat(timeToCatchUp(voter)).isLessThan(WITHIN);
    }

    /** Each answer of the other voter once caused two more requests, until the snapshot was there. */
    @Test
    void anEmptyNodeThatHearsTwoNodesStaysWithOne() {
        returnEmptyWithoutGettingASnapshot();

        tellVoter(third, president);
        advance(Duration.ofSeconds(2));

        assertThat(requests).as("requests in the last step").isLessThanOrEqualTo(1);
    }

    @Test
    void nodesThatTakeEachOtherForThePresidentAreNotAskedWithoutPause() {
        returnEmptyWithoutGettingASnapshot();
        requests = 0;

        for (int round = 0; round < 50; round++) {
            tellVoter(president, third);
            tellVoter(third, president);
        }
        table.settle();

        assertThat(requests).isLessThan(REQUESTS_IN_A_STEP);
    }

    /** News of slots that the node lacks causes a request too, and each request causes news. */
    @Test
    void norAreTheyIfTheyKnowMoreThanTheNode() {
        returnEmptyWithoutGettingASnapshot();
        requests = 0;

        for (int round = 0; round < 50; round++) {
            tellVoter(president, third, new Slot(5));
            tellVoter(third, president, new Slot(5));
        }
        table.settle();

        assertThat(requests).isLessThan(REQUESTS_IN_A_STEP);
    }

    @Test
    void aDamagedSnapshotIsSoonFetchedAgain() {
        var parts = new AtomicInteger();
        lost = message -> {
            if (message instanceof Part part && part.offset() > 0 && parts.incrementAndGet() == 1) {
                Arrays.fill(part.bytes(), (byte) 7);
            }
            return false;
        };
        table.start(new NodeId(4));

        assertThat(timeToCatchUp(new NodeId(4))).isLessThan(WITHIN);
    }

    /** The source keeps one snapshot only. The node once waited 5 s for the rest of the old one. */
    @Test
    void itTurnsAtOnceToANewerSnapshotOfItsSource() {
        var observer = new NodeId(4);
        lost = message -> message instanceof Part part && part.offset() > 0;
        table.start(observer);
        advance(Duration.ofMillis(500));
        for (int topic = 0; topic < 6; topic++) {
            assertThat(table.wait(publish(president, "more" + topic, 5))).isInstanceOf(Answer.Done.class);
        }

        lost = message -> false;

        assertThat(timeToCatchUp(observer)).isLessThan(Duration.ofSeconds(2));
    }

    /** A source whose wrong state was replaced may have other bytes for the same slot. */
    @Test
    void partsOfAnotherSizeDoNotKeepADownloadAlive() {
        var parts = new ArrayList<Part>();
        lost = message -> message instanceof Part part && parts.add(part);
        var observer = new NodeId(4);
        table.start(observer);
        advance(Duration.ofSeconds(1));
        var first = parts.getFirst();
        var node = table.node(observer.number());
        var source = node.status().membership().source().orElseThrow();

        node.received(source, new Part(first.through(), 0, first.size() + 1, first.bytes()));
        lost = message -> false;

        assertThat(timeToCatchUp(observer)).isLessThan(Duration.ofSeconds(12));
    }

    private void returnEmptyWithoutGettingASnapshot() {
        lost = Part.class::isInstance;
        table.loseDisk(voter);
        table.start(voter);
        advance(Duration.ofSeconds(3));
    }

    private void tellVoter(NodeId from, NodeId presiding) {
        tellVoter(from, presiding, Slot.ZERO);
    }

    private void tellVoter(NodeId from, NodeId presiding, Slot announced) {
        var news = new PresidentNews(Optional.of(new Ballot(1, presiding)), announced, 0);
        table.node(voter.number()).received(from, news);
    }

    /** For more of them: {@code -Dsynod.transfers=1000}. */
    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("synod.transfers", 20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void afterRandomFaultsItCatchesUp(int seed) {
        var random = new SplittableRandom(seed);
        var learner = startLearner(seed % 4);
        for (int phases = random.nextInt(1, 6); phases > 0; phases--) {
            disturb(random, learner);
        }
        table.delay(FAST);
        lost = message -> false;

        assertThat(timeToCatchUp(learner)).isLessThan(Duration.ofSeconds(12));
    }

    /** Returns the voter with its disk or without, an observer, or a new member. */
    private NodeId startLearner(int kind) {
        if (kind == 1) {
            table.loseDisk(voter);
        }
        table.start(voter);
        if (kind < 2) {
            return voter;
        }
        var other = new NodeId(4);
        if (kind == 3) {
            var added = table.president().administer(new AdminRequest.Add(other, "host:7172"), WITHIN);
            assertThat(table.wait(added)).isInstanceOf(Answer.Done.class);
        }
        table.start(other);
        return other;
    }

    private void disturb(SplittableRandom random, NodeId learner) {
        double loss = List.of(0.0, 0.3, 1.0).get(random.nextInt(3));
        lost = message -> (message instanceof AskPart && random.nextDouble() < loss)
                || (message instanceof Part && random.nextDouble() < loss / 3);
        table.delay(Duration.ofMillis(List.of(50, 150, 400, 900).get(random.nextInt(4))));
        var others = table.others(table.node(learner.number()));
        var other = others.get(random.nextInt(others.size())).status().self();
        var time = Duration.ofMillis(random.nextInt(500, 8_000));
        switch (random.nextInt(5)) {
            case 0 -> {
                table.kill(other);
                advance(time);
                table.start(other);
            }
            case 1 -> {
                table.cut(learner, other);
                advance(time);
                table.mend(learner, other);
            }
            case 2 -> {
                for (int topic = 0; topic < 4; topic++) {
                    var unused = publish(other, "full" + topic, 5); // causes a newer snapshot, if it succeeds
                }
                advance(time);
            }
            default -> advance(time);
        }
    }

    /** Gives up after a minute. */
    private Duration timeToCatchUp(NodeId learner) {
        long wanted = table.all().stream().mapToLong(InterruptedTransferTest::applied).max().orElseThrow();
        var time = Duration.ZERO;
        while (applied(table.node(learner.number())) < wanted && time.toMinutes() < 1) {
            advance(STEP);
            time = time.plus(STEP);
        }
        return time;
    }

    private static long applied(Node node) {
        return node.status().appliedThrough().number();
    }

    private void advance(Duration time) {
        for (long steps = time.dividedBy(STEP); steps > 0; steps--) {
            requests = 0;
            table.advance(STEP);
            assertThat(requests).as("requests to learn, in " + STEP).isLessThan(REQUESTS_IN_A_STEP);
        }
    }

    private CompletableFuture<Answer<Outcome>> publish(NodeId at, String topic, int events) {
        return LargeEvents.publish(table.node(at.number()), session, topic, events);
    }
}
