package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fuzz.FuzzTarget;
import dev.synod.server.transport.v1.Wire;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A stream finds the same frames however its bytes arrive, and gives all room back when it ends. */
final class FrameFuzzTest extends FuzzTarget {

    @Override
    protected Map<String, byte[]> seeds() {
        var small = ByteBuffer.allocate(18).putInt(2).putShort((short) 7).putInt(0).putInt(4).putInt(9);
        var large = ByteBuffer.allocate(10_000).putInt(0).putInt(9_000);
        var unfinished = ByteBuffer.allocate(20).putInt(0).putInt(9_000);
        return Map.of("small", small.array(), "large", large.array(), "unfinished", unfinished.array());
    }

    @Override
    protected Verdict read(byte[] input) {
        var expected = frames(ByteBuffer.wrap(input));
        assertThat(received(input, input.length)).isEqualTo(expected);
        assertThat(received(input, 1 + input.length / 40)).isEqualTo(expected);
        return expected.isEmpty() ? Verdict.REFUSED : Verdict.READ;
    }

    /** The first frame is the greeting. After it, empty frames are only signs of life. */
    private static List<ByteBuffer> frames(ByteBuffer in) {
        var frames = new ArrayList<ByteBuffer>();
        while (in.remaining() >= Integer.BYTES) {
            int size = in.getInt();
            if (size < 0 || size > in.remaining() || (frames.isEmpty() && size > FrameBudget.SMALL)) {
                break;
            }
            if (size > 0 || frames.isEmpty()) {
                frames.add(in.slice(in.position(), size));
            }
            in.position(in.position() + size);
        }
        return frames;
    }

    private static List<ByteBuffer> received(byte[] input, int atOnce) {
        var channel = new EmbeddedChannel();
        channel.freezeTime();
        var stream = new RecordingStream(channel.eventLoop());
        stream.attach(channel, Optional.empty());
        for (int at = 0; at < input.length && channel.isOpen(); at += atOnce) {
            channel.writeInbound(Unpooled.copiedBuffer(input, at, Math.min(atOnce, input.length - at)));
        }
        channel.finishAndReleaseAll();
        assertThat(stream.reason).containsAnyOf("is too large", "was closed");
        assertThat(stream.budget.taken()).isZero();
        return stream.frames;
    }

    private static final class RecordingStream extends FrameStream {

        private final List<ByteBuffer> frames = new ArrayList<>();
        private final FrameBudget budget = new FrameBudget(1 << 20, () -> {});
        private String reason = "";

        RecordingStream(EventLoop loop) {
            super(loop);
        }

        @Override
        void received(byte[] frame) {
            frames.add(ByteBuffer.wrap(frame));
            accept();
        }

        @Override
        FrameBudget budget() {
            return budget;
        }

        @Override
        void end(Wire.Farewell farewell) {
            reason = farewell.getReason();
            stopReading();
        }

        @Override
        void writable() {}

        @Override
        public void send(List<Wire.PeerMessage> messages) {}
    }
}
