package dev.synod.server.transport.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Accepts certificates signed by the newest trusted authorities, and explains why it refuses others. */
final class ReloadingTrustManager extends X509ExtendedTrustManager {

    interface Check {

        void by(X509ExtendedTrustManager roots) throws CertificateException;
    }

    private volatile X509ExtendedTrustManager roots;
    private volatile Consumer<String> refused = sentence -> {};

    ReloadingTrustManager(X509ExtendedTrustManager roots) {
        this.roots = roots;
    }

    void renew(X509ExtendedTrustManager newest) {
        roots = newest;
    }

    /** Sets the listener for refused handshakes. */
    void tell(Consumer<String> told) {
        refused = told;
    }

    private void check(X509Certificate[] chain, String whose, Check check) throws CertificateException {
        try {
            check.by(roots);
        } catch (CertificateException e) {
            var sentence = whose + sentence(chain, e);
            refused.accept(sentence);
            throw new CertificateException(sentence, e.getCause()); // the cause decides which alert the peer gets
        }
    }

    /** Checks a certificate that was accepted before. Returns why it fails, and tells no listener. */
    Optional<String> refusal(X509Certificate[] chain, Check check) {
        try {
            check.by(roots);
            return Optional.empty();
        } catch (CertificateException refusal) {
            return Optional.of(sentence(chain, refusal));
        }
    }

    /** Explains why a certificate is refused, and what to do. */
    private static String sentence(X509Certificate[] chain, CertificateException refusal) {
        var what = Certificates.PRESENTED + CertificateHosts.of(chain[0]);
        var causes = Stream.iterate((Throwable) refusal, cause -> cause != null, Throwable::getCause).toList();
        if (causes.stream().anyMatch(CertificateExpiredException.class::isInstance)) {
            var first = Collections.min(List.of(chain), Comparator.comparing(X509Certificate::getNotAfter));
            return what + subject(chain, first) + " expired at " + first.getNotAfter().toInstant() + ". Renew it";
        }
        if (causes.stream().anyMatch(CertificateNotYetValidException.class::isInstance)) {
            var last = Collections.max(List.of(chain), Comparator.comparing(X509Certificate::getNotBefore));
            return what + subject(chain, last) + " is valid from " + last.getNotBefore().toInstant()
                    + ". Correct the clocks";
        }
        if (causes.size() == 1) { // the host names or other contents do not fit
            return what + ", which is not for this connection (" + refusal.getMessage() + "). Give that node "
                    + "another one";
        }
        return what + " that is not signed by an authority this node trusts. Let the same authority sign the "
                + "certificates of"
                + " all nodes, or add its authority to the truststore of synod.peer.ssl-bundle";
    }

    private static String subject(X509Certificate[] chain, X509Certificate invalid) {
        return invalid.equals(chain[0]) ? " that" : " whose authority's certificate";
    }

    // ---- incoming connections

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        check(chain, "a caller", by -> by.checkClientTrusted(chain, kind, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        check(chain, "a caller", by -> by.checkClientTrusted(chain, kind, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        check(chain, "a caller", by -> by.checkClientTrusted(chain, kind));
    }

    // ---- outgoing connections

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        var called = engine.getPeerHost() + ":" + engine.getPeerPort();
        check(chain, "the node at " + called, by -> by.checkServerTrusted(chain, kind, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        check(chain, "a node", by -> by.checkServerTrusted(chain, kind, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        check(chain, "a node", by -> by.checkServerTrusted(chain, kind));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return roots.getAcceptedIssuers();
    }
}
