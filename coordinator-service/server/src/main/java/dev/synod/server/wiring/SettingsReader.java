package dev.synod.server.wiring;

import java.net.InetAddress;
import java.util.HashMap;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Checks the settings and registers the {@link NodeConfiguration} or the {@link SharedLogLocation} before Spring
 * creates any other bean, so that a wrong setting is reported at once.
 */
final class SettingsReader implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    static final String OPERATIONS_SSL = "management.server.ssl";

    private static final String OPERATIONS_PORT = "management.server.port";
    private static final String OPERATIONS_ADDRESS = "management.server.address";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        var environment = context.getEnvironment();
        var properties = checked(environment);
        var log = SharedLogLocation.ofServer(properties);
        if (log.isPresent()) {
            SharedLogLocation.refuseSettingsOfNodes(textBinder(environment));
            context.getBeanFactory().registerSingleton("sharedLog", log.get());
        } else {
            context.getBeanFactory().registerSingleton("plan", plan(properties, HostName.ofThisMachine()));
        }
        moveOperationsAside(environment);
        ManagementSslCheck.refuseIgnored(environment);
    }

    static NodeConfiguration read(ConfigurableEnvironment environment, String hostName) {
        return plan(checked(environment), hostName);
    }

    private static SynodServerProperties checked(ConfigurableEnvironment environment) {
        ServerSettingsCheck.apply(environment, textBinder(environment));
        var binder = textBinder(environment);
        // Spring reads these settings in many places, and some of its errors name neither the setting nor its value.
        binder.bind("server.port", Integer.class);
        binder.bind("server.address", InetAddress.class);
        binder.bind(OPERATIONS_PORT, Integer.class);
        var properties = binder.bindOrCreate("synod", SynodServerProperties.class);
        WebSettingsCheck.refuseIgnored(environment);
        var _ = properties.http().settings();
        CallerSettingsCheck.refuseWrong(properties.security(), environment);
        ApiAddress.refuseStrangers(properties.security(), environment);
        return properties;
    }

    private static NodeConfiguration plan(SynodServerProperties properties, String hostName) {
        var plan = NodeConfiguration.of(properties, hostName);
        PeerCertificates.refuseStrangers(properties, plan.peers());
        return plan;
    }

    /** A binder that reads the files of a config tree as strings. Spring cannot convert them to paths otherwise. */
    private static Binder textBinder(ConfigurableEnvironment environment) {
        var placeholders = new PropertySourcesPlaceholdersResolver(environment);
        return new Binder(
                ConfigurationPropertySources.get(environment),
                value -> value instanceof ConfigTreePropertySource.Value file
                        ? file.toString()
                        : placeholders.resolvePlaceholders(value));
    }

    /** Whether health and metrics have their own port. */
    static boolean areOperationsAside(ConfigurableEnvironment environment) {
        var port = environment.getProperty(OPERATIONS_PORT);
        return port == null
                ? !Loopback.is(ApiAddress.address(environment))
                : !port.startsWith("-") && !port.equals(environment.getProperty("server.port"));
    }

    /**
     * Moves health and metrics to their own port if the API listens beyond loopback: clients should see only the API.
     */
    private static void moveOperationsAside(ConfigurableEnvironment environment) {
        var address = ApiAddress.address(environment);
        var settings = new HashMap<String, Object>();
        if (!Loopback.is(address) && !environment.containsProperty(OPERATIONS_PORT)) {
            settings.put(OPERATIONS_PORT, "7173");
            settings.put(OPERATIONS_ADDRESS, address);
        }
        var ssl = Binder.get(environment).bind(OPERATIONS_SSL, Bindable.mapOf(String.class, Object.class));
        if (areOperationsAside(environment) && !ssl.isBound()) {
            // Probes and scrapers have no certificates; by default this port would require the same ones as the API.
            settings.put(OPERATIONS_SSL + ".enabled", "false");
        }
        environment.getPropertySources().addLast(new MapPropertySource("operations", settings));
    }
}
