package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ClaimRequest;
import dev.synod.api.Run;
import dev.synod.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The newest firing of a forgotten job holds for all new jobs. So no caller may make that a time far ahead. */
class FutureFiringsTest {

    private static final Instant FAR = Instant.parse("9999-01-01T00:00:00Z");

    private final People people = new People();
    private final String session = people.session("p");

    private Result<Run> claim(String job, Instant firing) {
        var body = new ClaimRequest(Optional.of(session), Optional.empty(), Optional.empty());
        return people.runs().claim(job, firing.toString(), body, people.request());
    }

    @Test
    void onlySoManyDeletedJobsMayHaveRunInTheFuture() {
        var kept = people.claim("kept", FAR, session);
        for (int i = 0; i < 1_000; i++) {
            people.finish(people.claim("job-" + i, FAR, session), "succeeded", "");
            people.done(people.runs().delete("job-" + i, people.request()));
        }

        assertThat(claim("one-more", FAR)).isInstanceOfSatisfying(Result.Failed.class, refused -> {
            assertThat(refused.problem().status()).isEqualTo(429);
            assertThat(refused.problem().detail()).contains("in the future", "clock");
        });
        assertThat(people.done(claim("kept", FAR))).as("a repeated claim").isEqualTo(kept);
        assertThat(claim("due", people.now())).isInstanceOf(Result.Ok.class);
        assertThat(claim("clock-ahead", people.now().plus(Duration.ofMinutes(1)))).isInstanceOf(Result.Ok.class);
    }
}
