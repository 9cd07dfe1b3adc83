package dev.synod.api.internal.setting;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tidies the values of settings, and refuses those that Spring's binder would take for something else. */
public final class SettingValues {

    private static final Pattern WITHOUT_UNIT = Pattern.compile("\\s*[+-]?0*[1-9][0-9]*\\s*");

    /** What a shell or YAML would remove or replace, but a properties file or a file of variables keeps. */
    private static final Pattern ODD_PATH = Pattern.compile("^[\\s\"'~]|[\\s\"']\\z|\\s#|\\$\\{");

    private SettingValues() {}

    /**
     * Returns the values that differ from what is written: without blanks around them, and without empty entries.
     *
     * @param types the settings, as {@link SettingNames#typesOf} returns them
     * @param written the text of a setting, with its placeholders resolved
     * @throws WrongSettingException if a value would be misread
     */
    public static Map<String, Object> tidied(Map<String, Class<?>> types, Function<String, Optional<String>> written) {
        var tidied = new HashMap<String, Object>();
        types.forEach((name, type) -> written.apply(name)
                .flatMap(text -> Optional.of(tidy(name, type, text)).filter(tidy -> !tidy.equals(text)))
                .ifPresent(tidy -> tidied.put(name, tidy)));
        return tidied;
    }

    /** Whether this is a number other than 0, which Spring would read as milliseconds or bytes. */
    public static boolean lacksUnit(String text) {
        return WITHOUT_UNIT.matcher(text).matches();
    }

    private static String tidy(String name, Class<?> type, String text) {
        var value = text.strip();
        if (type == Path.class) {
            refuseOddPath(name, text);
        } else if (type == Duration.class && lacksUnit(value)) {
            throw withoutUnit(name, value, "Write %1$sms, %1$ss, %1$sm, %1$sh or %1$sd");
        } else if (type.getSimpleName().equals("DataSize") && lacksUnit(value)) {
            throw withoutUnit(name, value, "Write %1$sB, %1$sKB, %1$sMB or %1$sGB");
        } else if (type == List.class) {
            return Stream.of(value.split(",")).filter(entry -> !entry.isBlank()).collect(Collectors.joining(","));
        }
        return name.endsWith("password") ? text : value;
    }

    private static WrongSettingException withoutUnit(String name, String number, String forms) {
        return new WrongSettingException(name + " is " + number + ", without a unit", forms.formatted(number));
    }

    /**
     * A path is not tidied: a node may have its data under the odd name, and would start empty under the tidy one. The
     * messages do not quote it, since it may be a token that belongs into the file.
     */
    private static void refuseOddPath(String name, String text) {
        if (text.isBlank()) {
            throw new WrongSettingException(name + " is empty", "Set it to a path, or remove the setting");
        }
        var odd = ODD_PATH.matcher(text);
        if (odd.find()) {
            var what = switch (odd.group().strip()) {
                case "" -> "a blank or a line break at its beginning or end";
                case "~" -> "a ~ that no shell has replaced";
                case "#" -> "a comment in the same line";
                case "${" -> "a placeholder without a value";
                default -> "quotes around it";
            };
            throw new WrongSettingException(
                    name + " has " + what + ", which would become part of the path",
                    "Write the plain path. If something is stored under the odd name already, rename it");
        }
    }
}
