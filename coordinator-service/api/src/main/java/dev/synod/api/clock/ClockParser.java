package dev.synod.api.clock;

/** Parses clocks from text in untrusted requests. Limits the size and accepts only one spelling of each clock. */
final class ClockParser {

    private static final String LAMPORT = "lamport=";

    private ClockParser() {}

    static CausalContext context(String text) {
        checkLength(text);
        if (!text.startsWith(LAMPORT)) {
            throw new IllegalArgumentException("must begin with \"lamport=\", as in"
                    + " \"lamport=45;billing-0@1042=17,web-1@988=3\", not " + ProcessNameRule.quoted(text));
        }
        int semicolon = text.indexOf(';');
        int end = semicolon < 0 ? text.length() : semicolon;
        var lamport = new LamportClock(number("lamport", text.substring(LAMPORT.length(), end)));
        return new CausalContext(lamport, semicolon < 0 ? VectorClock.EMPTY : vector(text.substring(end + 1)));
    }

    static VectorClock vector(String text) {
        checkLength(text);
        var components = new VectorClockBuilder();
        int from = 0;
        while (from < text.length()) {
            int comma = text.indexOf(',', from);
            int end = comma < 0 ? text.length() : comma;
            add(text.substring(from, end), components);
            if (end == text.length() - 1) {
                throw new IllegalArgumentException("must not end with a comma");
            }
            from = end + 1;
        }
        return components.clock();
    }

    private static void add(String component, VectorClockBuilder components) {
        int equals = component.indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException("a component must be a process and a number, as in \"web-1@988=3\", not "
                    + ProcessNameRule.quoted(component));
        }
        String process = ProcessNameRule.checked(component.substring(0, equals));
        components.addValid(process, number(process, component.substring(equals + 1)));
    }

    /** Accepts no sign and no leading zero, so that equal clocks have equal texts. */
    private static long number(String whose, String digits) {
        boolean isNumber = !digits.isEmpty() && (digits.equals("0") || digits.charAt(0) != '0');
        for (int i = 0; i < digits.length(); i++) {
            isNumber &= digits.charAt(i) >= '0' && digits.charAt(i) <= '9';
        }
        if (!isNumber) {
            throw new IllegalArgumentException("the number of " + whose
                    + " must be a whole number without sign or leading zero, not " + ProcessNameRule.quoted(digits));
        }
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException tooLarge) {
            throw new IllegalArgumentException(
                    "the number of " + whose + " must be at most " + Long.MAX_VALUE + ", not "
                            + ProcessNameRule.quoted(digits),
                    tooLarge);
        }
    }

    private static void checkLength(String text) {
        if (text.length() > CausalContext.LONGEST_TEXT) {
            throw new IllegalArgumentException("must have at most " + CausalContext.LONGEST_TEXT + " characters, not "
                    + text.length());
        }
    }
}
