package dev.synod.node.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.node.HandClock;
import dev.synod.node.ReplayableJournal;
import dev.synod.node.metrics.NodeCounters;
import dev.synod.node.port.NodePorts;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Effect.KnownChosen;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.Promised;
import dev.synod.paxos.Effect.Send;
import dev.synod.paxos.Message.ChosenThrough;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What may be sent while the journal's own thread syncs. The test plays that thread. */
class JournalWriterTest {

    private static final long MILLISECOND = 1_000_000;
    private static final long HEARTBEAT = 50 * MILLISECOND;
    private static final long PATIENCE = 8 * HEARTBEAT;

    private final ArrayDeque<Runnable> thread = new ArrayDeque<>();
    private Runnable onSync = () -> {};
    private long syncTakes = 2 * MILLISECOND;
    private long now;
    private int wakes;
    private final ReplayableJournal journal = new ReplayableJournal(() -> {
        now += syncTakes;
        onSync.run();
    });
    private final DiskSpeed speed = new DiskSpeed(PATIENCE, new NodeCounters(), 0);
    private final JournalWriter writer = new JournalWriter(
            new NodePorts(journal, (to, message) -> {}, new HandClock(() -> now), bound -> 0, Runnable::run),
            speed,
            HEARTBEAT,
            nanos -> speed.synced(now, nanos),
            () -> wakes++);

    JournalWriterTest() {
        journal.syncIn(thread::add);
    }

    @Test
    void aMessageWaitsForTheRecordsBeforeItAndForNoLaterOne() {
        beginSyncInThread();
        writer.hold(message(1)); // has no record of its own
        writer.append(promise(2));
        writer.hold(message(2));
        assertThat(writer.isDue(false)).isFalse();
        assertThat(writer.takeSendable()).isEmpty();

        endSync();
        assertThat(wakes).isOne();
        assertThat(writer.takeSendable()).containsExactly(message(1));

        writer.persist(false);
        assertThat(writer.takeSendable()).isEmpty();
        endSync();
        assertThat(writer.takeSendable()).containsExactly(message(2));
    }

    @Test
    void theJournalGetsNoRecordDuringASyncAndAllAfterItInTheirOrder() {
        beginSyncInThread();
        var before = records();
        writer.append(promise(2));
        writer.append(new KnownChosen(new Slot(1)));
        assertThat(records()).isEqualTo(before);
        assertThatThrownBy(() -> writer.compactTo(new Slot(1), List.of())).hasMessageContaining("during a sync");

        endSync();

        assertThat(records()).endsWith(promise(1), promise(2), new KnownChosen(new Slot(1)));
    }

    @Test
    void theLoopGoesOnWhileSyncsAreNotSlowEnoughForAHandOver() {
        syncTakes = PATIENCE / 2;
        beginSyncInThread();

        now += syncTakes;

        assertThat(speed.isSlow()).isFalse();
        assertThat(writer.isDue(false)).isFalse();
    }

    @Test
    void theLoopWaitsForASlowSyncAndItHappensOnce() {
        beginSyncInThread();
        writer.hold(message(1));
        now += PATIENCE / 2 + 1;

        assertThat(writer.isDue(false)).isTrue();
        writer.persist(false);
        assertThat(writer.takeSendable()).containsExactly(message(1));

        journal.append(promise(2));
        long before = now;
        thread.remove().run();
        assertThat(now).as("the time, which a second sync would advance").isEqualTo(before);
    }

    @Test
    void aFailureInTheThreadEndsTheLoopAndSendsNothing() {
        beginSyncInThread();
        writer.hold(message(1));
        var failure = new IllegalStateException("the disk failed");
        onSync = () -> {
            throw failure;
        };

        assertThatThrownBy(this::endSync).isSameAs(failure);
        assertThat(writer.takeSendable()).isEmpty();
    }

    @Test
    void aDiskThatBecomesFullDuringASyncLosesNoRecord() {
        beginSyncInThread();
        writer.hold(message(1));
        writer.append(promise(2));
        journal.setFull(true);
        endSync();
        assertThat(writer.isDiskFull()).isTrue();
        assertThat(writer.takeSendable()).isEmpty();

        journal.setFull(false);
        now += HEARTBEAT;

        assertThat(writer.persist(false)).isTrue();
        assertThat(records()).endsWith(promise(1), promise(2));
    }

    @Test
    void theLoopSyncsItselfIfSomeSyncsAreShortOrAllAreVeryLong() {
        for (int sync = 1; sync <= 50; sync++) {
            syncTakes = sync % 5 == 0 ? MILLISECOND / 5 : 2 * MILLISECOND;
            syncOnce();
        }
        assertThat(thread).isEmpty();
        syncTakes = PATIENCE / 2 + 1;
        beginSyncInThread(); // the first one may have been a single pause
        endSync();
        for (int sync = 1; sync <= 50; sync++) {
            syncOnce();
        }

        assertThat(thread).isEmpty();
    }

    @Test
    void afterAPauseOfAFastDiskItsThreadSyncsForAWhile() {
        syncTakes = 60 * MILLISECOND;
        syncOnce();

        syncTakes = MILLISECOND / 5;
        int inThread = 0;
        for (int sync = 1; sync <= 100; sync++) {
            syncOnce();
            if (!thread.isEmpty()) {
                inThread++;
                endSync();
            }
        }

        assertThat(inThread).isEqualTo(32);
    }

    private void syncOnce() {
        writer.append(promise(1));
        writer.persist(false);
    }

    private void beginSyncInThread() {
        for (int syncs = 0; thread.isEmpty(); syncs++) {
            assertThat(syncs).as("syncs in the loop").isLessThan(10);
            syncOnce();
        }
    }

    private void endSync() {
        thread.remove().run();
        assertThat(writer.isDue(false)).isTrue();
        writer.persist(false);
    }

    private List<Persist> records() {
        var records = new ArrayList<Persist>();
        journal.replay(records::add);
        return records;
    }

    private static Persist promise(long round) {
        return new Promised(new Ballot(round, new NodeId(1)));
    }

    private static Send message(long number) {
        return new Send(new NodeId(2), new ChosenThrough(new Ballot(1, new NodeId(1)), new Slot(number)));
    }
}
