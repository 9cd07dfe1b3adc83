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

    private final SimulatedDisk disk = new SimulatedDisk();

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

    private FileJournal open(Executor background, JournalSizes sizes) {
        var journal = FileJournal.open(Desk.DIRECTORY, Desk.IDENTITY, new JournalOptions(disk, background, sizes));
        assertThat(memoryOf(journal)).isEmpty();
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
