package dev.synod.server.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.fuzz.FuzzTarget;
import dev.synod.node.Node;
import dev.synod.node.port.ClusterNode;
import dev.synod.node.port.NodeClock;
import dev.synod.node.snapshot.SnapshotCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.TestContextManager;
import tools.jackson.databind.json.JsonMapper;

/**
 * Any request is answered in words. Whatever it stores, a snapshot can hold and others can read. An input is a request
 * line, headers, an empty line and a body.
 */
@RestDoorTest
class RequestFuzzTest extends FuzzTarget {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "DELETE");
    private static final Pattern FRAMING = Pattern.compile("(?i)\\s|Content-Length|Transfer-Encoding|Expect");
    private static final String SESSION = "mine@3";

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    private Optional<PlainConnection> connection = Optional.empty();
    private boolean isStarted;

    @AfterEach
    void forget() {
        disconnect();
        coordinator.forget();
    }

    @Override
    protected Map<String, byte[]> seeds() {
        var seeds = new TreeMap<String, byte[]>();
        for (var request : List.of(
                "POST /v1/sessions|{'process':'a','ttl':'5s','metadata':{'zone':'b'}}",
                "POST /v1/sessions/mine@3/keep-alive|{}",
                "PUT /v1/locks/a/holds/b|{'session':'mine@3','mode':'permit','permits':3,'lockDelay':'1s'}",
                "PUT /v1/locks/a/holds/b|{'ttl':'5s','process':'p','queue':true}",
                "PUT /v1/holds/b|{'session':'mine@3','locks':[{'lock':'a'},{'lock':'b','mode':'shared'}]}",
                "PUT /v1/elections/e/candidates/c|{'session':'mine@3','value':'v','priority':-1}",
                "PUT /v1/topics/t/consumers/c|{'sequence':0}",
                "PUT /v1/topics/t/consumers/d|{'sequence':0,'holds':true,'store':'database','revision':0,"
                        + "'error':{'sequence':1,'attempts':2,'message':'m'}}",
                "POST /v1/topics/t/batches|{'session':'mine@3','source':'s','number':1,'mark':'m',"
                        + "'events':[{'type':'t'}]}",
                "POST /v1/topics/t/events|{'session':'mine@3','type':'a','key':'k','data':{'x':[1.50,null,'\u00e4']},"
                        + "'causes':[]}",
                "POST /v1/topics/t/events|[{'session':'mine@3','type':'a','data':'text'}]",
                "POST /v1/stamps/compare|{'a':{'process':'p@1','lamport':1,'vector':{'p@1':1}},"
                        + "'b':{'process':'p@1','lamport':2,'vector':{'p@1':2}}}",
                "GET /v1/locks?prefix=a&limit=10&consistency=local|",
                "DELETE /v1/locks/a?reason=it%20hangs|")) {
            var parts = request.replace('\'', '"').split("\\|", -1);
            var head = parts[0] + "\nContent-Type: application/json\nSynod-Context: lamport=1;synod=1\n\n";
            seeds.put(parts[0] + " " + parts[1].length(), (head + parts[1]).getBytes(UTF_8));
        }
        var cloudEvent = "{'specversion':'1.0','id':'1','source':'/s','type':'a','subject':'k','data':{}}";
        seeds.put("a cloud event", ("POST /v1/topics/t/events\nContent-Type: application/cloudevents+json\n"
                + "Synod-Session: " + SESSION + "\n\n" + cloudEvent.replace('\'', '"')).getBytes(UTF_8));
        return seeds;
    }

    @Override
    protected Verdict read(byte[] input) {
        int line = indexOf(input, "\n");
        int head = indexOf(input, "\n\n");
        if (line < 0 || head < 0) {
            return Verdict.REFUSED;
        }
        var request = new String(input, 0, line, ISO_8859_1).split(" ", 2);
        if (request.length != 2 || !METHODS.contains(request[0]) || !request[1].startsWith("/v1/")
                || request[1].contains("/stream")) {
            return Verdict.REFUSED;
        }
        var headers = new String(input, line, head - line, ISO_8859_1).lines()
                .filter(header -> header.contains(": ") && !FRAMING.matcher(header).lookingAt())
                .map(header -> header + "\r\n")
                .collect(Collectors.joining());
        return check(request[0] + " " + request[1], headers, new String(input, ISO_8859_1).substring(head + 2));
    }

    private static int indexOf(byte[] input, String text) {
        return new String(input, ISO_8859_1).indexOf(text);
    }

    /** Sends a request to the real endpoints, and looks at what it has left. */
    final Verdict check(String line, String headers, String body) {
        start();
        var node = new InlineNode();
        coordinator.passTo(node.coordinator());
        send("POST /v1/sessions", "Content-Type: application/json\r\n", "{\"process\":\"mine\"}");

        var answer = send(line, headers, body);

        assertThat(answer).doesNotStartWith("HTTP/1.1 500");
        checkReadable(answer);
        if (!answer.startsWith("HTTP/1.1 2")) {
            return Verdict.REFUSED;
        }
        checkSuccess(answer.split("\r\n\r\n", 2)[1]);
        var events = send("GET /v1/topics/t/events", "", "");
        assertThat(events).startsWith("HTTP/1.1 200");
        checkReadable(events);
        byte[] snapshot = node.coordinator().snapshot().join().bytes();
        assertThat(SnapshotCodec.encode(SnapshotCodec.decode(snapshot))).isEqualTo(snapshot);
        return Verdict.READ;
    }

    /** For a target that knows more about its answers. */
    void checkSuccess(String body) {}

    /** Jazzer knows nothing of Spring. */
    private void start() {
        if (!isStarted) {
            try {
                new TestContextManager(getClass()).prepareTestInstance(this);
            } catch (Exception broken) {
                throw new IllegalStateException("the server does not start", broken);
            }
            isStarted = true;
        }
    }

    /** Its JSON is valid, and its context is taken back. */
    private void checkReadable(String answer) {
        var parts = answer.split("\r\n\r\n", 2);
        if (header(parts[0], "Content-Type").filter(type -> type.contains("json")).isPresent()) {
            checkText(strict(parts[1].getBytes(ISO_8859_1)));
        }
        header(parts[0], CausalContext.HEADER).ifPresent(context -> assertThat(
                        send("DELETE /v1/locks/none/holds/none", CausalContext.HEADER + ": " + context + "\r\n", ""))
                .as(context)
                .startsWith("HTTP/1.1 204"));
    }

    private static Optional<String> header(String head, String name) {
        return head.lines().filter(line -> line.startsWith(name + ": ")).map(line -> line.split(": ", 2)[1]).findAny();
    }

    /** Each text in the JSON can be encoded, so that every reader accepts it. */
    private static void checkText(String json) {
        try (var parser = JSON.createParser(json)) {
            while (parser.nextToken() != null) {
                var text = parser.getString();
                assertThat(text).isEqualTo(new String(text.getBytes(UTF_8), UTF_8));
            }
        }
    }

    /** Jackson accepts bytes that are not UTF-8. */
    private static String strict(byte[] bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException notUtf8) {
            throw new AssertionError("an answer that is not UTF-8", notUtf8);
        }
    }

    /** Keeps its connection as long as the server does: a fuzzer would use up all ports. */
    private String send(String line, String headers, String body) {
        connection = connection.or(() -> Optional.of(PlainConnection.to(http.port())));
        var answer = connection.orElseThrow().ask(line + " HTTP/1.1\r\nHost: localhost\r\n" + headers
                + "Content-Length: " + body.length() + "\r\n\r\n" + body);
        if (header(answer.split("\r\n\r\n", 2)[0], "Connection").isPresent()) {
            disconnect();
        }
        return answer;
    }

    private void disconnect() {
        try {
            if (connection.isPresent()) {
                connection.get().close();
            }
            connection = Optional.empty();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** A cluster of one, without a thread. It does not wait for anything that did not happen yet. */
    static final class InlineNode {

        private static final int TURNS = 50;

        private final ClusterNode coordinator = (ClusterNode) Proxy.newProxyInstance(
                ClusterNode.class.getClassLoader(), new Class<?>[] {ClusterNode.class}, (proxy, method, arguments) -> {
                    try {
                        var result = method.invoke(this.node, arguments);
                        return result instanceof CompletableFuture<?> answer ? answered(answer) : result;
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
        private final Node node = start();
        private long nanos;

        ClusterNode coordinator() {
            return coordinator;
        }

        private Node start() {
            var started = ServerUnderTest.node(new NodeClock() {

                @Override
                public long nanos() {
                    return nanos;
                }

                @Override
                public Instant wall() {
                    return Instant.ofEpochSecond(nanos);
                }
            });
            for (int turn = 0; turn < 5; turn++) {
                nanos += 1_000_000;
                started.turn();
            }
            return started;
        }

        private CompletableFuture<?> answered(CompletableFuture<?> answer) {
            for (int turn = 0; turn < TURNS && !answer.isDone(); turn++) {
                nanos += 1_000_000;
                node.turn();
            }
            return answer.isDone() ? answer : CompletableFuture.failedFuture(new CancellationException());
        }
    }
}
