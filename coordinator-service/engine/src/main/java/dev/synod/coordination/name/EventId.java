package dev.synod.coordination.name;

/**
 * Identifies an event by its publisher and its number among that publisher's events.
 *
 * @param process a session id as text, or {@link #SYNOD}
 * @param number from 1
 */
public record EventId(String process, long number) {

    /** The publisher of events about the cluster itself. */
    public static final String SYNOD = "synod";

    public EventId {
        if (number < 1) {
            throw new IllegalArgumentException("the number of an event is 1 or more, not " + number);
        }
        int at = process.lastIndexOf('@');
        if (at >= 0 ? !Names.isNumber(process, at + 1) : !process.equals(SYNOD)) {
            throw refused(process);
        }
        if (at >= 0) {
            Names.checked(process.substring(0, at));
        }
    }

    /**
     * Parses the result of {@link #toString}, such as {@code billing-0@1042:17}.
     *
     * @throws IllegalArgumentException if the text is not an event id; the message shows an example
     */
    public static EventId parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0 || !Names.isNumber(text, colon + 1)) {
            throw refused(text);
        }
        return new EventId(text.substring(0, colon), Long.parseLong(text.substring(colon + 1)));
    }

    /** Returns whether the event is about a change of the cluster itself. */
    public boolean isOfSynod() {
        return process.equals(SYNOD);
    }

    private static IllegalArgumentException refused(String text) {
        return new IllegalArgumentException(
                "must be the id of an event such as \"billing-0@1042:17\", not \"" + Names.shortened(text) + "\"");
    }

    @Override
    public String toString() {
        return process + ":" + number;
    }
}
