package dev.synod.server.rest.http;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.name.Position;
import dev.synod.service.Result;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Function;

/** The answer of an endpoint that needs more than a {@link Result}, such as a header or another format. */
public sealed interface Reply {

    /** A result without additions. */
    record Plain(Result<?> result) implements Reply {}

    /** A success with the location of the created resource. */
    record Created(Result.Ok<?> result, String location) implements Reply {}

    /**
     * A body in another format, with status 200.
     *
     * @param bytes about how much memory the body keeps until it is written
     */
    record Formatted(Stream body, long bytes, String contentType, Position position, CausalContext known)
            implements Reply {}

    /**
     * A file, with status 200.
     *
     * @param bytes not copied; nobody may change them
     */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares replies
    record File(byte[] bytes, String name, Position position) implements Reply {}

    /** Server-sent events, with status 200. */
    record Streamed(Stream stream, Position position, CausalContext known) implements Reply {}

    /** A body that is written in parts. */
    interface Stream {

        /** Writes until the stream ends. An exception means that the client has gone. */
        void writeTo(OutputStream client) throws IOException;
    }

    /** Converts a success with {@code reply}; a failure stays unchanged. */
    static <T> Reply of(Result<T> result, Function<Result.Ok<T>, Reply> reply) {
        return switch (result) {
            case Result.Ok<T> ok -> reply.apply(ok);
            case Result.Failed<T> failed -> new Plain(failed);
        };
    }
}
