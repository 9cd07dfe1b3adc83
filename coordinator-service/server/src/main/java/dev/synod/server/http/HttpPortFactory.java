package dev.synod.server.http;

import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.reactive.AbstractReactiveWebServerFactory;
import org.springframework.http.server.reactive.HttpHandler;

/** Gives Spring Boot an {@link HttpPort}, with the address, the port and the TLS of its settings. */
public final class HttpPortFactory extends AbstractReactiveWebServerFactory {

    private @Nullable Function<HttpHandler, HttpPort.Rules> rules;

    /**
     * Spring Boot creates the factory of the second port itself, so the rules come afterwards.
     *
     * @param ofWebFlux asked when the port opens. Spring Boot creates its server before most other beans
     */
    HttpPortFactory with(Function<HttpHandler, HttpPort.Rules> ofWebFlux) {
        rules = ofWebFlux;
        return this;
    }

    @Override
    public WebServer getWebServer(HttpHandler webFlux) {
        return new HttpPort(
                new InetSocketAddress(getAddress(), Math.max(0, getPort())),
                tls(),
                getShutdown(),
                () -> Objects.requireNonNull(rules).apply(webFlux));
    }

    private Optional<ClientTls> tls() {
        var ssl = getSsl();
        if (ssl == null || !ssl.isEnabled()) {
            return Optional.empty();
        }
        var tls = new ClientTls(getSslBundle(), Objects.requireNonNullElse(ssl.getClientAuth(), Ssl.ClientAuth.NONE));
        var name = ssl.getBundle();
        if (name != null && !name.isEmpty()) {
            Objects.requireNonNull(getSslBundles()).addBundleUpdateHandler(name, tls::renew);
        }
        return Optional.of(tls);
    }
}
