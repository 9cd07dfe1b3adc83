package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.port.Transport;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PeerTransportTest {

    /** Most methods of the interface do nothing by default, so the compiler does not notice a missing one. */
    @Test
    void itImplementsEveryMethodOfATransport() {
        assertThat(Stream.of(PeerTransport.class.getDeclaredMethods()).map(Method::getName))
                .containsAll(Stream.of(Transport.class.getMethods()).map(Method::getName).toList());
    }
}
