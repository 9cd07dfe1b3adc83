package dev.synod.spring.internal.call;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads several values from one text, as people write them into a setting: {@code a, b}, and also {@code [a, b]} or
 * {@code ["a","b"]} of YAML and JSON, and the {@code "a,b"} that a file of variables leaves.
 */
final class ListText {

    private static final List<String> PAIRS = List.of("[]", "{}", "()", "\"\"", "''");

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final Pattern ENTRY = Pattern.compile("\\G,(\\s*(?:" + QUOTED + ")\\s*(?=,|$)|[^,]*)");
    private static final Pattern BRACKETED = Pattern.compile("(?s)\\[.*]|\\{.*}|\\(.*\\)");

    private ListText() {}

    /**
     * The entries, of which some may be empty.
     *
     * @throws IllegalArgumentException if a bracket or quote at the end of an entry has no partner
     */
    static List<String> entries(String text) {
        var entries = new ArrayList<String>();
        var next = ENTRY.matcher("," + inside(BRACKETED, inside(QUOTED, text)));
        while (next.find()) {
            var written = next.group(1).strip();
            var entry = inside(QUOTED, written);
            if (entry.equals(written) && PAIRS.stream().anyMatch(pair -> lacksPartner(written, pair))) {
                throw new IllegalArgumentException("the entry " + written + " has half a pair of brackets or quotes");
            }
            entries.add(entry);
        }
        return entries;
    }

    private static String inside(Pattern around, String text) {
        var stripped = text.strip();
        return around.matcher(stripped).matches() ? stripped.substring(1, stripped.length() - 1).strip() : stripped;
    }

    private static boolean lacksPartner(String entry, String pair) {
        var opens = pair.substring(0, 1);
        var closes = pair.substring(1);
        return (entry.startsWith(opens) && entry.indexOf(closes, 1) < 0)
                || (entry.endsWith(closes) && entry.lastIndexOf(opens, entry.length() - 2) < 0);
    }
}
