package dev.synod.server.rest;

import static dev.synod.server.rest.CallersUnderTest.bearer;
import static dev.synod.server.rest.CallersUnderTest.json;
import static dev.synod.server.rest.CallersUnderTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.Answer;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Requests that last end within seconds when their caller loses its token or its rights. */
@RestDoorTest
@Timeout(60)
class WithdrawnCallersTest {

    private static final String OPERATOR = bearer("operator", "operator-secret", "*:*:*");
    private static final Path FILE = CallersUnderTest.file(OPERATOR);

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    @DynamicPropertySource
    static void callers(DynamicPropertyRegistry registry) {
        registry.add("synod.security.callers", FILE::toString);
    }

    @BeforeEach
    void takeTheLock() throws IOException {
        CallersUnderTest.write(FILE, OPERATOR, bearer("shop", "shop-secret", "*:*:*"));
        Await.until("the caller is known", () -> http.send(with("shop-secret", http.to("/v1/locks").GET()))
                .status() == 200);
        http.send(with("operator-secret", json(http.to("/v1/locks/l/holds/h"), "PUT", "{\"ttl\":\"5m\"}"))).is(200);
    }

    @ParameterizedTest
    @CsvSource({"'', 401", "'locks:read:other', 403"})
    void whoseCallerMayNoLongerDoIt(String rights, int status) throws Exception {
        var stream = open(http.to("/v1/topics/synod.locks/stream").GET());
        var electionStream = open(http.to("/v1/elections/e/stream").GET());
        var ends = List.of(
                status(json(http.to("/v1/locks/l/holds/waiting"), "PUT", "{\"ttl\":\"1m\",\"wait\":\"50s\"}")),
                status(http.to("/v1/elections/e?wait=50s").GET()),
                status(http.to("/v1/topics/quiet/events?wait=50s").GET()));
        Await.until("it waits", () -> queue() == 1);
        var news = CompletableFuture.runAsync(() -> stream.body().forEach(line -> {}));
        var leaders = CompletableFuture.runAsync(() -> electionStream.body().forEach(line -> {}));
        assertThat(news.isDone() || leaders.isDone() || ends.stream().anyMatch(CompletableFuture::isDone)).isFalse();

        String shop = rights.isEmpty() ? "" : bearer("shop", "shop-secret", rights);
        CallersUnderTest.write(FILE, OPERATOR, shop);

        news.get(10, TimeUnit.SECONDS);
        leaders.get(10, TimeUnit.SECONDS);
        for (var end : ends) {
            assertThat(end.get(10, TimeUnit.SECONDS)).isEqualTo(status);
        }
        assertThat(queue()).isZero();
    }

    @Test
    void alsoWhileItWaitsForAPosition() throws Exception {
        var neverReached = new CompletableFuture<Answer<?>>();
        coordinator.answerNext(ScriptedCoordinator.Asked.CAUGHT_UP, neverReached);
        int asked = coordinator.asked();
        var end = status(http.to("/v1/locks/l").header("Synod-After", "" + (1L << 53)).GET());
        Await.until("it waits", () -> coordinator.asked() > asked);

        CallersUnderTest.write(FILE, OPERATOR);

        assertThat(end.get(10, TimeUnit.SECONDS)).isEqualTo(401);
    }

    private HttpResponse<Stream<String>> open(HttpRequest.Builder request) throws Exception {
        return http.client().send(with("shop-secret", request).build(), BodyHandlers.ofLines());
    }

    private CompletableFuture<Integer> status(HttpRequest.Builder request) {
        return http.client()
                .sendAsync(with("shop-secret", request).build(), BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode);
    }

    private int queue() {
        return http.send(with("operator-secret", http.to("/v1/locks/l").GET())).is(200).json().path("waiting").size();
    }
}
