package dev.synod.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.test.util.ReflectionTestUtils;

class AdmissionTest {

    private final Admission admission = new Admission(new HeapLimits(10_000, 800, 1, 1, 1));

    /** Keep-alives wait for each other, so 10,000 sessions always have some 70 places at each of three nodes. */
    @Test
    void keepAlivesDoNotUseUpThePlacesThatAreLeftAfterSlowRequests() {
        serveSlowly(65);

        var keepAlives = enter(RequestPriority.KEEPING, 100);
        var ordinary = enter(RequestPriority.ORDINARY, 1_000);
        assertThat(ordinary).hasSize(64);

        keepAlives.forEach(RequestSlot::leave);
        assertThat(enter(RequestPriority.ORDINARY, 1_000)).isEmpty();
    }

    /** On a cold node, single requests are slow too. A lower limit would only refuse the next burst. */
    @Test
    void slowRequestsDoNotLowerTheLimitWhileThereAreFew() {
        var keepAlives = enter(RequestPriority.KEEPING, 100);
        serveSlowly(64);
        keepAlives.forEach(RequestSlot::leave);

        assertThat(enter(RequestPriority.ORDINARY, 1_000)).hasSize(400);
    }

    /** Their time is that of their clients. Otherwise those who read nothing would keep others out. */
    @Test
    void requestsOfDisconnectedClientsDoNotLowerTheLimit() {
        for (var unread : enter(RequestPriority.ORDINARY, 100)) {
            ReflectionTestUtils.setField(unread, "began", System.nanoTime() - Duration.ofSeconds(2).toNanos());
            unread.disconnect();
            admission.served(unread, RequestPriority.ORDINARY);
            unread.leave();
        }

        assertThat(enter(RequestPriority.ORDINARY, 1_000)).hasSize(400);
    }

    @Test
    void ordinaryRequestsLeaveHalfOfThePlacesHoweverManyKeepAlivesThereAre() {
        enter(RequestPriority.KEEPING, 390);

        assertThat(enter(RequestPriority.ORDINARY, 1_000)).hasSize(10);
    }

    /** Serves 100 slow requests while so many ordinary ones have a place. */
    private void serveSlowly(int atOnce) {
        var entered = enter(RequestPriority.ORDINARY, atOnce);
        var slow = entered.getFirst();
        ReflectionTestUtils.setField(slow, "began", System.nanoTime() - Duration.ofMillis(80).toNanos());
        for (int i = 0; i < 100; i++) {
            admission.served(slow, RequestPriority.ORDINARY);
        }
        entered.forEach(RequestSlot::leave);
    }

    /** Returns those that have got a place. */
    private List<RequestSlot> enter(RequestPriority priority, int requests) {
        var entered = new ArrayList<RequestSlot>();
        for (int i = 0; i < requests; i++) {
            var connection = TakenPlaces.slot();
            if (admission.enter(connection, priority)) {
                entered.add(connection);
            }
        }
        return entered;
    }
}
