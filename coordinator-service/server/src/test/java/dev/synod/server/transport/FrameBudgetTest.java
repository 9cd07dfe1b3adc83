package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which frame gets the room if there is not enough for all. */
final class FrameBudgetTest {

    private static final int MOST = 100_000;

    private final AtomicInteger lost = new AtomicInteger();
    private final FrameBudget budget = new FrameBudget(MOST, lost::incrementAndGet);

    @Test
    void aLargerFrameGivesWayAndStillEndsAtItsLastByte() {
        var huge = budget.begin(2 * MOST);

        var usual = budget.begin(MOST / 2);

        var bytes = Unpooled.wrappedBuffer(new byte[2 * MOST + 1]);
        assertThat(huge.read(bytes)).isTrue();
        assertThat(bytes.readableBytes()).isOne();
        assertThat(huge.end()).isEmpty();
        assertThat(budget.taken()).isEqualTo(MOST / 2);
        assertThat(usual.end()).isPresent();
        assertThat(lost).hasValue(1);
    }

    @Test
    void ofManyEqualFramesAtOnceTheFirstArrive() {
        var frames = Stream.generate(() -> budget.begin(MOST / 2)).limit(4).toList();

        assertThat(frames).map(frame -> frame.end().isPresent()).containsExactly(true, true, false, false);
        assertThat(budget.taken()).isZero();
        assertThat(lost).hasValue(2);
    }

    @Test
    void aSlowFrameGivesWayToALargerOne() {
        var slow = budget.begin(MOST / 2);
        while (slow.age() < FrameBudget.SLOW) {
            assertThat(budget.begin(MOST).end()).isEmpty();
        }

        assertThat(budget.begin(MOST).end()).isPresent();
        assertThat(slow.end()).isEmpty();
    }

    @Test
    void smallFramesAlwaysFindRoomAndDisplaceNobody() {
        var full = budget.begin(MOST);

        assertThat(budget.begin(FrameBudget.SMALL).end()).isPresent();
        assertThat(full.end()).isPresent();
    }
}
