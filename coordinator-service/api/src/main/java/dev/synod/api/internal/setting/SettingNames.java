package dev.synod.api.internal.setting;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Refuses names that look like settings of Synod but that Spring does not bind: a start that fails is better than a
 * setting that is ignored because of a typing error. A name that a placeholder refers to is not ignored, so it passes.
 */
public final class SettingNames {

    private static final String SYNOD = "synod";

    /** Variables that Kubernetes adds for services whose names begin with synod. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile(".*_SERVICE_(HOST|PORT(_.*)?)|.*_PORT(_[0-9]+_(TCP|UDP|SCTP)(_.*)?)?");

    /** Variables of the command line that are spelled like a shortened setting. */
    private static final Set<String> OF_COMMAND_LINE = Set.of("SYNOD_URL", "SYNOD_TOKEN");

    /** The number of an entry of a list, in a property or a variable. */
    private static final Pattern ENTRY = Pattern.compile("(\\[[0-9]+]|_[0-9]+_?)$");

    private static final Pattern WORD_END = Pattern.compile("[^a-z0-9]+");

    private final String root;
    private final Map<String, Class<?>> types;
    private final List<Source> sources;

    /**
     * One place in which settings are written.
     *
     * @param values by name, in the order in which they are written
     * @param hasVariables whether it is the environment of the process
     */
    public record Source(Map<String, String> values, boolean hasVariables) {}

    /**
     * @param root each name below it must be a setting
     * @param types the settings, as {@link #typesOf} returns them
     */
    public SettingNames(String root, Map<String, Class<?>> types, List<Source> sources) {
        this.root = root;
        this.types = types;
        this.sources = sources;
    }

    /** The settings that Spring binds to a record, and their types. */
    public static SortedMap<String, Class<?>> typesOf(String prefix, Class<?> group) {
        var types = new TreeMap<String, Class<?>>();
        for (var component : group.getRecordComponents()) {
            var name = prefix + "." + component.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
            var type = component.getType();
            types.putAll(type.isRecord() ? typesOf(name, type) : Map.of(name, type));
        }
        return types;
    }

    /**
     * Looks at each name of each source.
     *
     * @throws WrongSettingException for the first unknown name, with the settings that may be meant
     */
    public void refuseUnknown() {
        for (var source : sources) {
            var before = "";
            for (var written : source.values().keySet()) {
                boolean isUnknown = source.hasVariables()
                        ? isUnknownVariable(written)
                        : isUnknownProperty(written, source) || isMisplaced(written, before, source);
                if (isUnknown && !isReferredTo(written)) {
                    throw new WrongSettingException(
                            written + " is not a setting of this version", remedy(written, source));
                }
                before = written;
            }
        }
    }

    /** Whether a placeholder in the value of another name has this name. */
    public boolean isReferredTo(String written) {
        var letters = Spelling.letters(written);
        return sources.stream()
                .flatMap(source -> source.values().entrySet().stream())
                .filter(other -> !other.getKey().equals(written))
                .flatMap(other -> Stream.of(other.getValue().split("\\$\\{", -1)).skip(1))
                .anyMatch(rest -> Spelling.letters(rest.split("[:}]", 2)[0]).equals(letters));
    }

    /** The settings whose last parts are this name: {@code synod.security.callers} for {@code security.callers}. */
    public List<String> endingWith(String written) {
        var end = "." + bound(ENTRY.matcher(written).replaceFirst(""));
        return types.keySet().stream().filter(name -> bound(name).endsWith(end)).toList();
    }

    private boolean isUnknownProperty(String written, Source source) {
        if (!mayBeOurs(written) || isSetting(written) || isEmptyGroup(written, source)) {
            return false;
        }
        return bound(written).startsWith(root + ".") || isInGroup(written) || !similar(written, 3).isEmpty();
    }

    /** Others, such as SYNOD_JAVA, belong to the launcher or to scripts. */
    private boolean isUnknownVariable(String written) {
        var variable = written.toUpperCase(Locale.ROOT);
        return mayBeOurs(written)
                && !isSetting(written)
                && !SERVICE_LINK.matcher(variable).matches()
                && !OF_COMMAND_LINE.contains(variable)
                && types.keySet().stream().noneMatch(name -> means(withoutEntry(variable, name), name))
                && (isInGroup(written) || !similar(written, 2).isEmpty());
    }

    /**
     * Whether a line of YAML has too much indentation, or too little. An application may have settings of its own with
     * such short names, so they count only right behind one of Synod's.
     */
    private boolean isMisplaced(String written, String before, Source source) {
        if (written.startsWith("spring." + SYNOD + ".") || written.startsWith("server." + SYNOD + ".")) {
            return true;
        }
        return (isEmptyGroup(before, source) || (before.startsWith(SYNOD + ".") && written.contains(".")))
                && !endingWith(written).isEmpty();
    }

    private static boolean mayBeOurs(String written) {
        var firstWord = WORD_END.split(written.toLowerCase(Locale.ROOT), 2)[0];
        return firstWord.startsWith(SYNOD) || Spelling.isNear(firstWord, SYNOD);
    }

    private boolean isSetting(String written) {
        return types.keySet().stream().anyMatch(name -> bound(name).equals(bound(withoutEntry(written, name))));
    }

    private String withoutEntry(String written, String name) {
        return types.get(name) == List.class ? ENTRY.matcher(written).replaceFirst("") : written;
    }

    /** Whether it is a key of YAML with nothing below it. */
    private boolean isEmptyGroup(String written, Source source) {
        return "".equals(source.values().get(written))
                && types.keySet().stream().anyMatch(name -> name.startsWith(written + "."));
    }

    private boolean isInGroup(String written) {
        var dotted = WORD_END.matcher(written.toLowerCase(Locale.ROOT)).replaceAll(".");
        return types.keySet().stream()
                .anyMatch(name -> dotted.startsWith(name.substring(0, name.lastIndexOf('.') + 1)));
    }

    /** Spring accepts a variable name with its dashes removed, and also with dashes as underscores. */
    private static boolean means(String variable, String name) {
        var dashed = name.replace('.', '_').toUpperCase(Locale.ROOT);
        return variable.equals(dashed.replace("-", "")) || variable.equals(dashed.replace('-', '_'));
    }

    /** The name as Spring compares it: only the letters and digits of each part count. */
    private static String bound(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.]", "");
    }

    /** The setting with at most so many other letters; or else those of which the name leaves out a group. */
    private List<String> similar(String written, int letters) {
        Optional<String> closest = types.keySet().stream()
                .min(Comparator.comparingInt(name -> Spelling.distance(name, written)))
                .filter(name -> Spelling.distance(name, written) <= letters);
        return closest.map(List::of).orElseGet(() -> types.keySet().stream()
                .filter(name -> isShortened(written, name))
                .toList());
    }

    /** As {@code SYNOD_MEMBERS} is of {@code synod.cluster.members}. Short words are too alike for a wrong letter. */
    private static boolean isShortened(String written, String name) {
        return IntStream.range(SYNOD.length() + 1, name.length())
                .filter(at -> name.charAt(at) == '.')
                .mapToObj(name::substring)
                .anyMatch(end -> Spelling.distance(SYNOD + end, written) <= (end.length() > 6 ? 1 : 0));
    }

    private String remedy(String written, Source source) {
        var misplaced = endingWith(written.replaceFirst("^(spring|server)\\." + SYNOD + "\\.", ""));
        if (!misplaced.isEmpty()) {
            return "Did you mean " + String.join(" or ", misplaced) + "? In YAML, check the indentation";
        }
        var meant = similar(written, 3);
        if (meant.isEmpty()) {
            return "Remove it. The settings are " + String.join(", ", types.keySet());
        }
        boolean isLikeVariable = !source.hasVariables() && written.toLowerCase(Locale.ROOT).startsWith(SYNOD + "_");
        return "Did you mean " + String.join(" or ", meant) + "?"
                + (isLikeVariable ? " Only environment variables are written with underscores" : "");
    }
}
