package dev.synod.server.wiring;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Refuses names that look like settings of Synod but that Spring does not bind: a start that fails is better than a
 * setting that is ignored because of a typing error.
 */
final class UnknownSettingCheck {

    private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("synod");

    private static final List<String> OF_SPRING = List.of("server.port", "server.address");

    /**
     * Variables that Kubernetes adds for services whose names begin with synod. {@code SYNOD_PEER_PORT} stays a
     * setting.
     */
    private static final Pattern SERVICE_LINK =
            Pattern.compile(".*_SERVICE_(HOST|PORT(_.*)?)|.*_PORT(_[0-9]+_(TCP|UDP|SCTP)(_.*)?)?");

    private final SortedSet<String> names = new TreeSet<>();

    UnknownSettingCheck() {
        collect(ROOT.toString(), SynodServerProperties.class);
    }

    /** Refuses the first unknown name, and suggests the most similar known one. */
    void refuseUnknown(ConfigurableEnvironment environment) {
        for (var source : environment.getPropertySources()) {
            unknown(source).findFirst().ifPresent(written -> {
                throw new InvalidServerSettingException(written + " is not a setting of this version. "
                        + similar(written)
                                .map(name -> "Did you mean " + name + "?" + hint(written, source))
                                .orElse("Remove it. The settings are " + String.join(", ", names)));
            });
            if (source instanceof CommandLinePropertySource<?> arguments) {
                Stream.of(arguments.getPropertyNames()).forEach(this::refuseOption);
            }
        }
    }

    /**
     * Refuses a shortened or mistyped option. Other verbs have {@code --data-dir}; here it would leave the data in
     * another directory.
     */
    private void refuseOption(String option) {
        var meant = Stream.concat(OF_SPRING.stream(), names.stream())
                .filter(name -> name.endsWith("." + option) || (OF_SPRING.contains(name) && isMistyped(option, name)))
                .map(name -> "--" + name)
                .toList();
        if (!meant.isEmpty()) {
            throw new InvalidServerSettingException(
                    "--" + option + " is not a setting. Did you mean " + String.join(" or ", meant) + "?");
        }
    }

    /** Whether Spring would not bind it, and one letter is wrong or two have changed places. */
    private static boolean isMistyped(String written, String name) {
        int distance = distance(letters(written), letters(name));
        return (distance <= 1 || (distance == 2 && Arrays.equals(sortedLetters(written), sortedLetters(name))))
                && !ConfigurationPropertyName.adapt(written, '.').equals(ConfigurationPropertyName.of(name));
    }

    private static int[] sortedLetters(String name) {
        return letters(name).chars().sorted().toArray();
    }

    private static String hint(String written, PropertySource<?> source) {
        return !hasVariables(source) && written.toLowerCase(Locale.ROOT).startsWith(ROOT + "_")
                ? " Only environment variables are written with underscores"
                : "";
    }

    private static boolean hasVariables(PropertySource<?> source) {
        return source.getName().equals(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
    }

    private Stream<String> unknown(PropertySource<?> source) {
        if (!(source instanceof EnumerablePropertySource<?> enumerable)) {
            return Stream.empty();
        }
        var written = Stream.of(enumerable.getPropertyNames());
        return written.filter(hasVariables(source) ? this::isUnknownVariable : this::isUnknownProperty);
    }

    private boolean isUnknownProperty(String written) {
        var name = ConfigurationPropertyName.adapt(written, '.');
        return ROOT.isAncestorOf(name) ? !names.contains(canonical(name)) : looksLikeSetting(written);
    }

    /**
     * Whether a name without the prefix {@code synod.} begins with a known group or is similar to a setting. Others,
     * such as the file {@code synod-database-password} of a config tree, may be there for placeholders.
     */
    private boolean looksLikeSetting(String written) {
        var dotted = written.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", ".");
        if (!letters(written).startsWith(ROOT.toString())) {
            var firstWord = dotted.split("\\.", 2)[0];
            return isMistyped(firstWord, ROOT.toString()) && similar(written).isPresent();
        }
        return groups().anyMatch(group -> dotted.startsWith(group + ".")) || similar(written).isPresent();
    }

    /** Checks only variables of known groups: others, such as SYNOD_JAVA, belong to the launcher or to scripts. */
    private boolean isUnknownVariable(String written) {
        var variable = written.toUpperCase(Locale.ROOT);
        return groups().anyMatch(group -> variable.startsWith(asVariable(group) + "_"))
                && names.stream().noneMatch(name -> means(variable, name))
                && !SERVICE_LINK.matcher(variable).matches();
    }

    private Stream<String> groups() {
        return names.stream().map(name -> name.substring(0, name.lastIndexOf('.'))).distinct();
    }

    /** Spring accepts a variable name with its dashes removed, and also with dashes as underscores. */
    private static boolean means(String variable, String name) {
        return variable.equals(asVariable(name)) || variable.equals(asVariable(name.replace('-', '_')));
    }

    private static String asVariable(String name) {
        return name.replace('.', '_').replace("-", "").toUpperCase(Locale.ROOT);
    }

    private String canonical(ConfigurationPropertyName name) {
        var asWritten = name.toString();
        return names.stream()
                .filter(known -> ConfigurationPropertyName.of(known).equals(name))
                .findFirst()
                .orElse(asWritten);
    }

    private Optional<String> similar(String written) {
        var letters = letters(written);
        return names.stream()
                .filter(name -> distance(letters(name), letters) <= 3)
                .min(Comparator.comparingInt(name -> distance(letters(name), letters)));
    }

    /** The name in lower case and without separators. */
    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    private void collect(String prefix, Class<?> group) {
        for (RecordComponent component : group.getRecordComponents()) {
            var name = prefix + "." + dashed(component.getName());
            if (component.getType().isRecord()) {
                collect(name, component.getType());
            } else {
                names.add(name);
            }
        }
    }

    private static String dashed(String name) {
        return name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    /** Levenshtein distance: the number of letters to add, remove or replace. */
    private static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int exchanged = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(exchanged, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[b.length()];
    }
}
