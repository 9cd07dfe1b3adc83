package dev.synod.server.rest.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.name.Position;
import dev.synod.service.Result;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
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
        var request = new MockHttpServletRequest(method, "/v1/locks/l/holds/h");
        request.setAttribute(WaitingRequests.REFUSAL, Problem.of(ProblemType.UNAUTHENTICATED, "too late", Map.of()));
        var response = new MockHttpServletResponse();
        writer.write(result, 200, request, response);
        assertThat(response.containsHeader("WWW-Authenticate")).isEqualTo(response.getStatus() == 401);
        return response.getStatus();
    }

    private Exception failure(Object reply) {
        var response = new MockHttpServletResponse() {
            @Override
            public ServletOutputStream getOutputStream() {
                return new Closed();
            }
        };
        return catchException(() -> writer.write(reply, 200, new MockHttpServletRequest(), response));
    }

    private final class Closed extends ServletOutputStream {

        @Override
        public void write(int value) throws IOException {
            throw brokenPipe;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {}
    }
}
