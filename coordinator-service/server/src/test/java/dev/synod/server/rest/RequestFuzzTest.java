package dev.synod.server.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.request;

import dev.synod.api.clock.CausalContext;
import dev.synod.fuzz.FuzzTarget;
import dev.synod.node.Node;
import dev.synod.node.port.Coordinator;
import dev.synod.node.port.NodeClock;
import dev.synod.node.snapshot.SnapshotCodec;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpMethod;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.RequestBuilder;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.WebApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/**
 * Any request is answered in words. Whatever it stores, a snapshot can hold and others can read. An input is a request
 * line, headers, an empty line and a body.
 */
@RestDoorTest
final class RequestFuzzTest extends FuzzTarget {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "DELETE");
    private static final String SESSION = "mine@3";

    @Autowired
    private WebApplicationContext context;

    @Autowired
    private ScriptedCoordinator coordinator;

    private Optional<MockMvc> endpoints = Optional.empty();

    @AfterEach
    void forget() {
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
                "POST /v1/topics/t/batches|{'session':'p@1','source':'s','number':1,'mark':'m',"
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
        try {
            var sent = request(HttpMethod.valueOf(request[0]), new URI(request[1]))
                    .content(Arrays.copyOfRange(input, head + 2, input.length));
            new String(input, line, head - line, ISO_8859_1).lines()
                    .map(header -> header.split(": ", 2))
                    .filter(header -> header.length == 2 && !header[0].isBlank() && !header[0].equals("Accept"))
                    .forEach(header -> sent.header(header[0], header[1]));
            return check(sent);
        } catch (URISyntaxException refusedByTomcat) {
            return Verdict.REFUSED;
        }
    }

    private static int indexOf(byte[] input, String text) {
        return new String(input, ISO_8859_1).indexOf(text);
    }

    /** Sends a request to the real endpoints, and looks at what it has left. */
    private Verdict check(RequestBuilder request) {
        var endpoints = endpoints();
        var node = new InlineNode();
        coordinator.passTo(node.coordinator());
        send(endpoints, post("/v1/sessions").contentType("application/json").content("{\"process\":\"mine\"}"));
        var answer = send(endpoints, request);
        assertThat(answer.getStatus()).as(() -> text(answer)).isNotEqualTo(500);
        checkReadable(endpoints, answer);
        if (answer.getStatus() >= 300) {
            return Verdict.REFUSED;
        }
        var events = send(endpoints, get("/v1/topics/t/events"));
        assertThat(events.getStatus()).as(() -> text(events)).isEqualTo(200);
        checkReadable(endpoints, events);
        byte[] snapshot = node.coordinator().snapshot().join().bytes();
        assertThat(SnapshotCodec.encode(SnapshotCodec.decode(snapshot))).isEqualTo(snapshot);
        return Verdict.READ;
    }

    /** Jazzer knows nothing of Spring. */
    private MockMvc endpoints() {
        if (endpoints.isEmpty()) {
            try {
                new TestContextManager(getClass()).prepareTestInstance(this);
            } catch (Exception broken) {
                throw new IllegalStateException("the server does not start", broken);
            }
            endpoints = Optional.of(MockMvcBuilders.webAppContextSetup(context).build());
        }
        return endpoints.get();
    }

    /** Its JSON is valid, and its context is taken back. */
    private static void checkReadable(MockMvc endpoints, MockHttpServletResponse answer) {
        if (String.valueOf(answer.getContentType()).contains("json")) {
            checkText(strict(answer.getContentAsByteArray()));
        }
        var context = answer.getHeader(CausalContext.HEADER);
        if (context != null) {
            var next = send(endpoints, delete("/v1/locks/none/holds/none").header(CausalContext.HEADER, context));
            assertThat(next.getStatus()).as(() -> context + " " + text(next)).isEqualTo(204);
        }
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

    private static MockHttpServletResponse send(MockMvc endpoints, RequestBuilder request) {
        try {
            return endpoints.perform(request).andReturn().getResponse();
        } catch (Exception unanswered) {
            throw new AssertionError("a request without an answer", unanswered);
        }
    }

    private static String text(MockHttpServletResponse answer) {
        return new String(answer.getContentAsByteArray(), UTF_8);
    }

    /** A cluster of one, without a thread. It does not wait for anything that did not happen yet. */
    static final class InlineNode {

        private static final int TURNS = 50;

        private final Coordinator coordinator = (Coordinator) Proxy.newProxyInstance(
                Coordinator.class.getClassLoader(), new Class<?>[] {Coordinator.class}, (proxy, method, arguments) -> {
                    try {
                        var result = method.invoke(this.node, arguments);
                        return result instanceof CompletableFuture<?> answer ? answered(answer) : result;
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
        private final Node node = start();
        private long nanos;

        Coordinator coordinator() {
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
