package dev.synod.api.internal.setting;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/** Compares names as people type them: without regard to case and separators. */
public final class Spelling {

    private static final Pattern SEPARATOR = Pattern.compile("[^a-z0-9]");

    private Spelling() {}

    /** Whether the names have the same letters, or one letter is wrong, or two have changed places. */
    public static boolean isNear(String written, String name) {
        int distance = distance(written, name);
        return distance <= 1 || (distance == 2 && Arrays.equals(sorted(written), sorted(name)));
    }

    private static int[] sorted(String name) {
        return letters(name).chars().sorted().toArray();
    }

    /** The name in lower case and without separators. */
    static String letters(String name) {
        return SEPARATOR.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /** Levenshtein distance: the number of letters to add, remove or replace. */
    static int distance(String one, String other) {
        var a = letters(one);
        var b = letters(other);
        int[] row = new int[b.length() + 1];
        Arrays.setAll(row, j -> j);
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
