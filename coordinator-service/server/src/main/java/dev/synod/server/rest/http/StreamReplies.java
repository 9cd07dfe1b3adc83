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
     * What a stream sends at once. The stream forgets the text when it is written.
     *
     * @param through the position or sequence after which the next news begins
     */
    public record News(long through, Reply.Stream text) {}

    /** The source of a stream's news. */
    public interface Source {

        Result<News> begin();

        /** The next news; empty if there was none within that time. Any result other than an answer ends the stream. */
        Waited<Optional<News>> next(long after, Duration within);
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
    public Reply open(Source source, Result<?> overloaded) {
        if (!places.tryAcquire()) {
            return new Reply.Plain(overloaded);
        }
        boolean opened = false;
        try {
            var reply = Reply.of(source.begin(), first -> new Reply.Streamed(
                    new OpenStream(source, first.body()), first.position(), first.known()));
            opened = reply instanceof Reply.Streamed;
            return reply;
        } finally {
            if (!opened) {
                places.release();
            }
        }
    }

    private final class OpenStream implements Reply.Stream {

        private final Source source;
        private Optional<News> unwritten;
        private long through;

        OpenStream(Source source, News first) {
            this.source = source;
            unwritten = Optional.of(first);
        }

        @Override
        public void writeTo(OutputStream client) throws IOException {
            try {
                do {
                    send(client);
                } while (awaitNews());
            } finally {
                places.release();
            }
        }

        private void send(OutputStream client) throws IOException {
            if (unwritten.isPresent()) {
                through = unwritten.get().through();
                unwritten.get().text().writeTo(client);
                unwritten = Optional.empty();
            } else {
                client.write(COMMENT);
            }
            client.flush();
        }

        /** False if the client is too slow or this instance closes. A client that still listens connects again. */
        private boolean awaitNews() {
            if (source.next(through, commentEvery) instanceof Waited.Answered<Optional<News>>(var news)) {
                unwritten = news;
                return true;
            }
            return false;
        }
    }
}
