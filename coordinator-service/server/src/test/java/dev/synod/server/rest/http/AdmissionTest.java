package dev.synod.server.rest.http;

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
        var slow = enter(RequestPriority.ORDINARY, 1).getFirst();
        ReflectionTestUtils.setField(slow, "began", slow.began() - Duration.ofMillis(80).toNanos());
        for (int i = 0; i < 100; i++) {
            admission.served(slow, RequestPriority.ORDINARY);
        }
        slow.leave();

        var keepAlives = enter(RequestPriority.KEEPING, 100);
        var ordinary = enter(RequestPriority.ORDINARY, 1_000);
        assertThat(ordinary).hasSize(64);

        keepAlives.forEach(ServedConnection::leave);
        assertThat(enter(RequestPriority.ORDINARY, 1_000)).isEmpty();
    }

    @Test
    void ordinaryRequestsLeaveHalfOfThePlacesHoweverManyKeepAlivesThereAre() {
        enter(RequestPriority.KEEPING, 390);

        assertThat(enter(RequestPriority.ORDINARY, 1_000)).hasSize(10);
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
