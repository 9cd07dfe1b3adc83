package dev.synod.server.cli.output;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * What the output goes to.
 *
 * @param width in columns; empty if the output goes to a file or another program
 * @param palette how it shows colours
 */
public record Terminal(Optional<Integer> width, Palette palette) {

    /** A file or another program: no colours, and lines of any length. */
    public static final Terminal NONE = new Terminal(Optional.empty(), Palette.PLAIN);

    /** System property with the terminal's columns. The launcher sets it: Java would have to start a program. */
    private static final String COLUMNS = "dev.synod.terminal";

    /** A narrower one would show nothing but dots. */
    private static final int NARROWEST = 40;

    /** Control characters, line separators, and what changes the direction of the text after it (Unicode, UAX #9). */
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}]");

    /** Whether text has colours. */
    public enum Palette {
        PLAIN,
        ANSI
    }

    /** What a colour says. */
    public enum Style {
        STRONG("1"),
        GOOD("32"),
        WARNING("33"),
        BAD("31");

        private final String code;

        Style(String code) {
            this.code = code;
        }

        /** The style of a state in a table; empty for an ordinary one. */
        static Optional<Style> of(String state) {
            return switch (state) {
                case "presiding", "held", "leader", "succeeded", "ok" -> Optional.of(GOOD);
                case "catching-up", "waiting", "warning", "paused", "skipped" -> Optional.of(WARNING);
                case "unreachable", "failed", "failing", "abandoned", "error" -> Optional.of(BAD);
                default -> Optional.empty();
            };
        }
    }

    /** What this process's output goes to. */
    public static Terminal ofThisProcess() {
        return of(Optional.ofNullable(Integer.getInteger(COLUMNS)), System.getenv());
    }

    static Terminal of(Optional<Integer> columns, Map<String, String> environment) {
        boolean isPlain = columns.isEmpty()
                || !environment.getOrDefault("NO_COLOR", "").isEmpty()
                || environment.getOrDefault("TERM", "dumb").equals("dumb");
        return new Terminal(
                columns.filter(width -> width >= NARROWEST), isPlain ? Palette.PLAIN : Palette.ANSI);
    }

    /** The text without control characters: applications choose it, and a terminal would obey it. */
    public static String printable(String text) {
        return CONTROLS.matcher(text).replaceAll(" ");
    }

    /** The same JSON in one line, with escapes for all control characters. */
    public static String printableJson(JsonNode json) {
        return CONTROLS.matcher(json.toString())
                .replaceAll(control -> "\\\\u%04X".formatted(control.group().codePointAt(0)));
    }

    /** The text, in colour if the terminal has colours. */
    public String styled(Style style, String text) {
        return palette == Palette.PLAIN || text.isEmpty() ? text : "\u001B[" + style.code + "m" + text + "\u001B[0m";
    }

    /** The name of a state, in the colour that belongs to it. */
    public String state(String state) {
        return Style.of(state).map(style -> styled(style, state)).orElse(state);
    }

    /** Breaks a text at spaces into lines that fit. Each line begins with {@code indent}. */
    public String wrapped(String indent, String text) {
        int room = width.orElse(Integer.MAX_VALUE) - indent.length();
        var lines = new StringBuilder(indent);
        int used = 0;
        for (var word : printable(text).split(" ", -1)) {
            if (used > 0 && used + 1 + word.length() > room) {
                lines.append('\n').append(indent);
                used = 0;
            }
            lines.append(used > 0 ? " " : "").append(word);
            used += (used > 0 ? 1 : 0) + word.length();
        }
        return lines.toString();
    }
}
