package dev.synod.server.wiring;

import dev.synod.server.security.ApiSecurityConfiguration;
import java.util.List;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Refuses settings of Spring with which callers would not be authenticated as the operator expects. */
final class CallerSettingsCheck {

    private static final String PREFIX = "spring.mvc.servlet.path";
    private static final String JWT = "spring.security.oauth2.resourceserver.jwt";
    private static final String KEY = "public-key-location";

    private CallerSettingsCheck() {}

    /** @throws InvalidServerSettingException which names the remedy */
    static void refuseWrong(SynodServerProperties.Security security, Environment environment) {
        security.hosts().forEach(CallerSettingsCheck::refuseAddress);
        if (security.callers() != null) {
            refusePrefix(environment.getProperty(PREFIX, ""));
            refuseUselessKey(environment);
        } else if (Binder.get(environment).bind(JWT, Bindable.mapOf(String.class, Object.class)).isBound()) {
            throw new InvalidServerSettingException(JWT + " is set, but " + ApiSecurityConfiguration.FILE
                    + " is not. Set it to a file that says what each token's subject may do");
        }
    }

    private static void refusePrefix(String prefix) {
        if (!prefix.isEmpty() && !prefix.equals("/")) {
            throw new InvalidServerSettingException(PREFIX + " is " + prefix + ", but callers are authenticated only"
                    + " below /v1. Remove it. If you need a prefix, let a proxy add it");
        }
    }

    private static void refuseUselessKey(Environment environment) {
        var key = environment.getProperty(JWT + "." + KEY, "");
        if (key.isBlank()) {
            return;
        }
        for (var address : List.of("issuer-uri", "jwk-set-uri")) {
            if (!environment.getProperty(JWT + "." + address, "").isBlank()) {
                throw new InvalidServerSettingException(JWT + " has both " + KEY + " and " + address
                        + ", so the key's file would be ignored. Remove one of them");
            }
        }
        if (!key.contains(":")) {
            throw new InvalidServerSettingException(JWT + "." + KEY + " is " + key + ". Write file:" + key);
        }
    }

    /** No request would match such a name. */
    private static void refuseAddress(String host) {
        if (!host.strip().matches("[\\w.-]*|\\[[0-9a-fA-F:]+]")) {
            throw new InvalidServerSettingException("synod.security.hosts contains '" + host + "'. Write names"
                    + " without scheme and port, such as synod.example.com, and separate them by commas");
        }
    }
}
