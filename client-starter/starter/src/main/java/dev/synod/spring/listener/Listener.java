package dev.synod.spring.listener;

import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.spring.CausalListener.From;
import dev.synod.spring.CausalListener.WhenTrimmed;
import java.util.List;
import java.util.Optional;
import org.springframework.util.PatternMatchUtils;

/**
 * A method's subscription to a topic.
 *
 * @param name unique in the cluster; the cursor is stored under it
 * @param types patterns of the types that it wants; empty if it names none
 * @param poison what becomes of an event that fails again and again; empty if the settings decide
 * @param method called with each event
 */
record Listener(
        String topic,
        String name,
        ListenerOrigin origin,
        List<String> types,
        From from,
        WhenTrimmed whenTrimmed,
        Optional<Poison> poison,
        ListenerMethod method) {

    /** With which the names of the cluster's own topics begin. */
    static final String RESERVED = "synod.";

    /** After so many failures, an event is moved to that topic. */
    record Poison(int attempts, String topic) {}

    /** The election whose leader reads for this listener. */
    String election() {
        return ListenerBeans.ELECTION + name;
    }

    boolean wants(String type) {
        return types.isEmpty() || types.stream().anyMatch(pattern -> PatternMatchUtils.simpleMatch(pattern, type));
    }

    /** Whether the topic keeps the events that this listener has not read. */
    boolean holds() {
        return whenTrimmed == WhenTrimmed.STOP && !topic.startsWith(RESERVED);
    }

    /** The request to move its cursor in the cluster, or with the revision 0 to create it. */
    CursorRequest cursorAt(
            long sequence, long revision, Optional<Cursor.Store> store, Optional<CursorRequest.Failure> error) {
        return new CursorRequest(
                Optional.of(sequence), Optional.of(holds()), store.map(Enum::name), Optional.of(revision), error);
    }
}
