package dev.synod.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Who gets a slot that becomes free, and who is refused? */
class AdmissionQueueTest {

    /** Half of the slots are for ordinary requests, and seven for keep-alives. */
    private final Admission admission = new Admission(new HeapLimits(100, 8, 1, 1, 1));

    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final AdmissionQueue queue = new AdmissionQueue(loop.eventLoop(), admission);
    private final List<RequestSlot> slots = new ArrayList<>();
    private final List<String> decided = new ArrayList<>();

    @Test
    void theOldestRequestGetsItBeforeANewOne() {
        fill(4);
        ask("first", RequestPriority.ORDINARY);
        ask("second", RequestPriority.ORDINARY);

        slots.getFirst().leave();
        ask("new", RequestPriority.ORDINARY);

        assertThat(decided).containsExactly("first admitted");
    }

    @Test
    void aMoreImportantRequestGetsItAlthoughAnotherCameFirst() {
        fill(7);
        ask("read", RequestPriority.ORDINARY);
        ask("keep-alive", RequestPriority.KEEPING);

        slots.subList(0, 4).forEach(RequestSlot::leave);
        queue.serve();

        assertThat(decided).containsExactly("keep-alive admitted");
    }

    @Test
    void aSlotThatAThreadFreesIsFoundWithoutAFurtherRequest() {
        fill(4);
        ask("read", RequestPriority.ORDINARY);

        slots.getFirst().startWaiting();
        loop.advanceTimeBy(25, TimeUnit.MILLISECONDS);
        loop.runPendingTasks();

        assertThat(decided).containsExactly("read admitted");
    }

    @Test
    void aRequestIsRefusedAtOnceIfTheQueueIsFull() {
        fill(4);
        for (int request = 1; request <= 9; request++) {
            ask("read " + request, RequestPriority.ORDINARY);
        }

        assertThat(decided).containsExactly("read 9 refused");
    }

    private void fill(int count) {
        while (slots.size() < count) {
            slots.add(TakenPlaces.slot());
            admission.enter(slots.getLast(), RequestPriority.OPERATING);
        }
    }

    private void ask(String name, RequestPriority priority) {
        queue.enter(TakenPlaces.slot(), priority, hasSlot -> decided.add(name + (hasSlot ? " admitted" : " refused")));
    }
}
