package dev.synod.server.wiring;

import dev.synod.server.security.TrustedAuthorities;
import dev.synod.server.transport.PeerAddress;
import dev.synod.server.transport.TransportSettings.Certified;
import dev.synod.server.transport.TransportSettings.Security;
import dev.synod.server.transport.tls.Certificates;
import dev.synod.server.transport.tls.Credentials;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/** Reads this node's certificate and trusted roots from a Spring SSL bundle, and reloads them when its files change. */
final class PeerCertificates {

    private static final Logger LOG = LoggerFactory.getLogger(PeerCertificates.class);
    private static final String BUNDLE = "synod.peer.ssl-bundle";

    private PeerCertificates() {}

    /**
     * Refuses to listen to peers on other machines without TLS, unless {@code synod.security.open} allows it.
     *
     * @throws InvalidServerSettingException which names the possible remedies
     */
    static void refuseStrangers(SynodServerProperties properties, Optional<PeerAddress> listen) {
        boolean secured = properties.peer().sslBundle() != null || properties.security().open();
        listen.filter(address -> !secured && !Loopback.is(address.host())).ifPresent(address -> {
            throw new InvalidServerSettingException(
                    "peers reach this node at " + address + ", but no setting says how they authenticate. Set "
                    + BUNDLE + " to the name of a bundle under spring.ssl.bundle, or set synod.security.open=true if"
                    + " everyone who reaches that port may act as a node");
        });
    }

    /** How connections between nodes are protected. It stays valid when the certificates change. */
    static Security of(SynodServerProperties.Peer peer, SslBundles bundles) {
        var name = peer.sslBundle();
        if (name == null) {
            return Security.PLAINTEXT;
        }
        try {
            var certificates = new Certificates(credentials(name, bundles.getBundle(name)));
            bundles.addBundleUpdateHandler(name, newest -> renew(certificates, name, newest));
            return new Certified(certificates, peer.observerName());
        } catch (NoSuchSslBundleException unknown) {
            throw new InvalidServerSettingException(BUNDLE + " is '" + name + "', but the only bundles are "
                    + bundles.getBundleNames() + ". Set spring.ssl.bundle.pem." + name
                    + ".keystore.certificate, .keystore.private-key and .truststore.certificate");
        }
    }

    private static void renew(Certificates certificates, String name, SslBundle newest) {
        try {
            certificates.renew(credentials(name, newest));
        } catch (InvalidServerSettingException incomplete) {
            LOG.warn("the new certificates cannot be used, so the old ones stay in use: {}", incomplete.getMessage());
        }
    }

    private static Credentials credentials(String name, SslBundle bundle) {
        var stores = bundle.getStores();
        var keys = Optional.ofNullable(stores.getKeyStore()).orElseThrow(() -> lacks(name, "keystore"));
        if (stores.getTrustStore() == null) {
            throw lacks(name, "truststore"); // without it, Java would trust all public authorities
        }
        var roots = TrustedAuthorities.of(bundle);
        if (roots.getAcceptedIssuers().length == 0) {
            throw new InvalidServerSettingException(BUNDLE + " is '" + name + "', in whose truststore Java finds no"
                    + " authority. Add one with keytool -importcert, or use PEM files");
        }
        try {
            var wanted = bundle.getKey().getAlias();
            var alias = wanted == null ? keyAlias(keys) : wanted;
            var password = Optional.ofNullable(bundle.getKey().getPassword())
                    .or(() -> Optional.ofNullable(stores.getKeyStorePassword()))
                    .map(String::toCharArray)
                    .orElse(null);
            if (keys.getKey(alias, password) instanceof PrivateKey key) {
                var chain = Arrays.stream(keys.getCertificateChain(alias)).map(X509Certificate.class::cast).toList();
                return new Credentials(key, chain, roots);
            }
            throw lacks(name, "keystore");
        } catch (GeneralSecurityException unreadable) {
            throw new InvalidServerSettingException(
                    BUNDLE + " is '" + name + "', whose key cannot be read (" + unreadable.getMessage()
                    + "). Correct its password under spring.ssl.bundle");
        }
    }

    private static String keyAlias(KeyStore keys) throws GeneralSecurityException {
        for (var alias : Collections.list(keys.aliases())) {
            if (keys.isKeyEntry(alias)) {
                return alias;
            }
        }
        return "";
    }

    private static InvalidServerSettingException lacks(String name, String store) {
        return new InvalidServerSettingException(
                BUNDLE + " is '" + name + "', which has no " + store + ". Set spring.ssl.bundle.pem."
                + name + "." + store + ".certificate" + (store.equals("keystore") ? " and .private-key" : ""));
    }
}
