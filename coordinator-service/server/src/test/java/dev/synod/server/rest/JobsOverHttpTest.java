package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.api.Timetable;
import dev.synod.service.explanation.JobClock;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Schedules, requests and retries over HTTP, with Spring's cron expressions. */
@RestDoorTest
class JobsOverHttpTest {

    private static final String NIGHTLY = "cron 0 30 2 * * * in Europe/Berlin";
    private static final String FIRING = "2026-01-01T01:30:00Z";

    @Autowired
    private Http http;

    @Autowired
    private JobClock clock;

    private final String name = Http.unique("job");
    private final String job = "/v1/jobs/" + name;
    private final String run = job + "/runs/" + FIRING;
    private String session = "";

    @BeforeEach
    void declare() {
        session = http.session();
        var uses = "{\"uses\":[{\"kind\":\"schedule\",\"name\":\"%s\",\"value\":\"%s\"}]}".formatted(name, NIGHTLY);
        http.post("/v1/sessions/" + session + "/names", uses).is(204);
    }

    private Http.Answered request(String more) {
        return http.post(job + "/run-requests", "{\"firing\":\"%s\"%s}".formatted(FIRING, more));
    }

    private Http.Answered claim(String by, String more) {
        return http.put(run, "{\"session\":\"%s\"%s}".formatted(by, more));
    }

    private Http.Answered end(Http.Answered claimed, String outcome, String more) {
        long token = claimed.number("fencingToken");
        var body = "{\"fencingToken\":%d,\"outcome\":\"%s\"%s}".formatted(token, outcome, more);
        return http.post(run + "/outcome", body);
    }

    @Test
    void aDeclaredJobIsKnownBeforeItsFirstRunAndAfterItsLastInstance() {
        assertThat(http.get(job).is(200).number("instances")).isEqualTo(1);
        http.delete("/v1/sessions/" + session).is(204);

        var known = http.get(job).is(200);

        assertThat(known.text("schedule")).isEqualTo(NIGHTLY);
        assertThat(known.text("nextFiring")).matches(".*T0[01]:30:00Z");
        assertThat(known.number("instances")).isZero();
        http.delete(job).is(204);
        http.get(job).is(ProblemType.NOT_FOUND);
        http.post(job + "/run-requests", "{}").is(ProblemType.NOT_FOUND);
    }

    @Test
    void aRequestEndsTheWaitOfTheInstancesAndOneOfThemGetsIt() {
        var waiting = CompletableFuture.supplyAsync(() -> http.get(job + "/due-runs?wait=60s").is(200));

        long position = request(",\"reason\":\"the bank is back\"").is(200).number("position");

        assertThat(waiting.join().json().at("/runs/0/request").asLong()).isEqualTo(position);
        var claimed = claim(session, ",\"request\":" + position).is(200);
        claim(http.session(), ",\"request\":" + position).is(ProblemType.ALREADY_CLAIMED);
        assertThat(request("").is(ProblemType.ALREADY_CLAIMED).text("detail")).contains("running now");
        end(claimed, "succeeded", "").is(200);
        assertThat(request("").is(ProblemType.ALREADY_CLAIMED).text("detail")).contains("Use force");
        long forced = request(",\"force\":true").is(200).number("position");
        assertThat(claim(session, ",\"request\":" + forced).is(200).number("forcedRepeats")).isEqualTo(1);
    }

    @Test
    void aRetryIsShownWithItsFiringUntilItIsCancelled() {
        end(claim(session, "").is(200), "failed", ",\"retries\":2,\"retryPause\":\"1h\"").is(200);

        assertThat(http.get(job + "/firings").is(200).json().at("/firings/0/waiting/retry").asInt()).isEqualTo(1);
        assertThat(http.get(job + "/due-runs").is(200).json().at("/runs/0/delayMillis").asLong())
                .isBetween(3_500_000L, 3_600_000L);
        http.delete(job + "/run-requests/" + FIRING).is(204);
        assertThat(http.get(job + "/due-runs").is(200).json().path("runs")).isEmpty();
    }

    @Test
    void wrongFieldsAreNamed() {
        var claimed = claim(session, "").is(200);

        assertInvalid(end(claimed, "succeeded", ",\"retries\":2"), "only with the outcome failed");
        assertInvalid(end(claimed, "failed", ",\"retries\":101"), "1 to 100");
        assertInvalid(end(claimed, "failed", ",\"retryPause\":\"1s\""), "only with retries");
        assertInvalid(claim(session, ",\"force\":true"), "only with repeats");
        assertInvalid(http.get(job + "/due-runs?catchUp=all"), "must be recent, last, or a duration");
        assertInvalid(http.post(job + "/run-requests", "{\"firing\":\"2026-01-01T02:30:00Z\"}"), "it is " + FIRING);
    }

    private static void assertInvalid(Http.Answered answer, String said) {
        assertThat(answer.is(ProblemType.INVALID_REQUEST).response().body()).contains(said);
    }

    /** Berlin has no 02:30 on 29 March 2026, so that firing is due when the clocks have jumped. */
    @Test
    void theFiringsOfSeveralSchedulesAreFoundBackwards() {
        var times = Timetable.read(NIGHTLY + "; every PT48H", clock.cron()).orElseThrow();

        assertThat(times.newest(Instant.EPOCH, Instant.parse("2026-03-30T00:30:00Z"), 4))
                .map(Instant::toString)
                .containsExactly(
                        "2026-03-30T00:30:00Z", "2026-03-30T00:00:00Z", "2026-03-29T01:00:00Z", "2026-03-28T01:30:00Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nightly", "cron in UTC", "cron 0 61 * * * * in UTC", "cron @DAILY in X", "every PT0S"})
    void anyOtherTextHasNoFirings(String text) {
        assertThat(Timetable.read(text, clock.cron())).isEmpty();
    }
}
