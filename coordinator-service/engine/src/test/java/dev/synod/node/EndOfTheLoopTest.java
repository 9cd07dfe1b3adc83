package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.coordination.Command;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Founders;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EndOfTheLoopTest {

    private static final NodeId PEER = new NodeId(2);

    /** Reads the machine's clock. A turn does that first, in the thread that runs it. */
    private static final class ObservedClock implements NodeClock {

        private final Thread test = Thread.currentThread();
        private volatile Thread loop = test;
        private volatile Runnable onRead = () -> {};
        private volatile Runnable onReadInLoop = () -> {};

        @Override
        public long nanos() {
            if (Thread.currentThread() == test) {
                onRead.run();
            } else {
                loop = Thread.currentThread();
                onReadInLoop.run();
            }
            return System.nanoTime();
        }

        @Override
        public Instant wall() {
            return Instant.now();
        }
    }

    private final ObservedClock clock = new ObservedClock();
    private final Node node = withoutTurnsOfItsOwn(clock);
    private final NodeLoop loop = new NodeLoop(node, failure -> {});

    private static Node withoutTurnsOfItsOwn(NodeClock clock) {
        var pace = new NodeSettings.Pace(Duration.ofSeconds(100), Duration.ofSeconds(400));
        var settings = NodeSettings.founding(
                new NodeId(1), Founders.addresses(3), pace, NodeSettings.Limits.STANDARD);
        var ports = new NodePorts(new ReplayableJournal(), (to, message) -> {}, clock, bound -> 0, Runnable::run);
        return new Node(settings, ports);
    }

    /** A turn that waits for a lock or a sync uses up the wake-up that was meant for the sleep after it. */
    @Test
    void itDoesNotSleepAfterATurnDuringWhichItWasClosed() throws InterruptedException {
        var closing = Thread.ofPlatform().daemon().unstarted(loop::close);
        clock.onReadInLoop = () -> {
            clock.onReadInLoop = () -> {};
            closing.start();
            while (closing.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            LockSupport.parkNanos(1);
        };
        loop.startAsDaemon();
        while (closing.getState() == Thread.State.NEW) {
            Thread.onSpinWait();
        }

        assertThat(closing.join(Duration.ofSeconds(10))).isTrue();
    }

    /** The end answers requests from the state that the turn changes, and afterwards the journal is closed. */
    @Test
    void itWaitsForATurnInAnotherThread() {
        var hasEnded = new CompletableFuture<Boolean>();
        clock.onRead = () -> {
            if (!hasEnded.isDone()) {
                hasEnded.complete(endsSoon(Thread.ofPlatform().start(loop::close)));
            }
        };
        loop.shareTurnsWith(Runnable::run);
        loop.start();

        var message = new PeerMessage.Consensus(new Message.Prepare(new Ballot(1, PEER), new Slot(1)));
        while (!hasEnded.isDone() && !Thread.currentThread().isInterrupted()) {
            if (clock.loop.getState() == Thread.State.TIMED_WAITING) { // then this thread runs the turn
                node.received(PEER, message);
            }
            LockSupport.parkNanos(100_000);
        }

        assertThat(hasEnded.getNow(true)).as("the loop has ended while this thread was within a turn").isFalse();
    }

    @Test
    void itAnswersAllRequestsAlsoIfTheDiskBreaksDuringAHandOver() {
        var table = new Table(3);
        var session = table.openSession();
        var president = table.president();
        var closed = president.submit(new Command.CloseSession(session), Duration.ofSeconds(5));
        var handedOver = president.handOver(Optional.empty(), Duration.ofSeconds(1));
        table.journal(president.status().self()).breakDisk();
        assertThatThrownBy(president::turn).hasMessage("the disk is broken");

        president.end();

        assertThat(handedOver).isCompletedWithValue(false);
        assertThat(closed).isCompleted();
    }

    private static boolean endsSoon(Thread closing) {
        try {
            return closing.join(Duration.ofMillis(300));
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }
}
