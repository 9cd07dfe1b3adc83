package dev.synod.server.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.http.TakenPlaces;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/** What common HTTP clients send is understood. */
@RestDoorTest
class UsualClientsTest {

    @Autowired
    private Http http;

    @Autowired
    private ConfigurableApplicationContext server;

    /** Spring's client does not tell the length of its JSON, and writes a request in three parts. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3_000})
    void mayComeInChunksAndNeedNoPlaceForLargeBodies(int padding) {
        var request = RestClient.create()
                .put()
                .uri(http.to("/v1/locks/" + Http.unique("lock") + "/holds/a").build().uri())
                .header("Padding", "x".repeat(padding))
                .contentType(MediaType.APPLICATION_JSON)
                .body(Map.of("session", http.session()));

        try (var _ = TakenPlaces.ofLargeRequests((WebServerApplicationContext) server)) {
            assertThat(request.retrieve().body(String.class)).contains("\"held\"");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/json;charset=UTF-8", "application/json; charset=utf-8"})
    void mayNameTheirCharset(String type) throws IOException, InterruptedException {
        var request = http.to("/v1/locks/" + Http.unique("lock") + "/holds/a")
                .headers("Content-Type", type, "Accept", "application/json, text/plain, */*")
                .PUT(BodyPublishers.ofString("{\"session\":\"" + http.session() + "\"}"));

        assertThat(http.client().send(request.build(), BodyHandlers.ofString()).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/json", "application/json, application/json;q=0.9"})
    void mayNameAnyTypeForABodyThatTheyLack(String accept) {
        var request = http.to("/v1/sessions/" + http.session() + "/keep-alive")
                .headers("Accept", accept, "Content-Type", "application/x-www-form-urlencoded");

        http.send(request.POST(BodyPublishers.noBody())).is(200);
        http.send(request.POST(BodyPublishers.ofString("{}"))).is(415);
    }

    @Test
    void mayAskBeforeTheySendABody() {
        for (int padding : new int[] {0, 100_000}) {
            var request = http.to("/v1/locks/" + Http.unique("lock") + "/holds/a").expectContinue(true);

            http.send(CallersUnderTest.json(request, "PUT", "{\"ttl\":\"5s\"}" + " ".repeat(padding))).is(200);
        }
    }

    @Test
    void maySpeakTheOlderVersionWhichHasNoChunks() throws IOException {
        try (var client = PlainConnection.to(http.port())) {
            client.send("GET /swagger-ui/swagger-ui.css HTTP/1.0\r\n\r\n");

            assertThat(new String(client.socket.getInputStream().readAllBytes(), UTF_8))
                    .contains(" 200 ")
                    .doesNotContain("chunked")
                    .hasSizeGreaterThan(100_000);
        }
    }

    /** What axios, RestTemplate and the HttpURLConnection of Java 17 send. */
    static List<String> usualAccepts() {
        return List.of(
                "application/json",
                "application/json, text/plain, */*",
                "application/json, application/*+json",
                "text/plain, application/json, application/yaml, application/*+json, */*",
                "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2");
    }

    @ParameterizedTest
    @MethodSource("usualAccepts")
    void mayAcceptOtherFormatsToo(String accept) {
        var request = http.to("/v1/topics/" + Http.unique("topic") + "/events").header("Accept", accept);

        assertThat(http.send(request).is(200).response().body()).startsWith("{");
    }
}
