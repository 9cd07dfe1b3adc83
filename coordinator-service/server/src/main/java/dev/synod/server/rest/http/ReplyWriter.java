package dev.synod.server.rest.http;

import dev.synod.api.ProblemType;
import dev.synod.api.ProblemType.Happened;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.name.Position;
import dev.synod.service.Result;
import java.io.EOFException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes what endpoints return. The endpoint's {@link ApiOperation} has the status of a success. The {@code Accept}
 * header is known to fit the mapping's {@code produces}.
 */
public final class ReplyWriter {

    private static final String POSITION = "Synod-Position";

    /** About how much memory an answer keeps besides its {@link AnswerSize}: that of a long listing. */
    private static final long USUAL_BYTES = 1 << 20;

    private final JsonMapper mapper;
    private final UnreadAnswers unread;
    private final Supplier<FirstPositions> firstPositions;

    public ReplyWriter(JsonMapper mapper, UnreadAnswers unread, Supplier<FirstPositions> firstPositions) {
        this.firstPositions = firstPositions;
        this.mapper = mapper;
        this.unread = unread;
    }

    public JsonMapper mapper() {
        return mapper;
    }

    /**
     * Writes what an endpoint has returned.
     *
     * @param status HTTP status of a success
     * @throws IOException if the client has gone. Any other exception is logged as an internal error
     */
    public void write(@Nullable Object value, int status, RestRequest request, RestResponse response)
            throws IOException {
        try {
            answer(value, status, request, response);
        } catch (JacksonException wrapped) {
            if (wrapped.getCause() instanceof IOException clientGone) {
                throw clientGone;
            }
            throw wrapped;
        }
    }

    private void answer(@Nullable Object value, int status, RestRequest request, RestResponse response)
            throws IOException {
        var reply = switch (value) {
            case Result<?> result -> new Reply.Plain(result);
            case Reply other -> other;
            case null, default -> throw new IllegalStateException("neither a Result nor a Reply: " + value);
        };
        if (request.refusal().isPresent() && hadNoEffect(request, reply)) {
            ProblemResponses.write(request.refusal().get(), mapper, response);
        } else if (reply instanceof Reply.Streamed streamed && request.method().equals("HEAD")) {
            write(headersOf(streamed), status, response);
        } else {
            // Streams count their news, and most answers to other methods are like their requests.
            boolean isRead = request.method().equals("GET") && !(reply instanceof Reply.Streamed);
            long bytes = (isRead ? USUAL_BYTES : 0) + AnswerSize.of(reply);
            if (bytes == 0) {
                write(reply, status, response);
            } else {
                unread.write(request.connection(), bytes, () -> write(reply, status, response));
            }
        }
    }

    /** A refusal says so. But a lock can be granted before its request has left the queue. */
    private static boolean hadNoEffect(RestRequest request, Reply reply) {
        if (request.isRead()) {
            return true;
        }
        return reply instanceof Reply.Plain(Result.Failed<?> failed)
                && ProblemType.of(failed.problem().type()).map(ProblemType::happened).equals(Optional.of(Happened.NO));
    }

    /**
     * A stream that ends after its headers, as if its client had gone. The client of a HEAD request reads no more, and
     * its next request on this connection would wait for the stream's end.
     */
    private static Reply headersOf(Reply.Streamed reply) {
        Reply.Stream headers = client -> reply.stream().writeTo(new FilterOutputStream(client) {
            @Override
            public void flush() throws IOException {
                super.flush();
                throw new EOFException("the answer to a HEAD request has no body");
            }
        });
        return new Reply.Streamed(headers, reply.position(), reply.known());
    }

    private void write(Reply reply, int status, RestResponse response) throws IOException {
        switch (reply) {
            case Reply.Plain(var result) -> write(result, status, response);
            case Reply.Created(var result, var location) -> {
                response.setHeader("Location", location);
                write(result, status, response);
            }
            case Reply.Formatted(var body, var _, var contentType, var position, var known) -> {
                headers(position, known, response);
                response.setStatus(200);
                response.setHeader("Content-Type", contentType);
                body.writeTo(response.body());
            }
            case Reply.File(var bytes, var name, var position) -> {
                headers(position, CausalContext.EMPTY, response);
                response.setHeader("Content-Disposition", "attachment; filename=\"" + name + "\"");
                response.setHeader(
                        "Repr-Digest", "sha-256=:" + Base64.getEncoder().encodeToString(sha256(bytes)) + ":");
                response.setStatus(200);
                response.setHeader("Content-Type", "application/octet-stream");
                response.setHeader("Content-Length", Integer.toString(bytes.length));
                response.body().write(bytes);
            }
            case Reply.Streamed(var stream, var position, var known) -> {
                headers(position, known, response);
                stream(stream, response);
            }
        }
    }

    /**
     * Writes a result as the response.
     *
     * @param status HTTP status of a success
     */
    private void write(Result<?> result, int status, RestResponse response) throws IOException {
        switch (result) {
            case Result.Ok<?>(var body, var position, var known) -> {
                headers(position, known, response);
                if (body == Result.Done.DONE) {
                    response.setStatus(status);
                } else {
                    response.setStatus(status);
                    response.setHeader("Content-Type", "application/json");
                    // A page of events can be larger than all buffers, so it is never in memory as a whole.
                    mapper.writeValue(response.body(), body);
                }
            }
            case Result.Failed<?>(var problem, var position, var known) -> {
                position.ifPresent(at -> headers(at, known, response));
                ProblemResponses.write(problem, mapper, response);
            }
        }
    }

    private void headers(Position position, CausalContext known, RestResponse response) {
        response.setHeader(POSITION, position.toString());
        response.setHeader(FirstPositions.HEADER, firstPositions.get().toString());
        response.setHeader("Cache-Control", "no-store"); // the state may change at any time
        // Only the context of a request that no session learns can be too long. Its client has it already.
        if (!known.isEmpty() && known.isShort()) {
            response.setHeader(CausalContext.HEADER, known.toString());
        }
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }

    private static void stream(Reply.Stream stream, RestResponse response) throws IOException {
        response.setStatus(200);
        response.setHeader("Content-Type", "text/event-stream");
        // Without these headers, proxies could hold events back and caches could repeat them.
        response.setHeader("Cache-Control", "no-cache");
        response.setHeader("X-Accel-Buffering", "no");
        // The stream itself sends the headers: if the client has gone, only the stream can give up its place.
        stream.writeTo(new FilterOutputStream(response.body()) {
            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                out.write(bytes, from, length);
            }

            @Override
            public void flush() throws IOException {
                response.flush();
            }
        });
    }
}
