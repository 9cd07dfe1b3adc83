package dev.synod.server.wiring;

import dev.synod.server.security.ApiSecurityConfiguration;
import dev.synod.server.security.IssuerRequests;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Refuses settings of Spring with which callers would not be authenticated as the operator expects. */
final class CallerSettingsCheck {

    private static final String JWT = "spring.security.oauth2.resourceserver.jwt";
    private static final String KEY = "public-key-location";
    private static final String ISSUER = "issuer-uri";
    private static final String KEYS = "jwk-set-uri";
    private static final String HTTPS = "https://";

    private CallerSettingsCheck() {}

    /** @throws InvalidServerSettingException which names the remedy */
    static void refuseWrong(SynodServerProperties.Security security, Environment environment) {
        security.hosts().forEach(CallerSettingsCheck::refuseAddress);
        refuseUselessIssuerFiles(security.issuer(), environment);
        if (security.callers() != null) {
            refuseUselessKey(environment);
            refuseAnyAudience(environment);
        } else if (Binder.get(environment).bind(JWT, Bindable.mapOf(String.class, Object.class)).isBound()) {
            throw new InvalidServerSettingException(JWT + " is set, but " + ApiSecurityConfiguration.FILE
                    + " is not. Set it to a file that says what each token's subject may do");
        }
    }

    private static void refuseUselessKey(Environment environment) {
        var key = jwt(environment, KEY);
        if (key.isBlank()) {
            return;
        }
        for (var address : List.of(ISSUER, KEYS)) {
            if (!jwt(environment, address).isBlank()) {
                throw new InvalidServerSettingException(JWT + " has both " + KEY + " and " + address
                        + ", so the key's file would be ignored. Remove one of them");
            }
        }
        if (!key.contains(":")) {
            throw new InvalidServerSettingException(JWT + "." + KEY + " is " + key + ". Write file:" + key);
        }
    }

    /** Each service that got a token of a caller could otherwise use it here, in that caller's name. */
    private static void refuseAnyAudience(Environment environment) {
        boolean hasIssuer = Stream.of(KEY, ISSUER, KEYS).anyMatch(name -> !jwt(environment, name).isBlank());
        var audiences = Binder.get(environment).bind(JWT + ".audiences", Bindable.listOf(String.class));
        if (hasIssuer && audiences.orElse(List.of()).stream().allMatch(String::isBlank)) {
            throw new InvalidServerSettingException(JWT + ".audiences is not set, so this node would also accept"
                    + " tokens that were issued for other services. Set it to synod, and let callers ask their issuer"
                    + " for that audience");
        }
    }

    private static void refuseUselessIssuerFiles(
            SynodServerProperties.Security.Issuer issuer, Environment environment) {
        var keys = jwt(environment, KEYS);
        // With discovery, the issuer's answer would decide who gets the token.
        if (issuer.tokenFile() != null && !keys.startsWith(HTTPS)) {
            throw new InvalidServerSettingException(IssuerRequests.TOKEN_FILE + " is set, but " + JWT + "." + KEYS
                    + " is no https address. Set it to the one that may get this token");
        }
        if (issuer.authority() != null && !(keys.isBlank() ? jwt(environment, ISSUER) : keys).startsWith(HTTPS)) {
            throw new InvalidServerSettingException(IssuerRequests.AUTHORITY + " is set, but no keys are fetched by"
                    + " https. Set " + JWT + "." + KEYS + " to the issuer's https address");
        }
    }

    private static String jwt(Environment environment, String name) {
        return environment.getProperty(JWT + "." + name, "");
    }

    /** No request would match such a name. */
    private static void refuseAddress(String host) {
        if (!host.strip().matches("[\\w.-]*|\\[[0-9a-fA-F:]+]")) {
            throw new InvalidServerSettingException("synod.security.hosts contains '" + host + "'. Write names"
                    + " without scheme and port, such as synod.example.com, and separate them by commas");
        }
    }
}
