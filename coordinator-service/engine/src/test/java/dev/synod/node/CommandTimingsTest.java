package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.node.metrics.CommandTimings;
import dev.synod.node.port.NodePorts;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Does a node know where the time of its clients' commands goes? */
class CommandTimingsTest {

    private static final long MILLISECOND = 1_000_000;

    private long nanos;
    private long wallAhead;
    private final Node node = new Node(
            SingleNode.settings(Duration.ofMillis(50), Duration.ofMillis(400)),
            new NodePorts(
                    new ReplayableJournal(() -> nanos += 5 * MILLISECOND),
                    (to, message) -> {},
                    new HandClock(() -> nanos, () -> nanos + wallAhead),
                    bound -> bound / 2,
                    Runnable::run));
    private final CommandTimings timings = node.counters().commands();

    @BeforeEach
    void preside() {
        while (!node.status().ready()) {
            assertThat(nanos).isLessThan(1_000 * MILLISECOND);
            nanos += MILLISECOND;
            node.turn();
        }
    }

    /** Submits a command that waits in the mailbox, and whose client then keeps the loop for 1 ms. */
    private void submit(long waits) {
        var unused = node.submit(new Command.BreakLock(new LockName("ledger")), Duration.ofSeconds(5))
                .thenRun(() -> nanos += MILLISECOND);
        nanos += waits;
        node.turn();
    }

    @Test
    void theTimeOfACommandIsTheSumOfItsParts() {
        submit(3 * MILLISECOND);

        assertThat(timings.queue().sum()).isEqualTo(3 * MILLISECOND);
        assertThat(timings.consensus().sum()).isEqualTo(5 * MILLISECOND);
        assertThat(timings.apply().sum()).isEqualTo(MILLISECOND);
        assertThat(timings.total().sum()).isEqualTo(9 * MILLISECOND);
        assertThat(Arrays.stream(timings.total().counts()).sum()).isOne();
    }

    @Test
    void aCommandThatIsAnsweredWithTheOthersOfItsBatchCountsForItself() {
        var unused = node.submit(new Command.BreakLock(new LockName("early")), Duration.ofSeconds(5));
        nanos += 2 * MILLISECOND;
        submit(3 * MILLISECOND);

        assertThat(timings.queue().sum()).isEqualTo((5 + 3) * MILLISECOND);
        assertThat(timings.total().sum()).isEqualTo((5 + 3 + 2 * 5 + 2 * 1) * MILLISECOND);
    }

    /** The wall clock tells when a command arrived; the monotonic one bounds the error. */
    @Test
    void aWallClockThatJumpsCostsAtMostATurn() {
        node.turn();
        var unused = node.submit(new Command.BreakLock(new LockName("ledger")), Duration.ofSeconds(5));
        nanos += 3 * MILLISECOND;
        wallAhead = Duration.ofHours(1).toNanos();
        node.turn();
        assertThat(timings.queue().sum()).isEqualTo(3 * MILLISECOND);

        var later = node.submit(new Command.BreakLock(new LockName("ledger")), Duration.ofSeconds(5));
        wallAhead = 0;
        node.turn();
        assertThat(later).isCompleted();
        assertThat(timings.queue().sum()).isEqualTo(3 * MILLISECOND);
    }
}
