package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.ProblemType;
import dev.synod.server.rest.ElectionController.ElectionStream;
import dev.synod.server.rest.http.Reply;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.Requests;
import dev.synod.server.rest.http.StreamReplies;
import dev.synod.server.rest.http.UnreadAnswers;
import dev.synod.service.ElectionService;
import dev.synod.service.Result;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.json.JsonMapper;

/** Elections as server-sent events. */
@RestDoorTest
class StreamsTest {

    @Autowired
    private Http http;

    @Autowired
    private ElectionService elections;

    @Autowired
    private RequestContexts contexts;

    @Autowired
    private JsonMapper mapper;

    private String election = "";

    @BeforeEach
    void name() {
        election = "/v1/elections/" + Http.unique("election");
    }

    @Test
    void beginWithWhatThereIsAndTellEachChange() throws IOException {
        enter("a");
        enter("b");
        try (Open stream = open(Optional.empty())) {
            var headers = stream.response().headers();
            assertThat(headers.firstValue("Content-Type").orElseThrow()).startsWith("text/event-stream");
            assertThat(headers.firstValue("Synod-Position")).isPresent();

            List<String> first = stream.event();
            String now = http.get(election).is(200).response().body();
            http.delete(election + "/candidates/a").is(204);
            List<String> second = stream.event();

            long position = JsonMapper.shared().readTree(now).path("position").asLong();
            assertThat(first).containsExactly("event: leader", "id: " + position, "data: " + now);
            assertThat(second.get(2)).isEqualTo("data: " + http.get(election).response().body());
        }
    }

    @Test
    void beginWithAnElectionThatNobodyHasEntered() throws IOException {
        try (Open stream = open(Optional.empty())) {
            assertThat(stream.event()).contains("id: 0");
            enter("a");
            assertThat(stream.event().get(2)).contains("\"state\":\"leader\"");
        }
    }

    @Test
    void resumeWithOnlyWhatCameLater() throws IOException {
        long first = enter("a");
        enter("b");

        try (Open stream = open(Optional.of(first))) {
            http.delete(election + "/candidates/a").is(204);
            assertThat(stream.event().get(2)).contains("\"leader\":{").contains("\"candidate\":\"b\"");
        }
        try (Open stream = open(Optional.of(first))) {
            assertThat(stream.event().get(1)).isNotEqualTo("id: " + first);
        }
    }

    @Test
    void beginAgainForAnIdOfAnEarlierInstallation() throws IOException {
        enter("a");
        long position = http.get(election).number("position");

        try (Open stream = open(Optional.of(position + 1_000_000))) {
            assertThat(stream.event()).contains("id: " + position);
            http.delete(election + "/candidates/a").is(204);
            assertThat(stream.event()).contains("id: " + http.get(election).number("position"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "36, 1, linearizable, true",
        "36, 500, linearizable, false",
        "9, 500, linearizable, true",
        "90, 1, local, true"
    })
    void trustALaterIdOnlyWithoutARestore(long id, long first, String consistency, boolean hasSeen) {
        var request = Requests.of("GET", Map.of("consistency", List.of(consistency)), CompletableFuture::new);
        var context = contexts.of(request);
        var stream = new ElectionStream(
                elections, mapper, "e", Optional.of(id), context, new UnreadAnswers(1), request.connection());

        assertThat(stream.hasSeen(9, first, first + 40)).isEqualTo(hasSeen);
    }

    /** For the client, the answer is complete after the headers. So it uses the connection again. */
    @ParameterizedTest
    @ValueSource(strings = {"/v1/elections/e/stream", "/v1/topics/t/stream", "/v1/cluster/stream"})
    void endAfterTheHeadersForAHeadRequest(String path) throws IOException {
        try (var connection = PlainConnection.to(http.port())) {
            connection.send("HEAD " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertThat(connection.upTo("\r\n\r\n")).startsWith("HTTP/1.1 200").contains("text/event-stream");

            assertThat(connection.ask("GET /v1/cluster HTTP/1.1\r\nHost: localhost\r\n\r\n"))
                    .startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void commentWhileNothingHappensAndEndWithTheirClient() throws IOException {
        var places = new Semaphore(1);
        var client = new Client(5);
        Reply reply = open(Http.unique("quiet"), places);

        assertThat(reply).isInstanceOf(Reply.Streamed.class);
        assertThat(places.availablePermits()).isZero();
        assertThatThrownBy(() -> ((Reply.Streamed) reply).stream().writeTo(client)).isInstanceOf(IOException.class);

        assertThat(client.text())
                .startsWith("event: leader\nid: 0\ndata: {")
                .endsWith("}\n\n:\n\n:\n\n:\n\n:\n\n:\n\n");
        assertThat(places.availablePermits()).isEqualTo(1);
    }

    private Reply open(String name, Semaphore places) {
        var request = contexts.of(Requests.get());
        var stream = new ElectionStream(
                elections, mapper, name, Optional.empty(), request, new UnreadAnswers(1 << 20), CompletableFuture::new);
        return new StreamReplies(places, Duration.ofMillis(20))
                .open(stream, elections.overloaded());
    }

    @Test
    void areRefusedPastTheirBound() {
        assertThat(open("e", new Semaphore(0)))
                .isInstanceOfSatisfying(Reply.Plain.class, reply -> assertThat(reply.result())
                        .isInstanceOfSatisfying(Result.Failed.class, refused ->
                                assertThat(refused.problem().type()).isEqualTo(ProblemType.OVERLOADED.urn())));
    }

    /** A client whose connection breaks after so many comments. */
    private static final class Client extends OutputStream {

        private final ByteArrayOutputStream seen = new ByteArrayOutputStream();
        private int comments;

        private Client(int comments) {
            this.comments = comments;
        }

        String text() {
            return seen.toString(StandardCharsets.UTF_8);
        }

        @Override
        public void write(int octet) {
            seen.write(octet);
        }

        @Override
        public void write(byte[] bytes) throws IOException {
            if (bytes.length == 3 && comments-- == 0) {
                throw new IOException("the client has gone");
            }
            seen.writeBytes(bytes);
        }
    }

    private record Open(HttpResponse<Stream<String>> response, Iterator<String> lines) implements AutoCloseable {

        /** The lines of the next event. */
        List<String> event() {
            var event = new ArrayList<String>();
            for (String line = lines.next(); !line.isEmpty(); line = lines.next()) {
                event.add(line);
            }
            return event;
        }

        @Override
        public void close() {
            response.body().close();
        }
    }

    private Open open(Optional<Long> last) throws IOException {
        HttpRequest.Builder request = http.to(election + "/stream").header("Accept", "text/event-stream");
        last.ifPresent(position -> request.header("Last-Event-ID", position.toString()));
        try {
            var response = http.client().send(request.GET().build(), HttpResponse.BodyHandlers.ofLines());
            assertThat(response.statusCode()).isEqualTo(200);
            return new Open(response, response.body().iterator());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    private long enter(String candidate) {
        return http.put(election + "/candidates/" + candidate, "{\"session\":\"" + http.session() + "\"}")
                .is(200)
                .number("term");
    }
}
