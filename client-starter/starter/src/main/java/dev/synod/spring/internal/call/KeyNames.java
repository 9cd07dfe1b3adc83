package dev.synod.spring.internal.call;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Makes names for Synod from texts that contain business keys, such as {@code invoice-anna@example.org}. A text that is
 * a valid name and ends with a letter or a digit stays as it is. Any other text keeps its valid beginning, because
 * rights are given by prefix, and gets its digest as end. The name depends on the text only: each process, annotation
 * and adapter gets the same one. Two texts never get the same name.
 */
public final class KeyNames {

    static final int LONGEST = 200;

    private static final String MARK = "sha256-";
    private static final int DIGEST = MARK.length() + 64;

    /** How much of a text stays readable at least, if it begins like a name. */
    static final int BEGINNING = LONGEST - DIGEST;

    private static final Pattern BEGIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:-]*");

    /** Not with a separator at its end, as behind a prefix with an empty key. */
    private static final Pattern NAME =
            Pattern.compile("(?!.*" + MARK + ")[A-Za-z0-9](?:[A-Za-z0-9._:-]{0,198}[A-Za-z0-9])?");

    private KeyNames() {}

    /** The name for a text. */
    public static String of(String text) {
        if (NAME.matcher(text).matches()) {
            return text;
        }
        var beginning = BEGIN.matcher(text);
        return digested(text, beginning.lookingAt() ? Math.min(beginning.end(), BEGINNING) : 0);
    }

    /** Whether {@link #of} has made this name for a text that is no valid name. */
    public static boolean isDigest(String name) {
        return name.contains(MARK);
    }

    /** The text itself, or else its beginning and its digest if it is longer than {@code longest}. */
    public static String shortened(String text, int longest) {
        return text.length() <= longest ? text : digested(text, longest - DIGEST);
    }

    private static String digested(String text, int kept) {
        // Half of a surrogate pair would not be valid text.
        var end = kept > 0 && Character.isHighSurrogate(text.charAt(kept - 1)) ? kept - 1 : kept;
        try {
            var sha = MessageDigest.getInstance("SHA-256");
            return text.substring(0, end) + MARK
                    + HexFormat.of().formatHex(sha.digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each Java has SHA-256", e);
        }
    }
}
