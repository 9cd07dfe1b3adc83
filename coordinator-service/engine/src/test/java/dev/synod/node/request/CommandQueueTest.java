package dev.synod.node.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.request.CommandQueue.Admitted;
import dev.synod.paxos.MessageLimits;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandQueueTest {

    private static final int LARGE = MessageLimits.SMALL + 1;

    private final CommandQueue<String> queue = new CommandQueue<>();

    @Test
    void smallCommandsDoNotWaitForLargeOnesWhichHaveTheirTurns() {
        queue.add("large 1", 1 << 20);
        queue.add("large 2", 1 << 20);
        for (int number = 1; number <= 400; number++) {
            queue.add("small", 1);
        }

        var order = Stream.generate(() -> queue.next(Admitted.ALL)).limit(402).map(Optional::orElseThrow).toList();

        assertThat(order.indexOf("large 1")).isBetween(100, 300);
        assertThat(order.indexOf("large 2")).isEqualTo(401);
    }

    @Test
    void aLargeCommandIsFollowedByOneSmallOneForEachKilobyteButNeverDelaysAnUrgentOne() {
        queue.add("first", 2 * MessageLimits.SMALL);
        queue.next(Admitted.ALL);
        Stream.of("A", "B").forEach(large -> queue.add(large, LARGE));
        Stream.of("a", "b", "c", "d").forEach(small -> queue.add(small, 1));
        assertThat(Stream.generate(() -> queue.next(Admitted.ALL).orElseThrow()).limit(4))
                .containsExactly("a", "b", "A", "c");

        queue.addUrgent("expiry", 1);

        assertThat(Stream.generate(() -> queue.next(Admitted.ALL).orElseThrow()).limit(3))
                .containsExactly("expiry", "B", "d");
    }

    @Test
    void largeCommandsKeepTheirPlacesWhileOnlySmallOnesMayGo() {
        queue.add("one", LARGE);
        queue.add("two", MessageLimits.SMALL);
        queue.add("three", MessageLimits.SMALL);
        queue.add("four", LARGE);
        queue.addUrgent("zero", LARGE);

        assertThat(queue.next(Admitted.NONE)).isEmpty();
        assertThat(queue.next(Admitted.SMALL)).contains("two");
        assertThat(queue.next(Admitted.ALL)).contains("three");
        assertThat(queue.next(Admitted.ALL)).contains("zero");
        assertThat(queue.next(Admitted.ALL)).contains("one");
        assertThat(queue.has(Admitted.SMALL)).isFalse();
        assertThat(queue.next(Admitted.SMALL)).isEmpty();
        assertThat(queue.next(Admitted.ALL)).contains("four");
        assertThat(queue.has(Admitted.ALL)).isFalse();
    }

    @Test
    void urgentCommandsGoFirstInTheOrderInWhichTheyCame() {
        queue.add("a client's", 1);
        queue.addUrgent("an old expiry", 1);
        queue.addUrgent("a new expiry", 1);

        assertThat(queue.urgent()).isEqualTo(2);
        assertThat(Stream.generate(() -> queue.next(Admitted.ALL).orElseThrow()).limit(3))
                .containsExactly("an old expiry", "a new expiry", "a client's");
    }

    @Test
    void whatIsRemovedDoesNotWaitAnyMore() {
        long one = queue.add("one", LARGE);
        long two = queue.add("two", 1);
        queue.add("three", 1);

        queue.remove(one);
        queue.remove(two);
        queue.remove(two);

        assertThat(queue.size()).isOne();
        assertThat(queue.next(Admitted.ALL)).contains("three");
    }
}
