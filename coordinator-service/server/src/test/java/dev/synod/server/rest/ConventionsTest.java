package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemType;
import dev.synod.node.port.Answer;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** What holds for every request: positions, and where reads are answered from. */
@RestDoorTest
class ConventionsTest {

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @Test
    void everyAnswerButToMalformedRequestsCarriesThePositionItIsBasedOn() {
        String lock = Http.unique("lock");
        String session = http.session();
        long granted = http.hold(lock, "a", session).is(200).position();

        assertThat(http.get("/v1/locks/" + lock).position()).isGreaterThanOrEqualTo(granted);
        assertThat(http.get("/v1/cluster").position()).isGreaterThanOrEqualTo(granted);
        assertThat(http.get("/v1/locks/" + lock).header("Cache-Control")).contains("no-store");
        assertThat(http.hold(lock, "b", session).is(ProblemType.LOCK_UNAVAILABLE).position()).isGreaterThan(granted);
        assertThat(http.get("/v1/locks/" + lock + "/holds/x").is(ProblemType.NO_SUCH_HOLD).position())
                .isGreaterThan(granted);
        assertThat(http.delete("/v1/locks/" + lock + "/holds/a").is(204).position()).isGreaterThan(granted);
        assertThat(http.get("/v1/nothing").header("Synod-Position")).isEmpty();
    }

    @Test
    void aRequestAfterAPositionIsAnsweredOnceThatIsLearned() {
        long granted = http.hold(Http.unique("lock"), "a", http.session()).is(200).position();

        var after = http.send(http.to("/v1/locks/l?consistency=local").header("Synod-After", "" + granted).GET());

        assertThat(after.is(200).position()).isGreaterThanOrEqualTo(granted);
    }

    @Test
    void aRequestAfterAPositionNeverReachedIsRefusedInTime() {
        long began = System.nanoTime();

        http.send(http.to("/v1/locks/l").header("Synod-After", "" + (1L << 53)).GET()).is(ProblemType.NOT_CAUGHT_UP);

        assertThat(System.nanoTime() - began).isBetween(4_500_000_000L, 15_000_000_000L);
    }

    @Test
    void aRequestTakesNoLongerThanItsClientListens() {
        String session = http.session();
        String lock = Http.unique("lock");
        http.hold(lock, "a", session).is(200);
        assertThat(coordinator.lastWithin()).isEqualTo(Duration.ofSeconds(5));
        String hold = "/v1/locks/" + lock + "/holds/b";
        var wait = BodyPublishers.ofString("{\"session\":\"" + session + "\",\"wait\":\"30s\"}");
        long began = System.nanoTime();

        http.send(http.to("/v1/locks/" + lock).header("Synod-Timeout", "800ms").GET()).is(200);
        assertThat(coordinator.lastWithin()).isBetween(Duration.ofMillis(1), Duration.ofMillis(800));
        http.send(http.to("/v1/locks/" + lock).header("Synod-Timeout", "1h").GET()).is(200);
        assertThat(coordinator.lastWithin()).isEqualTo(Duration.ofSeconds(5));
        http.send(http.to(hold).header("Content-Type", "application/json").header("Synod-Timeout", "300ms").PUT(wait))
                .is(ProblemType.LOCK_UNAVAILABLE);
        http.send(http.to("/v1/elections/e?wait=30s").header("Synod-Timeout", "300ms").GET()).is(200);
        http.send(http.to("/v1/elections/e/stream").header("Synod-Timeout", "300ms").GET()).is(200);

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(20));
        http.get(hold).is(ProblemType.NO_SUCH_HOLD);
    }

    @Test
    void aLocalReadAsksNobody() {
        coordinator.forget();
        coordinator.answerNext(ScriptedCoordinator.Asked.READ, new Answer.NoQuorum<>());

        http.get("/v1/locks/l?consistency=local").is(200);
        http.get("/v1/sessions?consistency=local").is(200);

        http.get("/v1/locks/l?consistency=linearizable").is(ProblemType.NO_QUORUM);
    }

    @Test
    void aHeadRequestIsAnsweredWithoutABody() {
        var answered = http.send(http.to("/v1/locks/l").method("HEAD", BodyPublishers.noBody()));

        assertThat(answered.is(200).response().body()).isEmpty();
    }
}
