package dev.synod.server.journal;

import static dev.synod.server.journal.Desk.memoryOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.paxos.Effect.Persist;
import dev.synod.server.journal.file.JournalOptions;
import dev.synod.server.journal.file.JournalSizes;
import dev.synod.server.journal.storage.SimulatedDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.extension.ExtendWith;

/** What other threads write for the journal does not hold up the thread that writes votes. */
@ExtendWith(Quiet.class)
@Timeout(value = 30, threadMode = ThreadMode.SEPARATE_THREAD)
class BackgroundWritesTest {

    private static final int MIB = 1 << 20;
    private static final JournalSizes LARGE = new JournalSizes(MIB, 1024);

    /** Half a file, and what a sector or a header adds. */
    private static final int PART = MIB / 2 + 1024;

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void theNextSegmentIsSyncedInParts() {
        try (FileJournal journal = open(Runnable::run, LARGE)) {
            long before = disk.used();
            for (int slot = 1; slot <= 6; slot++) {
                journal.append(Desk.vote(slot, 100_000));
                assertThat(journal.sync()).isTrue();
            }
            assertThat(disk.used()).isEqualTo(before + MIB);
            assertThat(disk.takeLargestForce()).isBetween(MIB / 2, PART);
        }
    }

    @Test
    void aSnapshotIsSyncedInParts() {
        try (FileJournal journal = open(Runnable::run, Desk.SMALL)) {
            assertThat(journal.storeSnapshot(Desk.snapshotOf(7, MIB))).isTrue();
            assertThat(disk.takeLargestForce()).isBetween(MIB / 2, PART);
        }
    }

    @Test
    void aSegmentThatIsNeededNowIsSyncedAtOnce() {
        FileJournal.open(Desk.DIRECTORY, Desk.IDENTITY, new JournalOptions(disk, Runnable::run, LARGE)).close();
        assertThat(disk.takeLargestForce()).isEqualTo(MIB);
    }

    @Test
    void aSyncThatWaitsForTheNextSegmentReturnsIfTheDiskGetsFull() {
        disk.limit(3L * Desk.SMALL.segment() / 2);
        try (FileJournal journal = open(whenThisThreadWaits(), Desk.SMALL)) {
            List<Persist> votes = Desk.votesInThreeSegments();
            var synced = new ArrayList<Boolean>();
            for (Persist vote : votes) {
                journal.append(vote);
                synced.add(journal.sync());
            }
            assertThat(synced).startsWith(true).endsWith(false);

            disk.limit(Long.MAX_VALUE);
            assertThat(journal.sync()).isTrue();
            assertThat(new Desk(disk.copy()).remembered()).isEqualTo(votes);
        }
    }

    @Test
    void aLargeFileIsNotBegunIfItWillNotFit() {
        try (FileJournal journal = open(Runnable::run, LARGE)) {
            disk.tellSpace();
            disk.limit(disk.used() + MIB - 1);
            assertThat(journal.storeSnapshot(Desk.snapshotOf(7, MIB))).isFalse();
            assertThat(disk.takeLargestForce()).isZero();

            journal.append(Desk.vote(1, MIB));
            int before = disk.operations();
            assertThat(journal.sync()).isFalse();
            assertThat(disk.operations() - before).as("operations on the disk").isLessThan(5);

            disk.limit(disk.used() + 2 * MIB);
            assertThat(journal.sync()).isTrue();
        }
    }

    private FileJournal open(Executor background, JournalSizes sizes) {
        var journal = FileJournal.open(Desk.DIRECTORY, Desk.IDENTITY, new JournalOptions(disk, background, sizes));
        assertThat(memoryOf(journal)).isEmpty();
        disk.takeLargestForce(); // of the first segment
        return journal;
    }

    /** Runs each task in a thread of its own, as soon as the calling thread waits for something. */
    private static Executor whenThisThreadWaits() {
        Thread caller = Thread.currentThread();
        return work -> Thread.ofPlatform().daemon().start(() -> {
            await().until(() -> caller.getState() == Thread.State.WAITING);
            work.run();
        });
    }
}
