package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.snapshot.SnapshotSender;
import dev.synod.paxos.MessageLimits;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A voter returns so late that it needs a snapshot. Its disk has room for votes, but not for that. */
@Tag("long")
class NoRoomForSnapshotTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final TopicName BULK = new TopicName("bulk");
    private static final Command HARMLESS = new Command.BreakLock(new LockName("a"));

    private final Table table = new Table(
            3,
            3,
            new NodeSettings.Limits(
                    20_000, 512, 2_048, 20_000, new NodeSettings.Ledger(50_000, 1 << 20, 10_000), 8,
                    new MessageLimits(1 << 16, 1 << 18)));
    private final AtomicInteger downloads = new AtomicInteger();
    private final SessionId session = table.openSession();
    private final NodeId late = table.others(table.president()).getFirst().status().self();

    @BeforeEach
    void returnWithoutRoom() {
        table.kill(late);
        assertThat(publishForTenSeconds()).isEqualTo(100);
        table.lose(message -> message instanceof PeerMessage.AskPart ask
                && ask.offset() == SnapshotSender.PART_BYTES
                && downloads.incrementAndGet() < 0);
        table.journal(late).refuseSnapshots();
        table.start(late);
        table.advance(Duration.ofSeconds(30));
    }

    @Test
    void itDownloadsTheSnapshotOnlyOnce() {
        assertThat(downloads).hasValue(1);
    }

    /** A president waits for a member that learns, so that the ledger does not run away from it. */
    @Test
    void theOthersDoNotWaitForIt() {
        assertThat(publishForTenSeconds()).isEqualTo(100);
    }

    @Test
    void itSaysThatItsDiskIsFull() {
        assertThat(node().status().storage().diskFull()).isTrue();
        assertThat(table.wait(node().submit(HARMLESS, WITHIN)))
                .isInstanceOfSatisfying(
                        Answer.NotServing.class, refused -> assertThat(refused.reason()).contains("disk is full"));
    }

    @Test
    void itCatchesUpWhenThereIsRoom() {
        publishForTenSeconds();

        table.journal(late).takeSnapshots();
        table.advance(Duration.ofSeconds(15));

        assertThat(node().status().storage().diskFull()).isFalse();
        assertThat(table.wait(node().submit(HARMLESS, WITHIN))).isInstanceOf(Answer.Done.class);
    }

    @Test
    void itAlsoWaitsIfThereIsRoomForTheSnapshotAlone() {
        table.journal(late).setCompacting(false);
        table.journal(late).takeSnapshots();
        table.advance(Duration.ofSeconds(30));
        assertThat(downloads).hasValue(1);
        assertThat(node().status().storage().diskFull()).isTrue();

        table.journal(late).setCompacting(true);
        table.advance(Duration.ofSeconds(6));

        assertThat(table.wait(node().submit(HARMLESS, WITHIN))).isInstanceOf(Answer.Done.class);
    }

    /** Each observer draws its source, so some of them try this node first. */
    @Test
    void observersLearnFromOtherNodes() {
        var observers = IntStream.rangeClosed(10, 17).mapToObj(NodeId::new).toList();
        observers.forEach(table::start);
        table.advance(Duration.ofSeconds(10));

        assertThat(observers).allSatisfy(observer -> assertThat(table.node(observer.number()).status().appliedThrough())
                .isEqualTo(table.president().status().appliedThrough()));
    }

    @Test
    void itTakesALaterSnapshotIfThatIsSmallEnough() {
        table.journal(late).setRoomForSnapshots(500_000);
        for (int time = 0; time < 20; time++) {
            table.wait(table.president().submit(new Command.DeleteTopic(BULK), WITHIN));
            publish(10);
        }
        table.advance(Duration.ofSeconds(15));

        assertThat(table.wait(node().submit(HARMLESS, WITHIN))).isInstanceOf(Answer.Done.class);
    }

    /** The president then stops to propose before any ledger is so full that its node takes no more decrees. */
    @Test
    void thePresidentAlsoSaysSoIfItHasNoRoomForItsOwnSnapshot() {
        table.all().forEach(node -> table.journal(node.status().self()).refuseSnapshots());

        assertThat(publish(300)).isLessThan(200);

        assertThat(table.president().status().storage().diskFull()).isTrue();
    }

    private Node node() {
        return table.node(late.number());
    }

    private int publishForTenSeconds() {
        return publish(100);
    }

    /** Publishes 20 kB ten times a second. Returns how many of these events were confirmed within that tenth. */
    private int publish(int times) {
        var draft = new EventDraft("bulk", Optional.empty(), new EventContent.Json(new byte[20_000]), List.of());
        var publish = new Command.Publish(session, BULK, List.of(draft), Optional.empty());
        int confirmed = 0;
        for (int time = 0; time < times; time++) {
            var answer = table.president().submit(publish, WITHIN);
            table.advance(Duration.ofMillis(100));
            confirmed += answer.isDone() && answer.join() instanceof Answer.Done ? 1 : 0;
        }
        return confirmed;
    }
}
