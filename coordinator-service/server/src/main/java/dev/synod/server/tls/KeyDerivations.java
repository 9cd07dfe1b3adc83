package dev.synod.server.tls;

import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many keys a client can make the JDK derive. One record can have 3,000 KeyUpdates, which take 0.1 s, and
 * the JDK processes all of them in one call. But it asks the security providers for each key, so a provider can count
 * and end that call. Decision 28 has the reasons. Source: RFC 8446, sections 4.6.3 and 5.1.
 */
public final class KeyDerivations {

    /** Enough for a handshake, or for ten updates of both directions. */
    static final int MOST = 64;

    private static final ScopedValue<KeyDerivations> CURRENT = ScopedValue.newInstance();

    static {
        Security.insertProviderAt(new CountingProvider(), 1);
    }

    private final Runnable exceeded;
    private int count;

    /** Creates a count of 0. {@code exceeded} runs in the step that derives one key too many, before that fails. */
    KeyDerivations(Runnable exceeded) {
        this.exceeded = exceeded;
    }

    /** Runs a step of TLS. Fails as soon as all steps together have derived too many keys, and ever after. */
    public <T, X extends Exception> T limit(ScopedValue.CallableOp<T, X> step) throws X, SSLException {
        if (count > MOST) {
            throw new SSLException("the client has sent too many key updates");
        }
        return ScopedValue.where(CURRENT, this).call(step);
    }

    /** Has no algorithms, so the JDK goes on to the next provider. */
    private static final class CountingProvider extends Provider {

        private static final long serialVersionUID = 1;

        CountingProvider() {
            super("SynodKeyDerivations", "1", "limits the key updates of TLS clients");
        }

        @Override
        public @Nullable Service getService(String type, String algorithm) {
            if (type.equals("KDF") && CURRENT.isBound() && ++CURRENT.get().count > MOST) {
                CURRENT.get().exceeded.run();
                throw new ProviderException("too many key updates"); // the engine closes, and throws an SSLException
            }
            return null;
        }
    }
}
