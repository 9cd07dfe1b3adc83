package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.nio.NioIoOps;
import io.netty.channel.nio.NioSelectableChannelIoHandle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NettyEventLoopTest {

    /** Each command of a client can be such a task, and the socket may have the president's heartbeat. */
    @Test
    @SuppressWarnings("try") // Netty's handle may be closed with any exception
    void readsItsSocketsWhileManyTasksWait() throws IOException {
        var pipe = Pipe.open();
        var done = new AtomicInteger();
        var doneBeforeReading = new CompletableFuture<Integer>();
        var loop = NettyEventLoop.create(Thread.ofPlatform().daemon().factory());
        try (var source = pipe.source();
                var sink = pipe.sink()) {
            source.configureBlocking(false);
            sink.write(ByteBuffer.allocate(1));

            loop.execute(() -> {
                var reader = new NioSelectableChannelIoHandle<>(source) {
                    @Override
                    protected void handle(Pipe.SourceChannel readable, SelectionKey key) {
                        doneBeforeReading.complete(done.get());
                    }
                };
                loop.register(reader).getNow().submit(NioIoOps.READ);
                for (int task = 0; task < 300; task++) {
                    loop.execute(() -> {
                        workForAMillisecond();
                        done.incrementAndGet();
                    });
                }
            });

            assertThat(doneBeforeReading).succeedsWithin(Duration.ofSeconds(20));
            assertThat(doneBeforeReading.join()).isLessThan(100);
        } finally {
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    private static void workForAMillisecond() {
        long began = System.nanoTime();
        while (System.nanoTime() - began < 1_000_000) {
            Thread.onSpinWait();
        }
    }
}
