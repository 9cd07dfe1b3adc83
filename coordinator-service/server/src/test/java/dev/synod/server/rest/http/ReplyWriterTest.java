package dev.synod.server.rest.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.name.Position;
import dev.synod.service.Result;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** An {@link IOException} says that the client has gone. Any other exception is logged as an internal error. */
class ReplyWriterTest {

    private final IOException brokenPipe = new IOException("Broken pipe");
    private final ReplyWriter writer =
            new ReplyWriter(JsonMapper.builder().build(), new UnreadAnswers(1 << 20), () -> FirstPositions.ONE);

    public record Page(List<String> events) {}

    public record Faulty(String name) {

        @Override
        public String name() {
            throw new IllegalStateException("a defect");
        }
    }

    @Test
    void aClientThatGoesInTheMiddleOfAnAnswerIsNoInternalError() {
        var page = new Page(List.of("x".repeat(100_000)));

        assertThat(failure(new Result.Ok<>(page, Position.ZERO))).isSameAs(brokenPipe);
    }

    @Test
    void norInTheMiddleOfAStream() {
        var page = new Page(List.of("x".repeat(100_000)));
        Reply.Stream stream = client -> StreamReplies.write("id: 1", page, writer.mapper(), client);

        assertThat(failure(new Reply.Streamed(stream, Position.ZERO, CausalContext.EMPTY))).isSameAs(brokenPipe);
    }

    @Test
    void aDefectStaysOne() {
        assertThat(failure(new Result.Ok<>(new Faulty("a"), Position.ZERO)))
                .isInstanceOf(RuntimeException.class)
                .hasRootCauseMessage("a defect");
    }

    /** The refusal would say that the request had no effect. */
    @Test
    void aCallerThatLosesItsRightsWhileItWaitsLearnsWhatItHasChanged() throws IOException {
        var granted = new Result.Ok<>(new Page(List.of()), Position.ZERO);

        assertThat(statusAfterRefusal("PUT", granted)).isEqualTo(200);
        assertThat(statusAfterRefusal("PUT", failed(ProblemType.UNKNOWN_OUTCOME))).isEqualTo(504);
        assertThat(statusAfterRefusal("PUT", failed(ProblemType.OVERLOADED))).isEqualTo(401);
        assertThat(statusAfterRefusal("GET", granted)).isEqualTo(401);
    }

    private static Result<Page> failed(ProblemType type) {
        return new Result.Failed<>(Problem.of(type, "why", Map.of()), Position.ZERO);
    }

    private int statusAfterRefusal(String method, Result<?> result) throws IOException {
        var request = Requests.of(method, Map.of(), CompletableFuture::new);
        request.refuse(Problem.of(ProblemType.UNAUTHENTICATED, "too late", Map.of()));
        var response = new Requests.Recorded(OutputStream.nullOutputStream());
        writer.write(result, 200, request, response);
        assertThat(response.header("WWW-Authenticate") != null).isEqualTo(response.status() == 401);
        return response.status();
    }

    private Exception failure(Object reply) {
        var response = new Requests.Recorded(new Closed());
        return catchException(() -> writer.write(reply, 200, Requests.get(), response));
    }

    private final class Closed extends OutputStream {

        @Override
        public void write(int value) throws IOException {
            throw brokenPipe;
        }
    }
}
