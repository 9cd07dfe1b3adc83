package dev.synod.server.wiring;

import dev.synod.server.security.ApiSecurityConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerSslBundle;
import org.springframework.core.env.Environment;

/** Where the API listens, and whether it may listen there. */
final class ApiAddress {

    private static final String ADDRESS = "server.address";
    private static final String CALLERS = ApiSecurityConfiguration.FILE;

    private ApiAddress() {}

    static String address(Environment environment) {
        return environment.getProperty(ADDRESS, Loopback.ADDRESS);
    }

    /** The scheme of the API's URL: {@code https} if TLS is set, else {@code http}. */
    static String scheme(Environment environment) {
        var ssl = Binder.get(environment).bind("server.ssl", Bindable.mapOf(String.class, Object.class));
        return ssl.isBound() && environment.getProperty("server.ssl.enabled", Boolean.class, true) ? "https" : "http";
    }

    /**
     * Refuses a port that another process has. The web server would notice it too, but only at the end of the start.
     *
     * @throws PortInUseException if the port is in use
     */
    static void refuseTakenPort(Environment environment) {
        int port = environment.getProperty("server.port", Integer.class, 0);
        if (port > 0) {
            try {
                new ServerSocket(port, 1, InetAddress.getByName(address(environment))).close();
            } catch (IOException refused) {
                // Other reasons are the web server's to report.
                PortInUseException.throwIfPortBindingException(refused, () -> port);
            }
        }
    }

    /**
     * Refuses an API that other machines can reach without authentication, unless {@code synod.security.open} allows
     * it.
     *
     * @throws InvalidServerSettingException which names the possible remedies
     */
    static void refuseStrangers(SynodServerProperties.Security security, Environment environment) {
        var address = address(environment);
        if (security.callers() == null && !Loopback.is(address) && !security.open()) {
            throw new InvalidServerSettingException(
                    ADDRESS + " is " + address + ", so other machines can reach the API, but no setting"
                    + " says who may do what. Set " + CALLERS + " to a file with the callers' rights, or set "
                    + "synod.security.open"
                    + "=true to allow everyone everything, or leave out " + ADDRESS + " to listen on loopback only");
        }
    }

    /**
     * Refuses to ask callers for certificates without a truststore: Java would then trust all public authorities.
     *
     * @throws InvalidServerSettingException which names the remedy
     */
    static void refuseAnyAuthority(Environment environment, SslBundles bundles) {
        for (var prefix : List.of("server.ssl", SettingsReader.OPERATIONS_SSL)) {
            var ssl = Binder.get(environment).bindOrCreate(prefix, Ssl.class);
            if (ssl.isEnabled() && Ssl.ClientAuth.map(ssl.getClientAuth(), false, true, true)) {
                requireTruststore(prefix, WebServerSslBundle.get(ssl, bundles), ssl.getBundle());
                ssl.getServerNameBundles().forEach(ofName ->
                        requireTruststore(prefix, bundles.getBundle(ofName.bundle()), ofName.bundle()));
            }
        }
    }

    private static void requireTruststore(String prefix, SslBundle bundle, @Nullable String name) {
        if (bundle.getStores().getTrustStore() == null) {
            throw new InvalidServerSettingException(prefix + ".client-auth is set, but no setting says who signs the"
                    + " callers' certificates, so Java would accept all public authorities. " + (name == null
                            ? "Name your authority in " + prefix + ".trust-certificate"
                            : "Give the bundle " + name + " under spring.ssl.bundle a truststore with your authority"));
        }
    }
}
