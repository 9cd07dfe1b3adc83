package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.paxos.NodeId;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class DuplicatesTest {

    private static final NodeId THREE = new NodeId(3);

    private final AtomicLong nanos = new AtomicLong();
    private final Duplicates duplicates = new Duplicates(nanos::get);

    private void greet(long... processes) {
        LongStream.of(processes).forEach(process -> duplicates.greeted(THREE, process));
    }

    @Test
    void twoProcessesThatGreetInTurnAreFoundUntilOneStops() {
        greet(7, 9, 7);
        assertThat(duplicates.nodes()).containsExactly(THREE);

        nanos.addAndGet(Duplicates.REMEMBERED.toNanos() + 1);
        greet(7);
        assertThat(duplicates.nodes()).isEmpty();
    }

    @Test
    void restartsAndNewConnectionsAreNoDuplicates() {
        greet(7, 7, 9, 9, 11);

        assertThat(duplicates.nodes()).isEmpty();
    }

    @Test
    void neitherIsTheWayBackToAReleaseThatDoesNotNameItsProcess() {
        greet(0, 7, 0, 9, 0);

        assertThat(duplicates.nodes()).isEmpty();
    }
}
