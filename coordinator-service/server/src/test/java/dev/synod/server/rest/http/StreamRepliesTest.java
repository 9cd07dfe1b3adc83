package dev.synod.server.rest.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.name.Position;
import dev.synod.server.rest.http.StreamReplies.News;
import dev.synod.service.RequestWaiter.Waited;
import dev.synod.service.Result;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class StreamRepliesTest {

    private final Semaphore places = new Semaphore(1);
    private final ReplyWriter writer =
            new ReplyWriter(new JsonMapper(), new UnreadAnswers(1 << 20), () -> FirstPositions.ONE);
    private final StreamReplies streams = new StreamReplies(places, Duration.ofSeconds(1));

    /** A browser closes its stream whenever it leaves a page. */
    @Test
    void aStreamGivesUpItsPlaceIfItsClientIsGoneBeforeItBegins() {
        var stream = streams.open(new Once(), new Result.Ok<>("", Position.ZERO));
        assertThat(places.availablePermits()).isZero();

        assertThatThrownBy(() -> writer.write(stream, 200, Requests.get(), new Requests.Recorded(new GoneClient())))
                .hasMessageContaining("connection reset");

        assertThat(places.availablePermits()).isOne();
    }

    private static final class GoneClient extends ByteArrayOutputStream {

        @Override
        public void flush() {
            throw new UncheckedIOException(new IOException("connection reset"));
        }
    }

    private static final class Once implements StreamReplies.Source {

        @Override
        public Result<News> begin() {
            return new Result.Ok<>(new News(1, client -> client.write('x')), Position.ZERO);
        }

        @Override
        public Waited<Optional<News>> next(long after, Duration within) {
            return new Waited.ClientGone<>();
        }
    }
}
