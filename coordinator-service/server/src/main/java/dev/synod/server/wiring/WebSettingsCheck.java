package dev.synod.server.wiring;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Refuses the settings of Spring Boot's web servers that would have no effect here, or none on the API. */
final class WebSettingsCheck {

    private static final List<ConfigurationPropertyName> CHECKED = names(
            "server",
            "management.server",
            "management.endpoints.web.cors",
            "spring.mvc",
            "spring.servlet",
            "spring.webflux",
            "spring.netty");

    private static final List<String> WORKING = List.of(
            "server.port",
            "server.address",
            "server.ssl",
            "server.shutdown",
            "server.max-http-request-header-size",
            "management.server.port",
            "management.server.address",
            "management.server.ssl",
            "management.server.base-path");

    private static final String ONE_CERTIFICATE = "Give the bundle one certificate with all names";
    private static final String PROXIES = "Name the proxies in synod.http.trusted-proxies instead";

    /** By the beginnings of the settings' names. */
    private static final Map<String, String> REMEDIES = Map.of(
            "server.ssl.server-name-bundles", ONE_CERTIFICATE,
            "management.server.ssl.server-name-bundles", ONE_CERTIFICATE,
            "server.tomcat.max-connections", "Use synod.http.max-connections instead",
            "server.tomcat.connection-timeout", "Use synod.http.connection-timeout instead",
            "server.tomcat.remoteip", PROXIES,
            "server.forward-headers-strategy", PROXIES,
            "server.tomcat.accesslog", "For a line for each request, set synod.audit.file instead");

    private WebSettingsCheck() {}

    /** @throws InvalidServerSettingException which names the remedy */
    static void refuseIgnored(Environment environment) {
        for (var source : ConfigurationPropertySources.get(environment)) {
            if (source instanceof IterableConfigurationPropertySource names) {
                boolean isShared = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
                names.stream()
                        .filter(name -> CHECKED.stream().anyMatch(prefix -> prefix.isAncestorOf(name)))
                        .filter(name -> !isShared || isOfSpringBoot(name))
                        .forEach(WebSettingsCheck::refuseIfIgnored);
            }
        }
    }

    /** Other programs have variables such as {@code SERVER_NAME}, and Kubernetes adds some for a service "server". */
    private static boolean isOfSpringBoot(ConfigurationPropertyName name) {
        return !isBelow(name, "server")
                || Stream.of("tomcat", "jetty", "netty", "servlet", "reactive", "compression", "http2", "ssl",
                                "forward-headers-strategy", "server-header", "error", "mime-mappings")
                        .anyMatch(group -> isBelow(name, "server." + group));
    }

    private static void refuseIfIgnored(ConfigurationPropertyName name) {
        var remedy = REMEDIES.entrySet().stream()
                .filter(known -> isBelow(name, known.getKey()))
                .map(Map.Entry::getValue)
                .findAny();
        if (remedy.isPresent() || WORKING.stream().noneMatch(working -> isBelow(name, working))) {
            throw new InvalidServerSettingException(name + " would have no effect on this server. " + remedy.orElse(
                    "Remove it. A proxy can compress answers or add a prefix. Of Spring Boot's settings for web "
                            + "servers, these work: " + String.join(", ", WORKING)));
        }
    }

    /** A variable of the environment may have a dot, or nothing, for each dash. */
    private static boolean isBelow(ConfigurationPropertyName name, String setting) {
        return letters(name.toString()).startsWith(letters(setting));
    }

    private static String letters(String name) {
        return name.replaceAll("[-.]", "");
    }

    private static List<ConfigurationPropertyName> names(String... names) {
        return Stream.of(names).map(ConfigurationPropertyName::of).toList();
    }
}
