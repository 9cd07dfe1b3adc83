package dev.synod.server.transport.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates of this node, which may change while it runs. New connections use the newest ones.
 *
 * <p>Both ends of a connection must send a certificate. Any thread may call this class.
 */
public final class Certificates {

    /** If this node refuses a certificate, the handshake's message has these words, and then says why. */
    public static final String PRESENTED = " presented a certificate for ";

    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    /** What the JDK tells a trust manager in TLS 1.3. With an invented name, it refuses every server. */
    private static final String KEY_EXCHANGE = "UNKNOWN";

    private final InstantSource clock;
    private final Executor later;
    private volatile Credentials own;
    private long version;
    private final ReloadingTrustManager trust;
    private volatile Runnable renewed = () -> {};

    public Certificates(Credentials first) {
        this(first, InstantSource.system(), CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
    }

    /** @param later runs a task after a pause */
    Certificates(Credentials first, InstantSource clock, Executor later) {
        this.clock = clock;
        this.later = later;
        trust = new ReloadingTrustManager(first.roots());
        own = first;
    }

    /**
     * Uses these credentials for all new connections. But a certificate that has expired, or that this node would
     * refuse itself, does not replace a valid one. One that is not valid yet does so only once it is.
     */
    public synchronized void renew(Credentials newest) {
        version++;
        trust.renew(newest.roots());
        var now = clock.instant();
        var expiry = expiryForPeers(newest);
        var ownExpiry = expiryForPeers(own);
        if (expiry.isBefore(now) && ownExpiry.isAfter(now)) {
            LOG.warn("the new certificate expired at {}, so peers get the old one, which expires at {}. Renew the files"
                    + " of synod.peer.ssl-bundle before then, and before a restart", expiry, ownExpiry);
            return;
        }
        if (isEarly(newest)) {
            LOG.warn("the new certificate is valid from {}, so peers get the old one until then. Do not restart this"
                    + " node before then", newest.start());
        }
        useOnceValid(newest, version);
    }

    /** A chain may have an expired certificate of an authority that peers do not need. */
    private Instant expiryForPeers(Credentials credentials) {
        return refusalOfCaller(chain(credentials)).isEmpty() ? credentials.expiry() : credentials.expiryOfChain();
    }

    private static X509Certificate[] chain(Credentials credentials) {
        return credentials.chain().toArray(X509Certificate[]::new);
    }

    /** Why the check refuses the newest certificate, if it accepts the one in use. */
    private Optional<String> worsening(Credentials newest, Function<X509Certificate[], Optional<String>> check) {
        return check.apply(chain(newest)).filter(refusal -> check.apply(chain(own)).isEmpty());
    }

    /** Looks at the clock again and again, since it may be corrected meanwhile. */
    private synchronized void useOnceValid(Credentials newest, long itsVersion) {
        if (itsVersion != version) {
            return; // the files have changed again
        }
        if (isEarly(newest)) {
            later.execute(() -> useOnceValid(newest, itsVersion));
            return;
        }
        var refusal = worsening(newest, this::refusalOfCaller).or(() -> worsening(newest, this::refusalOfCalled));
        if (refusal.isPresent()) {
            LOG.warn("peers get the old certificate, since they would refuse the new one. Correct that before a"
                    + " restart. They would say: this node{}", refusal.get());
        } else {
            own = newest;
            renewed.run();
        }
    }

    private boolean isEarly(Credentials newest) {
        var now = clock.instant();
        return newest.start().isAfter(now) && !own.start().isAfter(now) && own.expiry().isAfter(now);
    }

    /**
     * Sets the listeners for new certificates and for refused ones.
     *
     * @param refused receives one sentence for each refused certificate
     */
    public void tell(Runnable renewal, Consumer<String> refused) {
        renewed = renewal;
        trust.tell(refused);
    }

    /** For one incoming connection. */
    public SSLEngine incoming() {
        var engine = context().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        engine.setEnabledCipherSuites(fastestFirst(engine.getEnabledCipherSuites()));
        return engine;
    }

    /**
     * A JVM uses the processor's instructions for AES only in optimized code, which a new voter does not have yet, and
     * a sidecar never has. Without them, AES-GCM takes five times as long as ChaCha20-Poly1305.
     */
    private static String[] fastestFirst(String[] suites) {
        return Arrays.stream(suites)
                .sorted(Comparator.comparing(suite -> !suite.equals("TLS_CHACHA20_POLY1305_SHA256")))
                .toArray(String[]::new);
    }

    /** For one outgoing connection. It also checks that the peer's certificate is valid for the host. */
    public SSLEngine outgoing(String host, int port) {
        var engine = context().createSSLEngine(host, port);
        engine.setUseClientMode(true);
        var parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        return engine;
    }

    /** A new one for each connection: a resumed session would skip the check of the certificates. */
    private SSLContext context() {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {new OwnKey(own)}, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has TLS", impossible);
        }
    }

    /** Why a caller's certificate is refused, or no longer valid; empty if it is accepted. */
    Optional<String> refusalOfCaller(X509Certificate[] chain) {
        return trust.refusal(chain, by -> by.checkClientTrusted(chain, KEY_EXCHANGE));
    }

    /** The same for a node that this one has called. */
    Optional<String> refusalOfCalled(X509Certificate[] chain) {
        return trust.refusal(chain, by -> by.checkServerTrusted(chain, KEY_EXCHANGE));
    }
}
