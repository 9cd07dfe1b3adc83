package dev.synod.coordination.name;

/** Checks the names that clients choose. */
final class Names {

    static final int LONGEST = 200;
    private static final int MOST_DIGITS = 18;
    private static final int MOST_SHOWN = 60;

    private Names() {}

    /**
     * Returns {@code name}.
     *
     * @throws IllegalArgumentException if the name is not allowed; the message says what is
     */
    static String checked(String name) {
        if (!isAllowed(name)) {
            throw new IllegalArgumentException("must be 1 to 200 of the characters A-Z a-z 0-9 . _ : - "
                    + "and begin with a letter or digit, not \"" + shortened(name) + "\"");
        }
        return name;
    }

    /** Checks without a regular expression, which takes twice as long: every name in every command passes here. */
    private static boolean isAllowed(String name) {
        if (name.isEmpty() || name.length() > LONGEST || !isLetterOrDigit(name.charAt(0))) {
            return false;
        }
        for (int i = 1; i < name.length(); i++) {
            char next = name.charAt(i);
            if (!isLetterOrDigit(next) && next != '.' && next != '_' && next != ':' && next != '-') {
                return false;
            }
        }
        return true;
    }

    /** Whether the text ends with a number from this index on: only digits, and no zero first. */
    static boolean isNumber(String text, int from) {
        int digits = text.length() - from;
        if (digits < 1 || digits > MOST_DIGITS || text.charAt(from) == '0') {
            return false;
        }
        for (int i = from; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    private static boolean isLetterOrDigit(char next) {
        return (next >= 'a' && next <= 'z') || (next >= 'A' && next <= 'Z') || (next >= '0' && next <= '9');
    }

    /** The text, or its beginning, for an error message. */
    static String shortened(String text) {
        boolean fits = text.codePointCount(0, text.length()) <= MOST_SHOWN;
        return fits ? text : text.substring(0, text.offsetByCodePoints(0, MOST_SHOWN)) + "…";
    }
}
