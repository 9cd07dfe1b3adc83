package dev.synod.coordination;

import java.util.Map;

/**
 * The limits of a session's metadata and idempotency key. They are checked before a command is proposed, and not when
 * it is decoded: what is in a ledger already must keep its meaning.
 */
public final class SessionMetadata {

    public static final int MOST_ENTRIES = 16;

    /** Of a key or a value, in characters. */
    public static final int LONGEST_TEXT = 256;

    private SessionMetadata() {}

    /** False if the command would open a session whose metadata or idempotency key is beyond the limits. */
    public static boolean fits(Command command) {
        return switch (command) {
            case Command.OpenSession open -> fits(open.metadata()) && fits(open.key().orElse(""));
            case Command.WithSession opening -> fits(opening.open());
            case Command.WithContext knowing -> fits(knowing.command());
            case Command.ByCaller asked -> fits(asked.command());
            case Command other -> true;
        };
    }

    private static boolean fits(Map<String, String> metadata) {
        return metadata.size() <= MOST_ENTRIES
                && metadata.entrySet().stream().allMatch(entry -> fits(entry.getKey()) && fits(entry.getValue()));
    }

    private static boolean fits(String text) {
        return text.codePointCount(0, text.length()) <= LONGEST_TEXT;
    }
}
