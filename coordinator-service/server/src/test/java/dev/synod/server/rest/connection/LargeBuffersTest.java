package dev.synod.server.rest.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.Optional;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.json.JsonMapper;

/** Anybody can fill a buffer, so only a few may grow. */
class LargeBuffersTest {

    private final Admission admission = new Admission(new HeapLimits(64, 2, 1, 1, 1, 1 << 20), JsonMapper.shared());
    private final LargeBuffers buffers = admission.largeBuffers();
    private final LimitedEndpoint endpoint =
            (LimitedEndpoint) Objects.requireNonNull(ReflectionTestUtils.getField(new WatchedProtocol(), "endpoint"));

    @BeforeEach
    void limit() {
        ((IncompleteRequests) endpoint.getHandler()).limit(admission, Optional::empty);
    }

    private NioSocketWrapper connection() throws IOException {
        int size = WatchedProtocol.SOCKET_BUFFER;
        var channel = new NioChannel(new SocketBufferHandler(size, size, false));
        var socket = new NioSocketWrapper(channel, endpoint);
        try (var unconnected = SocketChannel.open()) {
            channel.reset(unconnected, socket);
        }
        return socket;
    }

    @Test
    void aFurtherConnectionGetsThemWhenAnotherHasClosed() throws IOException {
        var first = connection();
        var third = connection();
        assertThat(buffers.enlarge(first)).isTrue();
        assertThat(buffers.enlarge(connection())).isTrue();
        assertThat(buffers.enlarge(third)).isFalse();

        first.close();
        buffers.enlarge(first); // its owner has not noticed the end yet

        assertThat(buffers.enlarge(third)).isTrue();
        assertThat(third.getSocketBufferHandler().getReadBuffer().capacity()).isEqualTo(LargeBuffers.BYTES);
        assertThat(buffers.enlarge(connection())).isFalse();
    }
}
