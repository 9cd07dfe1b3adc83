package dev.synod.server.journal.jpa;

import static dev.synod.server.journal.jpa.Rows.memoryOf;
import static dev.synod.server.journal.jpa.Rows.promise;
import static dev.synod.server.journal.jpa.Rows.promises;
import static dev.synod.server.journal.jpa.Rows.snapshot;
import static dev.synod.server.journal.jpa.Rows.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.node.port.Journal;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.journal.Identity;
import dev.synod.server.journal.storage.JournalFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two processes never vote as one node: of all that opened its journal, only the last one writes. */
@Order(1) // takes long
@Tag("long")
@Tag("headline")
class FencingTest {

    private final Rows rows = Rows.inTheSharedDatabase();

    /** The node checks before most of its messages. To change the isolation level takes three more round trips. */
    @Test
    void aCheckOfTheOwnerEndsWithItsCommit() {
        try (var journal = rows.opened()) {
            journal.checkOwnership();

            assertThat(rows.postgres().ask("select query from pg_stat_activity where application_name like 'synod "
                            + rows.cluster() + "/%'"))
                    .contains("COMMIT")
                    .noneMatch(query -> query.contains("ISOLATION"));
        }
    }

    @Test
    void aProcessThatWasSupersededNeverWritesAgain() {
        try (var first = rows.opened()) {
            write(first, 1, 3);
            try (var second = rows.opened()) {
                var before = rows.all();

                first.append(promise(4));
                assertThatThrownBy(first::sync)
                        .isInstanceOf(JournalFailedException.class)
                        .hasMessageContaining("was taken over")
                        .hasMessageContaining("opening 2 owns it now, and this process was opening 1")
                        .hasMessageContaining("Run one process per node");
                assertThatThrownBy(first::sync).isInstanceOf(JournalFailedException.class);
                second.checkOwnership();
                assertThatThrownBy(first::checkOwnership).isInstanceOf(JournalFailedException.class);
                assertThatThrownBy(() -> first.append(promise(4))).isInstanceOf(JournalFailedException.class);
                assertThat(rows.all()).isEqualTo(before);

                write(second, 5, 6);
            }
            assertThatThrownBy(first::sync).isInstanceOf(JournalFailedException.class);
        }
        var told = new ArrayList<>(promises(1, 3));
        told.addAll(promises(5, 6));
        assertThat(rows.remembered()).isEqualTo(told);
    }

    @Test
    void norDoesItKeepASnapshotOrCompact() {
        try (var first = rows.opened();
                var second = rows.opened()) {
            // The snapshot is kept in time; compacting the journal to it comes too late.
            assertThat(second.storeSnapshot(snapshot(5, 100))).isTrue();
            try (var third = rows.opened()) {
                write(third, 1, 2);
                var before = rows.all();

                assertThatThrownBy(() -> first.storeSnapshot(snapshot(5, 100))).hasMessageContaining("was taken over");
                assertThatThrownBy(() -> second.compactTo(new Slot(5), promises(6, 7)))
                        .hasMessageContaining("was taken over");
                assertThat(rows.all()).isEqualTo(before);
            }
        }
    }

    @Test
    void norDoesItReadAsIfTheRowsWereItsOwn() {
        try (var first = rows.open();
                var second = rows.opened()) {
            write(second, 1, 2);
            assertThatThrownBy(() -> memoryOf(first)).hasMessageContaining("was taken over");
            assertThatThrownBy(first::snapshot).hasMessageContaining("was taken over");
        }
    }

    @Test
    void ofTenThatOpenAtOnceOneWrites() {
        var together = new CountDownLatch(1);
        // Not virtual threads: while they load classes, two of them can keep all others from running.
        try (var threads = Executors.newFixedThreadPool(10)) {
            List<CompletableFuture<JpaJournal>> opening = IntStream.range(0, 10)
                    .mapToObj(number -> CompletableFuture.supplyAsync(
                            () -> {
                                awaited(together);
                                return rows.open();
                            },
                            threads))
                    .toList();
            together.countDown();
            var journals = opening.stream().map(CompletableFuture::join).toList();

            assertThat(journals.stream().filter(FencingTest::writes)).hasSize(1);
            assertThat(rows.remembered()).hasSize(1);
            assertThat(rows.postgres().ask("select owner from synod_journal_node" + rows.ours()))
                    .containsExactly("11"); // ten, and the one that remembered
            journals.forEach(Journal::close);
        }
    }

    @Test
    void whatTheOldOneWasToldToBeDurableTheNewOneIsTold() {
        for (int round = 0; round < 5; round++) {
            var own = Rows.inTheSharedDatabase();
            try (var first = own.opened()) {
                var durable = new AtomicInteger();
                var writing = CompletableFuture.runAsync(() -> {
                    while (true) {
                        first.append(promise(durable.get() + 1));
                        assertThat(first.sync()).isTrue();
                        durable.incrementAndGet();
                    }
                });
                try (var second = own.open()) {
                    assertThatThrownBy(writing::join).hasRootCauseInstanceOf(JournalFailedException.class);
                    assertThat(memoryOf(second)).isEqualTo(promises(1, durable.get()));
                }
            }
        }
    }

    @Test
    void nodesOfOneClusterAndClustersOfOneDatabaseAreApart() {
        var other = new Identity(rows.cluster(), new NodeId(2));
        var elsewhere = Rows.inTheSharedDatabase();
        try (var first = rows.opened();
                var second = JpaJournal.open(rows.postgres().settings(), other);
                var third = elsewhere.opened()) {
            assertThat(memoryOf(second)).isEmpty();
            write(first, 1, 3);
            write(second, 11, 12);
            write(third, 21, 22);
            assertThat(second.storeSnapshot(snapshot(15, 10))).isTrue();
            assertThat(second.compactTo(new Slot(15), promises(16, 17))).isTrue();
            assertThat(first.snapshot()).isEmpty();
            write(first, 4, 4);
        }
        assertThat(rows.remembered()).isEqualTo(promises(1, 4));
        assertThat(elsewhere.remembered()).isEqualTo(promises(21, 22));
        try (var second = JpaJournal.open(rows.postgres().settings(), other)) {
            assertThat(second.snapshot()).hasValueSatisfying(snapshot -> assertThat(snapshot.through())
                    .isEqualTo(new Slot(15)));
            assertThat(memoryOf(second)).isEqualTo(promises(16, 17));
        }
    }

    private static boolean writes(JpaJournal journal) {
        try {
            journal.replay(record -> {});
            journal.append(promise(1));
            return journal.sync();
        } catch (JournalFailedException superseded) {
            assertThat(superseded).hasMessageContaining("was taken over");
            return false;
        }
    }

    private static void awaited(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }
}
