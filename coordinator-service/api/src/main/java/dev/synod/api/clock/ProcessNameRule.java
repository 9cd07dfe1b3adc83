package dev.synod.api.clock;

/** Checks the name of a process in a clock. It is a name that a client chose, or a session's id. */
final class ProcessNameRule {

    private static final int LONGEST_NAME = 200;
    private static final int MOST_DIGITS = 18;
    private static final int MOST_SHOWN = 60;

    /** Which ASCII characters a name may have. The names of pods are random, so a chain of tests would be slow. */
    private static final boolean[] IS_ALLOWED = new boolean[128];

    static {
        for (char each = 0; each < IS_ALLOWED.length; each++) {
            IS_ALLOWED[each] = isLetterOrDigit(each) || "._:-".indexOf(each) >= 0;
        }
    }

    private ProcessNameRule() {}

    /** Returns {@code process} if it is valid. Otherwise throws an exception whose message says what to write. */
    static String checked(String process) {
        int at = process.indexOf('@');
        if (!isName(process, at < 0 ? process.length() : at) || (at >= 0 && !isNumber(process, at + 1))) {
            throw new IllegalArgumentException("must be a process such as \"billing-0@1042\": 1 to 200 of"
                    + " the characters A-Z a-z 0-9 . _ : - beginning with a letter or digit, then perhaps @ and a"
                    + " position, not " + quoted(process));
        }
        return process;
    }

    /** Quotes the text for an error message, and shortens it if it is long. */
    static String quoted(String text) {
        boolean fits = text.codePointCount(0, text.length()) <= MOST_SHOWN;
        return "\"" + (fits ? text : text.substring(0, text.offsetByCodePoints(0, MOST_SHOWN)) + "…") + "\"";
    }

    /** Uses no regular expression: it runs for each component of the context in each request. */
    private static boolean isName(String process, int end) {
        if (end == 0 || end > LONGEST_NAME || !isLetterOrDigit(process.charAt(0))) {
            return false;
        }
        for (int i = 1; i < end; i++) {
            char next = process.charAt(i);
            if (next >= IS_ALLOWED.length || !IS_ALLOWED[next]) {
                return false;
            }
        }
        return true;
    }

    private static boolean isNumber(String process, int from) {
        int digits = process.length() - from;
        if (digits < 1 || digits > MOST_DIGITS || process.charAt(from) == '0') {
            return false;
        }
        for (int i = from; i < process.length(); i++) {
            if (!isDigit(process.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isLetterOrDigit(char next) {
        return (next >= 'a' && next <= 'z') || (next >= 'A' && next <= 'Z') || isDigit(next);
    }

    private static boolean isDigit(char next) {
        return next >= '0' && next <= '9';
    }
}
