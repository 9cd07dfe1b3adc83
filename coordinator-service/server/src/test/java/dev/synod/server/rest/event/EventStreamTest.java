package dev.synod.server.rest.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.ProcessName;
import dev.synod.node.Node;
import dev.synod.node.NodeLoop;
import dev.synod.node.SingleNode;
import dev.synod.node.port.Answer;
import dev.synod.node.port.MemoryJournal;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.server.rest.event.TopicController.EventStream;
import dev.synod.server.rest.http.Reply;
import dev.synod.server.rest.http.Requests;
import dev.synod.server.rest.http.StreamReplies;
import dev.synod.server.rest.http.UnreadAnswers;
import dev.synod.server.rest.http.WaitingRequests;
import dev.synod.service.EventService;
import dev.synod.service.NodeClient;
import dev.synod.service.RequestContext;
import dev.synod.service.Result;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

/** The bounds of streams, with smaller ones than an instance has. */
@Timeout(60)
class EventStreamTest {

    private final Semaphore most = new Semaphore(1);
    private final Node node = new Node(
            SingleNode.settings(Duration.ofMillis(10), Duration.ofMillis(50)),
            new NodePorts(
                    MemoryJournal.ofTemporaryCluster(),
                    (to, message) -> {},
                    NodeClock.MACHINE,
                    bound -> ThreadLocalRandom.current().nextLong(bound),
                    Runnable::run));
    private final NodeLoop loop = new NodeLoop(node, cause -> {});
    private final EventService events =
            new EventService(new NodeClient(node), new JacksonEventJson(new JsonMapper()), Optional.empty());
    private final StreamReplies streams = new StreamReplies(most, Duration.ofMillis(20));

    @BeforeEach
    void start() {
        loop.start();
    }

    @AfterEach
    void stop() {
        loop.close();
    }

    private Reply open() {
        return open(CausalContext.EMPTY);
    }

    private Reply open(CausalContext known) {
        var waiter = new WaitingRequests(new Semaphore(1)).waiter(Requests.get(), Duration.ofSeconds(1));
        var texts = new ServerSentEvents(new JsonMapper(), events.mapper(), new UnreadAnswers(1 << 20));
        var request = new RequestContext(known, waiter);
        var stream = new EventStream(events, texts, "t", Optional.of("0"), request, CompletableFuture::new);
        return streams.open(stream, events.overloaded());
    }

    private static Reply.Streamed streamed(Reply reply) {
        assertThat(reply).isInstanceOf(Reply.Streamed.class);
        return (Reply.Streamed) reply;
    }

    private static void assertRefused(Reply reply, ProblemType type) {
        assertThat(reply)
                .isInstanceOfSatisfying(Reply.Plain.class, plain -> assertThat(plain.result())
                        .isInstanceOfSatisfying(Result.Failed.class, refused ->
                                assertThat(refused.problem().type()).isEqualTo(type.urn())));
    }

    /** A client that hangs up once it has so many bytes. */
    private static final class Client extends OutputStream {

        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final int enough;

        Client(int enough) {
            this.enough = enough;
        }

        @Override
        public void write(int octet) throws IOException {
            if (received.size() >= enough) {
                throw new IOException("the client has hung up");
            }
            received.write(octet);
        }

        String text() {
            return received.toString(StandardCharsets.UTF_8);
        }
    }

    @Test
    void oneMoreThanMayBeOpenIsRefusedUntilAnotherEnds() {
        var first = streamed(open());

        assertRefused(open(), ProblemType.OVERLOADED);
        assertThatThrownBy(() -> first.stream().writeTo(new Client(0))).isInstanceOf(IOException.class);

        assertThat(streamed(open())).isNotNull();
    }

    @Test
    void oneThatIsRefusedTakesNoPlace() {
        var open = new Command.OpenSession(new ProcessName("p"), Duration.ofMinutes(1), Map.of(), Optional.empty());
        var opened = (Answer.Done<Outcome>) node.submit(open, Duration.ofSeconds(30)).join();
        var session = ((Outcome.SessionOpened) opened.value()).session().id();

        assertRefused(open(CausalContext.parse("lamport=1;" + session + "=1")), ProblemType.INVALID_REQUEST);

        assertThat(most.availablePermits()).isEqualTo(1);
    }

    @Test
    void aQuietStreamSaysNowAndThenThatItLives() {
        var client = new Client(":\n\n:\n\n".length());

        assertThatThrownBy(() -> streamed(open()).stream().writeTo(client)).isInstanceOf(IOException.class);

        assertThat(client.text()).isEqualTo(":\n\n:\n\n");
        assertThat(StreamReplies.COMMENT_EVERY).as("how often an instance does").isEqualTo(Duration.ofSeconds(15));
        assertThat(most.availablePermits()).as("a stream whose client has gone").isEqualTo(1);
    }
}
