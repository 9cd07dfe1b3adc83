package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.testreport.Await;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestPropertySource;

/**
 * Does an instance count each request once, and measure those that need not wait? An answer can arrive before it is
 * counted. So this class has its own server, and each test has its own endpoint there.
 */
@RestDoorTest
@TestPropertySource(properties = "synod.test.server=meters")
class RequestMetersTest {

    private static final String HOLD = "/v1/locks/{lock}/holds/{hold}";

    @Autowired
    private Http http;

    @Autowired
    private MeterRegistry registry;

    private double requests(String method, String endpoint) {
        return registry.find("synod.http.requests").tags("method", method, "endpoint", endpoint).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    private long measured(String method, String endpoint) {
        return registry.find("synod.http.request").tags("method", method, "endpoint", endpoint).timers().stream()
                .mapToLong(Timer::count)
                .sum();
    }

    /** The second is answered by Spring MVC. */
    @Test
    void aRequestIsCountedAndMeasuredOnceHoweverItIsAnswered() {
        http.get("/v1/locks/a").is(200);
        http.get("/v1/locks/a%62").is(200);

        Await.until("both are counted", () -> requests("GET", "/v1/locks/{lock}") == 2);
        Await.until("both are measured", () -> measured("GET", "/v1/locks/{lock}") == 2);
        assertThat(registry.find("synod.http.request").tag("endpoint", "/v1/locks/{lock}").timers())
                .allMatch(timer -> timer.max(TimeUnit.SECONDS) > 0 && timer.max(TimeUnit.SECONDS) < 60);
    }

    @Test
    void aRequestThatWaitsForALockIsCountedAndNotMeasured() {
        String lock = Http.unique("lock");
        http.hold(lock, "first", http.session()).is(200);
        Await.until("the holder is measured", () -> measured("PUT", HOLD) == 1);
        String body = "{\"session\":\"" + http.session() + "\",\"wait\":\"100ms\"}";

        http.put("/v1/locks/" + lock + "/holds/second", body).is(ProblemType.LOCK_UNAVAILABLE);

        Await.until("it is counted", () -> requests("PUT", HOLD) == 2);
        assertThat(measured("PUT", HOLD)).isEqualTo(1);
    }
}
