package dev.synod.server.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.transport.CapturedLog;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(CapturedLog.OF_TRANSPORT)
class CipherSuiteTest {

    private final Authority authority = new Authority("nodes");
    private final Certificates node =
            new Certificates(Authority.credentials(authority.certificate("localhost"), authority));
    private final SSLEngine caller = node.outgoing("localhost", 7172);

    @Test
    void nodesChooseWhatIsFastWithoutTheOptimizingCompiler() throws SSLException {
        assertThat(chosen()).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
    }

    @Test
    void aPeerMayAllowOnlyAes() throws SSLException {
        caller.setEnabledCipherSuites(new String[] {"TLS_AES_256_GCM_SHA384"});

        assertThat(chosen()).isEqualTo("TLS_AES_256_GCM_SHA384");
    }

    private String chosen() throws SSLException {
        var hello = ByteBuffer.allocate(32 << 10);
        caller.wrap(ByteBuffer.allocate(0), hello);
        var called = node.incoming();
        called.unwrap(hello.flip(), ByteBuffer.allocate(32 << 10));
        called.getDelegatedTask().run();
        return called.getHandshakeSession().getCipherSuite();
    }
}
