package dev.synod.server.rest.http;

import dev.synod.service.RequestWaiter.Waited;
import dev.synod.service.Result;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/** Sends streams of server-sent events. The virtual thread of the request writes its stream. */
public final class StreamReplies {

    /** A stream without news sends a comment this often, so that clients and proxies keep the connection. */
    public static final Duration COMMENT_EVERY = Duration.ofSeconds(15);

    private static final byte[] COMMENT = ":\n\n".getBytes(StandardCharsets.UTF_8);

    private static final byte[] END = {'\n', '\n'};

    private final Semaphore places;
    private final Duration commentEvery;

    /** @param places one permit for each stream that may be open */
    public StreamReplies(Semaphore places, Duration commentEvery) {
        this.places = places;
        this.commentEvery = commentEvery;
    }

    /**
     * The source of a stream's news.
     *
     * @param <T> one piece of news; it determines where the next begins
     */
    public interface Source<T> {

        Result<T> begin();

        /**
         * The next piece of news; empty if there was none within that time. Any result other than an answer ends the
         * stream.
         */
        Waited<Optional<T>> next(T last, Duration within);

        void write(T news, OutputStream client) throws IOException;
    }

    /**
     * Writes one server-sent event. Its data is never in memory as a whole.
     *
     * @param fields the lines before the data
     */
    public static void write(String fields, Object data, JsonMapper mapper, OutputStream client) throws IOException {
        client.write((fields + "\ndata: ").getBytes(StandardCharsets.UTF_8));
        mapper.writer()
                .withoutFeatures(StreamWriteFeature.AUTO_CLOSE_TARGET, StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
                .writeValue(client, data);
        client.write(END);
    }

    /** Opens a stream, or returns {@code overloaded} if too many are open. */
    public <T> Reply open(Source<T> source, Result<T> overloaded) {
        if (!places.tryAcquire()) {
            return new Reply.Plain(overloaded);
        }
        boolean opened = false;
        try {
            var reply = Reply.of(source.begin(), first -> new Reply.Streamed(
                    client -> run(source, first.body(), client), first.position(), first.known()));
            opened = reply instanceof Reply.Streamed;
            return reply;
        } finally {
            if (!opened) {
                places.release();
            }
        }
    }

    private <T> void run(Source<T> source, T first, OutputStream client) throws IOException {
        try {
            var last = first;
            source.write(first, client);
            client.flush();
            // The stream ends if the client is too slow or this instance closes. A client that still listens connects
            // again.
            while (source.next(last, commentEvery) instanceof Waited.Answered<Optional<T>>(var news)) {
                if (news.isPresent()) {
                    last = news.get();
                    source.write(last, client);
                } else {
                    client.write(COMMENT);
                }
                client.flush();
            }
        } finally {
            places.release();
        }
    }
}
