package dev.synod.coordination.name;

/**
 * Identifies a session by its process's name and the position at which it was opened.
 *
 * @param process the name that the client gave
 * @param opened unique for each session
 */
public record SessionId(ProcessName process, Position opened) implements Comparable<SessionId> {

    /**
     * Parses the result of {@link #toString}, such as {@code billing-0@1042}.
     *
     * @throws IllegalArgumentException if the text is not a session id; the message shows an example
     */
    public static SessionId parse(String text) {
        int at = text.lastIndexOf('@');
        if (at < 0 || !Names.isNumber(text, at + 1)) {
            throw new IllegalArgumentException("must be a session id such as \"billing-0@1042\", not \"" + text + "\"");
        }
        var opened = new Position(Long.parseLong(text, at + 1, text.length(), 10));
        return new SessionId(new ProcessName(text.substring(0, at)), opened);
    }

    @Override
    public int compareTo(SessionId other) {
        int byPosition = opened.compareTo(other.opened);
        return byPosition != 0 ? byPosition : process.compareTo(other.process);
    }

    @Override
    public String toString() {
        return process + "@" + opened;
    }
}
