package dev.synod.server.wiring;

import dev.synod.api.internal.setting.SettingNames;
import dev.synod.api.internal.setting.SettingValues;
import dev.synod.api.internal.setting.Spelling;
import dev.synod.api.internal.setting.WrongSettingException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Refuses the settings of a node that Spring would ignore or misread, and tidies the others. */
final class ServerSettingsCheck {

    private static final List<String> OF_SPRING = List.of("server.port", "server.address");

    private ServerSettingsCheck() {}

    /** Puts the tidied values into the environment. */
    static void apply(ConfigurableEnvironment environment, Binder binder) {
        var types = SettingNames.typesOf("synod", SynodServerProperties.class);
        var sources = environment.getPropertySources().stream()
                .filter(EnumerablePropertySource.class::isInstance)
                .<EnumerablePropertySource<?>>map(source -> (EnumerablePropertySource<?>) source)
                .toList();
        var names = new SettingNames("synod", types, sources.stream().map(ServerSettingsCheck::written).toList());
        try {
            sources.forEach(ServerSettingsCheck::refuseWithoutNames);
            names.refuseUnknown();
            sources.forEach(source -> refuseShortened(source, names));
            var tidied = SettingValues.tidied(
                    types, name -> Optional.ofNullable(binder.bind(name, String.class).orElse(null)));
            environment.getPropertySources().addFirst(new MapPropertySource("tidied", tidied));
        } catch (WrongSettingException wrong) {
            throw new InvalidServerSettingException(wrong.getMessage() + ". " + wrong.remedy());
        }
    }

    /** The files of a config tree have no placeholders, and are not read here. */
    private static SettingNames.Source written(EnumerablePropertySource<?> source) {
        var values = new LinkedHashMap<String, String>();
        for (var name : source.getPropertyNames()) {
            values.put(name, source.getProperty(name) instanceof String text ? text : "-");
        }
        return new SettingNames.Source(values, source instanceof SystemEnvironmentPropertySource);
    }

    /** Spring gives the name {@code document} to a file of YAML that is one text, as lines with = are, or a list. */
    private static void refuseWithoutNames(EnumerablePropertySource<?> source) {
        if (source instanceof OriginTrackedMapPropertySource
                && Stream.of(source.getPropertyNames()).anyMatch(name -> name.matches("document(\\[.*)?"))) {
            throw new InvalidServerSettingException("YAML finds no setting in this file: " + source.getName()
                    + ". Write each as 'name: value', or end the file's name in .properties for 'name=value'");
        }
    }

    /**
     * All arguments and files of settings are the node's, so a shortened or mistyped name in them is an error. Other
     * verbs have {@code --data-dir}; here it would leave the data in another directory.
     */
    private static void refuseShortened(EnumerablePropertySource<?> source, SettingNames names) {
        boolean hasArguments = source instanceof CommandLinePropertySource<?>;
        if (!hasArguments && !(source instanceof OriginTrackedMapPropertySource)) {
            return;
        }
        var dashes = hasArguments ? "--" : "";
        for (var written : source.getPropertyNames()) {
            var meant = Stream.concat(
                            OF_SPRING.stream().filter(name -> isMeant(name, written)),
                            names.endingWith(written).stream())
                    .map(name -> dashes + name)
                    .toList();
            if (!meant.isEmpty() && !names.isReferredTo(written)) {
                throw new InvalidServerSettingException(
                        dashes + written + " is not a setting. Did you mean " + String.join(" or ", meant) + "?");
            }
        }
    }

    private static boolean isMeant(String name, String written) {
        return name.endsWith("." + written)
                || (Spelling.isNear(written, name)
                        && !ConfigurationPropertyName.adapt(written, '.').equals(ConfigurationPropertyName.of(name)));
    }
}
