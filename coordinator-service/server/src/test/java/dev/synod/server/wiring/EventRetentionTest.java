package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.event.TopicTable;
import dev.synod.node.Node;
import dev.synod.node.NodeLoop;
import dev.synod.node.SingleNode;
import dev.synod.node.port.Answer;
import dev.synod.node.port.MemoryJournal;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The window of events that the settings want comes into the replicated state, and is proposed once. */
@Timeout(60)
class EventRetentionTest {

    private static final TopicTable.Window WANTED = new TopicTable.Window(7, 7_000);

    private final Node node = new Node(
            SingleNode.settings(Duration.ofMillis(10), Duration.ofMillis(50)),
            new NodePorts(
                    MemoryJournal.ofTemporaryCluster(),
                    (to, message) -> {},
                    NodeClock.MACHINE,
                    bound -> ThreadLocalRandom.current().nextLong(bound),
                    Runnable::run));

    private TopicTable.Window window() {
        return node.readLocally(state -> state.topics().window()).join() instanceof Answer.Done<TopicTable.Window> done
                ? done.value()
                : TopicTable.Window.STANDARD;
    }

    @Test
    void isProposedByThePresidentUntilTheStateHasItAndThenNoMore() {
        try (var loop = new NodeLoop(node, cause -> {})) {
            loop.start();
            var events = new EventRetention(node, Optional.of(WANTED));
            while (!window().equals(WANTED)) {
                events.look();
                LockSupport.parkNanos(1_000_000);
            }
            for (int look = 0; look < 50; look++) {
                events.look();
                LockSupport.parkNanos(1_000_000);
            }
            var settled = node.status().appliedThrough();
            for (int look = 0; look < 50; look++) {
                events.look();
                LockSupport.parkNanos(1_000_000);
            }

            assertThat(node.status().appliedThrough()).isEqualTo(settled);
            assertThat(window()).isEqualTo(WANTED);
        }
    }

    @Test
    void isLeftAloneWhereTheSettingsSayNothing() {
        try (var loop = new NodeLoop(node, cause -> {})) {
            loop.start();
            var events = new EventRetention(node, Optional.empty());
            for (int look = 0; look < 50; look++) {
                events.look();
                LockSupport.parkNanos(1_000_000);
            }

            assertThat(window()).isEqualTo(TopicTable.Window.STANDARD);
        }
    }
}
