package dev.synod.server.wiring;

import static dev.synod.server.wiring.SettingsReader.OPERATIONS_SSL;

import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.Ssl;
import org.springframework.core.env.Environment;

/** Refuses TLS settings for health and metrics that Spring would ignore, because they share the API's port. */
final class ManagementSslCheck {

    private ManagementSslCheck() {}

    /**
     * Allows settings that only repeat what holds for the API.
     *
     * @throws InvalidServerSettingException which names the possible remedies
     */
    static void refuseIgnored(Environment environment) {
        var ssl = Binder.get(environment).bind(OPERATIONS_SSL, Bindable.mapOf(String.class, Object.class));
        if (ssl.isBound() && ManagementPortType.get(environment) == ManagementPortType.SAME
                && !repeatsTheApi(environment)) {
            throw new InvalidServerSettingException(OPERATIONS_SSL + " is set, but health and metrics share the API's"
                    + " port, so only server.ssl applies to them. Give them their own port with management.server.port"
                    + " and management.server.address, or remove " + OPERATIONS_SSL);
        }
    }

    private static boolean repeatsTheApi(Environment environment) {
        var binder = Binder.get(environment);
        boolean isEncrypted = ApiAddress.scheme(environment).equals("https");
        var enabled = binder.bind(OPERATIONS_SSL + ".enabled", Boolean.class);
        if (enabled.isBound()) {
            return !enabled.get() && !isEncrypted; // Spring never starts with enabled=true on a shared port
        }
        var asked = ofTheApi(binder);
        binder.bind(OPERATIONS_SSL, Bindable.ofInstance(asked));
        return isEncrypted && areEqual(asked, ofTheApi(binder));
    }

    private static Ssl ofTheApi(Binder binder) {
        var ssl = new Ssl();
        ssl.setClientAuth(Ssl.ClientAuth.NONE);
        binder.bind("server.ssl", Bindable.ofInstance(ssl));
        return ssl;
    }

    /** {@link Ssl} has no {@code equals}. */
    private static boolean areEqual(Ssl one, Ssl other) {
        var left = new BeanWrapperImpl(one);
        var right = new BeanWrapperImpl(other);
        return Stream.of(left.getPropertyDescriptors())
                .map(property -> property.getName())
                .allMatch(name -> Objects.deepEquals(left.getPropertyValue(name), right.getPropertyValue(name)));
    }
}
