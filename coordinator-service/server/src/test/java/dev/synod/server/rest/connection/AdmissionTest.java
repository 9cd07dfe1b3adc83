package dev.synod.server.rest.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.json.JsonMapper;

class AdmissionTest {

    private final Admission admission = new Admission(new HeapLimits(10_000, 800, 1, 1, 1, 1), new JsonMapper());

    /** Keep-alives wait for each other, so 10,000 sessions always have some 70 places at each of three nodes. */
    @Test
    void keepAlivesDoNotUseUpThePlacesThatAreLeftAfterSlowRequests() {
        serveSlowly(65);

        var keepAlives = enter(RequestPriority.KEEPING, 100);
        var ordinary = enter(RequestPriority.ORDINARY, 1_000);
        assertThat(ordinary).hasSize(64);

        keepAlives.forEach(ServedConnection::leave);
        assertThat(enter(RequestPriority.ORDINARY, 1_000)).isEmpty();
    }

    /** On a cold node, single requests are slow too. A lower limit would only refuse the next burst. */
    @Test
    void slowRequestsDoNotLowerTheLimitWhileThereAreFew() {
        var keepAlives = enter(RequestPriority.KEEPING, 100);
        serveSlowly(64);
        keepAlives.forEach(ServedConnection::leave);

        assertThat(enter(RequestPriority.ORDINARY, 1_000)).hasSize(400);
    }

    /** Their time is that of their clients. Otherwise those who read nothing would keep others out. */
    @Test
    void requestsOfDisconnectedClientsDoNotLowerTheLimit() {
        for (var unread : enter(RequestPriority.ORDINARY, 100)) {
            ReflectionTestUtils.setField(unread, "began", unread.began() - Duration.ofSeconds(2).toNanos());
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
        ReflectionTestUtils.setField(slow, "began", slow.began() - Duration.ofMillis(80).toNanos());
        for (int i = 0; i < 100; i++) {
            admission.served(slow, RequestPriority.ORDINARY);
        }
        entered.forEach(ServedConnection::leave);
    }

    /** Returns those that have got a place. */
    private List<ServedConnection> enter(RequestPriority priority, int requests) {
        var entered = new ArrayList<ServedConnection>();
        for (int i = 0; i < requests; i++) {
            var connection = new ServedConnection(() -> null);
            if (admission.enter(connection, priority)) {
                entered.add(connection);
            }
        }
        return entered;
    }
}
