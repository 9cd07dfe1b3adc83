package dev.synod.api.event;

/**
 * How dead letters are stored. A dead letter is an event in its listener's dead-letter topic, and waits if it is after
 * the cursor {@link #KEEPER} and has no mark. The marks are events of a second topic, so that listeners of the first
 * never see them. A listener has a cursor there too, and gets the letter of each mark {@link #DELIVERED} that it
 * passes. Until then, the letter is kept.
 */
public final class DeadLetterNames {

    /** The type of a dead letter. Its key begins with its listener's name and a slash. */
    public static final String TYPE = "dead-letter";

    /** The type of the event after a dead letter whose data was too large for it. */
    public static final String TYPE_OF_DATA = "dead-letter.data";

    /** The type of a mark. Its key is {@link #keyOfMark}, and its data has {@code by} and {@code reason}. */
    public static final String DELIVERED = "dead-letter.delivered";

    /** The type of the other mark. */
    public static final String DROPPED = "dead-letter.dropped";

    /** The cursor before the oldest letter that is needed. It holds the letters, unless a listener reads them. */
    public static final String KEEPER = "dead-letters";

    /** The cursor that holds the marks of the letters after {@link #KEEPER}. */
    public static final String KEEPER_OF_MARKS = "dead-letters.marks";

    private DeadLetterNames() {}

    /** The topic with the marks of a dead-letter topic. */
    public static String topicOfMarks(String topic) {
        return topic + ".again";
    }

    /** The listener that has failed, by the key of a dead letter or of a mark. */
    public static String listenerOf(String key) {
        return key.substring(0, Math.max(0, key.indexOf('/')));
    }

    public static String keyOfMark(String listener, long sequenceOfLetter) {
        return listener + "/" + sequenceOfLetter;
    }

    /** The sequence of the letter that a mark's key names. */
    public static long sequenceOf(String keyOfMark) {
        return Long.parseLong(keyOfMark.substring(keyOfMark.indexOf('/') + 1));
    }
}
