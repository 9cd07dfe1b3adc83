package dev.synod.spring.internal.setting;

import dev.synod.api.internal.setting.SettingNames;
import dev.synod.api.internal.setting.SettingValues;
import dev.synod.api.internal.setting.WrongSettingException;
import dev.synod.spring.adapter.SynodAdapterProperties;
import dev.synod.spring.boot.InvalidSettingException;
import dev.synod.spring.boot.SynodProperties;
import dev.synod.spring.context.SynodContextProperties;
import dev.synod.spring.listener.SynodListenerProperties;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Refuses the settings of the starter that Spring would ignore or misread, and tidies the others. */
final class SettingsCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final List<Class<?>> GROUPS = List.of(
            SynodProperties.class,
            SynodAdapterProperties.class,
            SynodContextProperties.class,
            SynodListenerProperties.class);

    /** Those without a record, or with one that cannot be loaded in an application without a database. */
    private static final Map<String, Class<?>> OTHERS = Map.ofEntries(
            Map.entry("enabled", boolean.class),
            Map.entry("schema", String.class),
            Map.entry("fence.filter", boolean.class),
            Map.entry("fence.initialize", String.class),
            Map.entry("cursor.initialize", String.class),
            Map.entry("database.initialize", String.class),
            Map.entry("database.level", String.class),
            Map.entry("database.restored-at", String.class),
            Map.entry("database.url", String.class),
            Map.entry("database.username", String.class),
            Map.entry("database.password", String.class),
            Map.entry("outbox.enabled", boolean.class),
            Map.entry("outbox.initialize", String.class),
            Map.entry("outbox.wait-at-most", Duration.class),
            Map.entry("outbox.relay-interval", Duration.class),
            Map.entry("scheduling.concurrency", int.class));

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        var environment = context.getEnvironment();
        var sources = environment.getPropertySources().stream()
                .filter(EnumerablePropertySource.class::isInstance)
                .map(source -> written((EnumerablePropertySource<?>) source))
                .toList();
        var binder = Binder.get(environment);
        var types = types();
        try {
            new SettingNames("synod.client", types, sources).refuseUnknown();
            var tidied = SettingValues.tidied(
                    types, name -> Optional.ofNullable(binder.bind(name, String.class).orElse(null)));
            types.forEach((name, type) -> {
                if (type == boolean.class) {
                    respelled(name, binder).ifPresent(text -> tidied.put(name, text));
                }
            });
            if (!tidied.isEmpty()) {
                environment.getPropertySources().addFirst(new MapPropertySource("synod-tidied", tidied));
            }
        } catch (WrongSettingException wrong) {
            var remedy = wrong.remedy();
            throw new InvalidSettingException(
                    String.valueOf(wrong.getMessage()), remedy.endsWith("?") ? remedy : remedy + ".");
        }
    }

    /** The binder takes yes, on and 1 for true, but a condition of Spring Boot would take them for false. */
    private static Optional<String> respelled(String name, Binder binder) {
        return Optional.ofNullable(binder.bind(name, Boolean.class).orElse(null))
                .map(String::valueOf)
                .filter(meant -> !meant.equals(binder.bind(name, String.class).get()));
    }

    /** All settings of the starter. */
    static Map<String, Class<?>> types() {
        var types = new TreeMap<String, Class<?>>();
        OTHERS.forEach((name, type) -> types.put("synod.client." + name, type));
        for (var group : GROUPS) {
            types.putAll(SettingNames.typesOf(group.getAnnotation(ConfigurationProperties.class).value(), group));
        }
        // A wrong path stops the start where the file is read. A test, or an instance without a token, needs none.
        types.put("synod.client.token-file", String.class);
        return types;
    }

    /** Reads only values that are at hand: to ask another source may call a secret store. */
    private static SettingNames.Source written(EnumerablePropertySource<?> source) {
        var values = new LinkedHashMap<String, String>();
        boolean isAtHand = source instanceof MapPropertySource || source instanceof CommandLinePropertySource<?>;
        for (var name : source.getPropertyNames()) {
            values.put(name, isAtHand && source.getProperty(name) instanceof String text ? text : "-");
        }
        return new SettingNames.Source(values, source instanceof SystemEnvironmentPropertySource);
    }

    /** A native image must know the components of the groups, also of those that the application does not use. */
    static final class Hints implements RuntimeHintsRegistrar {

        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
            GROUPS.forEach(group -> hints.reflection().registerType(group, MemberCategory.INVOKE_PUBLIC_METHODS));
        }
    }
}
