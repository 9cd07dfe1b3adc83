package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.rest.connection.TakenPlaces;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;
import org.springframework.web.context.support.ServletRequestHandledEvent;
import org.springframework.web.servlet.DispatcherServlet;

/** Ordinary requests are answered without Spring MVC, and exactly as Spring MVC would. */
@RestDoorTest
class DirectRequestsTest {

    /** Makes a request unusual, so that Spring MVC serves it, and changes nothing else. */
    private static final String SAME_FORMAT = "application/json, application/json;q=0.9";

    @Autowired
    private Http http;

    @Autowired
    private ConfigurableApplicationContext server;

    @Autowired
    private DispatcherServlet mvc;

    private final ConcurrentLinkedQueue<String> servedByMvc = new ConcurrentLinkedQueue<>();
    private final ApplicationListener<ServletRequestHandledEvent> listener =
            event -> servedByMvc.add(event.getMethod() + " " + event.getRequestUrl());

    @BeforeEach
    void listen() {
        mvc.setPublishEvents(true);
        server.addApplicationListener(listener);
    }

    @AfterEach
    void endListening() {
        server.removeApplicationListener(listener);
        mvc.setPublishEvents(false);
    }

    @Test
    void needNoSpringMvc() throws IOException, InterruptedException {
        String lock = Http.unique("lock");
        String session = http.session();
        String hold = "/v1/locks/" + lock + "/holds/a";

        http.hold(lock, "a", session).is(200);
        http.get(hold).is(200);
        http.get(hold + "?consistency=local").is(200);
        http.delete(hold).is(204);
        http.post("/v1/sessions/" + session + "/keep-alive", "").is(200);
        http.post("/v1/topics/" + lock + "/events", "{\"session\":\"" + session + "\",\"type\":\"t\",\"data\":{}}")
                .is(201);
        http.get("/v1/topics/" + lock + "/events?wait=1ms&key=a%3Ab").is(200);

        assertThat(servedByMvc).isEmpty();
        assertThat(send("GET", hold, "", SAME_FORMAT).statusCode()).isEqualTo(404);
        Eventually.await("Spring MVC says that it has served this", () -> servedByMvc.contains("GET " + hold));
    }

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
        assertThat(servedByMvc).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/json;charset=UTF-8", "application/json; charset=utf-8"})
    void mayNameTheirCharset(String type) throws IOException, InterruptedException {
        var request = http.to("/v1/locks/" + Http.unique("lock") + "/holds/a")
                .headers("Content-Type", type, "Accept", "application/json, text/plain, */*")
                .PUT(BodyPublishers.ofString("{\"session\":\"" + http.session() + "\"}"));

        assertThat(http.client().send(request.build(), BodyHandlers.ofString()).statusCode()).isEqualTo(200);
        assertThat(servedByMvc).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/json", SAME_FORMAT})
    void mayNameAnyTypeForABodyThatTheyLack(String accept) {
        var request = http.to("/v1/sessions/" + http.session() + "/keep-alive")
                .headers("Accept", accept, "Content-Type", "application/x-www-form-urlencoded");

        http.send(request.POST(BodyPublishers.noBody())).is(200);
        http.send(request.POST(BodyPublishers.ofString("{}"))).is(415);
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
    void mayAcceptOtherFormatsToo(String accept) throws IOException, InterruptedException {
        assertThat(send("GET", "/v1/topics/" + Http.unique("topic") + "/events", "", accept).body()).startsWith("{");
        assertThat(servedByMvc).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("usualAccepts")
    void haveTheSameAnswers(String accept) throws IOException, InterruptedException {
        String lock = Http.unique("lock");
        String held = "{\"session\":\"" + http.session() + "\"}";
        String other = "{\"session\":\"" + http.session() + "\"}";
        String events = "/v1/topics/" + lock + "/events";
        String fields = "\"type\":\"t\",\"key\":\"a:b\",\"data\":\"" + "é".repeat(30_000) + "\"";
        http.post(events, "{\"session\":\"" + http.session() + "\"," + fields + "}").is(201);
        var requests = List.of(
                List.of("GET", events + "?key=a%3Ab", ""),
                List.of("GET", events + "?format=cloudevents", ""),
                List.of("GET", events + "?format=shiviz", ""),
                List.of("GET", "/v1/events/nobody%401:1", ""),
                List.of("GET", "/v1/events/", ""),
                List.of("GET", "/v1/locks/a%3Ab", ""),
                List.of("GET", "/v1/locks/a%253Ab", ""),
                List.of("PUT", "/v1/locks/" + lock + "/holds/a", held),
                List.of("PUT", "/v1/locks/" + lock + "/holds/b", other),
                List.of("PUT", "/v1/locks/" + lock + "/holds/b", "{\"session\":\"nobody\"}"),
                List.of("GET", "/v1/locks/" + lock, ""),
                List.of("GET", "/v1/locks/" + lock + "?consistency=nonsense", ""),
                List.of("GET", "/v1/locks/" + lock + "?unknown=1", ""),
                List.of("GET", "/v1/locks/" + lock + "/holds/none", ""),
                List.of("GET", "/v1/locks?prefix=" + lock + "&limit=5", ""),
                List.of("GET", "/v1/openapi.json", ""),
                List.of("DELETE", "/v1/locks/" + lock + "/holds/a?fencingToken=1", ""),
                List.of("DELETE", "/v1/locks/" + lock + "/holds/a", ""));

        for (var request : requests) {
            var direct = send(request.get(0), request.get(1), request.get(2), accept);
            var usual = send(request.get(0), request.get(1), request.get(2), SAME_FORMAT);

            assertThat(direct.statusCode()).as("%s", request).isEqualTo(usual.statusCode());
            assertThat(direct.body()).as("%s", request).isEqualTo(usual.body());
            assertThat(headers(direct)).as("%s", request).isEqualTo(headers(usual));
        }
    }

    private HttpResponse<String> send(String method, String path, String body, String accept)
            throws IOException, InterruptedException {
        var request = http.to(path).header("Accept", accept);
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json");
        }
        var content = body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body);
        return http.client().send(request.method(method, content).build(), BodyHandlers.ofString());
    }

    /** Without those that differ from request to request or frame the body; Tomcat also closes after some errors. */
    private static Map<String, List<String>> headers(HttpResponse<String> answer) {
        var headers = new TreeMap<>(answer.headers().map());
        headers.keySet()
                .removeAll(List.of("date", "synod-position", "content-length", "transfer-encoding", "connection"));
        return headers;
    }
}
