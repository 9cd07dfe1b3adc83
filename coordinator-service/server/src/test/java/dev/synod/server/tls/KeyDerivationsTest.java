package dev.synod.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.NoSuchAlgorithmException;
import java.security.ProviderException;
import javax.crypto.KDF;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

/** {@code HostileHandshakesIT} shows that the JDK's TLS derives its keys in this way. */
class KeyDerivationsTest {

    private final KeyDerivations derivations = new KeyDerivations(() -> {});
    private int derived;

    @Test
    void endsAStepInTheMiddleAndRunsNoOther() throws NoSuchAlgorithmException, SSLException {
        assertThat(derivations.limit(() -> derive(10))).isEqualTo(10);

        assertThatThrownBy(() -> derivations.limit(() -> derive(3_000))).isInstanceOf(ProviderException.class);

        assertThat(derived).isEqualTo(KeyDerivations.MOST);
        assertThatThrownBy(() -> derivations.limit(() -> derive(0))).isInstanceOf(SSLException.class);
    }

    @Test
    void doesNotLimitOtherWorkOfTheThread() throws NoSuchAlgorithmException, SSLException {
        derivations.limit(() -> derive(60));
        new KeyDerivations(() -> {}).limit(() -> derive(60));

        assertThat(derive(100)).isEqualTo(220);
    }

    private int derive(int keys) throws NoSuchAlgorithmException {
        for (int key = 0; key < keys; key++) {
            var _ = KDF.getInstance("HKDF-SHA256");
            derived++;
        }
        return derived;
    }
}
