package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NettyEventLoopTest {

    /** Each new connection of a client can be such a task, and the socket may have the president's heartbeat. */
    @Test
    void readsItsSocketsWhileManyTasksWait() throws IOException {
        var pipe = Pipe.open();
        var done = new AtomicInteger();
        var doneBeforeReading = new CompletableFuture<Integer>();
        try (var source = pipe.source();
                var sink = pipe.sink();
                var loop = new NettyEventLoop()) {
            source.configureBlocking(false);
            sink.write(ByteBuffer.allocate(1));

            loop.soon(() -> {
                loop.register(source, () -> doneBeforeReading.complete(done.get()), () -> {}).orElseThrow().listen();
                for (int task = 0; task < 300; task++) {
                    loop.soon(() -> {
                        workForAMillisecond();
                        done.incrementAndGet();
                    });
                }
            });

            assertThat(doneBeforeReading).succeedsWithin(Duration.ofSeconds(20));
            assertThat(doneBeforeReading.join()).isLessThan(100);
        }
    }

    private static void workForAMillisecond() {
        long began = System.nanoTime();
        while (System.nanoTime() - began < 1_000_000) {
            Thread.onSpinWait();
        }
    }
}
