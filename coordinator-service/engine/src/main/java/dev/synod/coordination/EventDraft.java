package dev.synod.coordination;

import dev.synod.coordination.name.EventId;
import java.util.List;
import java.util.Optional;

/**
 * An event that a session wants to publish.
 *
 * @param type the kind of event, chosen by the publisher: 1 to 200 characters, no control characters
 * @param key what the event is about, at most 500 characters
 * @param causes events that it happened after, in addition to all that its session knows; at most 100
 */
public record EventDraft(String type, Optional<String> key, EventContent.Json data, List<EventId> causes) {

    public static final int LONGEST_TYPE = 200;
    public static final int LONGEST_KEY = 500;
    public static final int MOST_CAUSES = 100;

    public EventDraft {
        Texts.check("a type", type);
        if (type.isEmpty() || type.length() > LONGEST_TYPE || hasControlCharacter(type)) {
            throw new IllegalArgumentException("a type must be 1 to " + LONGEST_TYPE
                    + " characters, no control characters");
        }
        key.ifPresent(EventDraft::checkKey);
        if (causes.size() > MOST_CAUSES) {
            throw new IllegalArgumentException(
                    "an event must have at most " + MOST_CAUSES + " causes, not " + causes.size());
        }
        causes = List.copyOf(causes);
    }

    /** Whether a type has a character that no type may have. */
    public static boolean hasControlCharacter(String type) {
        for (int i = 0; i < type.length(); i++) {
            if (Character.isISOControl(type.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    /** How many causes these events have together. */
    public static int causes(List<EventDraft> drafts) {
        int causes = 0;
        for (var draft : drafts) {
            causes += draft.causes.size();
        }
        return causes;
    }

    private static void checkKey(String key) {
        Texts.check("a key", key);
        if (key.length() > LONGEST_KEY) {
            throw new IllegalArgumentException(
                    "a key must have at most " + LONGEST_KEY + " characters, not " + key.length());
        }
    }
}
