package dev.synod.spring.listener;

import dev.synod.api.ProblemType;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.Event;
import dev.synod.api.event.PublishRequest;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.TopicBounds;
import dev.synod.spring.DeadLetter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores one reader's dead letters, each once, before the cursor passes their events.
 *
 * <p>A reader may die between the two steps. So a letter has a key by which its successor finds it, however much later.
 * The key has the cursor's revision: after an operator's move, an event gets a new chance. A reader that was paused
 * cannot store a letter beside its successor, because it publishes in the session that it has lost.
 */
final class DeadLetters {

    /** The cursor that holds the letters of a topic which no listener reads. */
    private static final String KEEPER = "dead-letters";

    private final Listener listener;
    private final String topic;
    private final ListenerDependencies dependencies;
    private final SynodClient client;
    private final Optional<String> session;

    DeadLetters(Listener listener, String topic, ListenerDependencies dependencies) {
        this.listener = listener;
        this.topic = topic;
        this.dependencies = dependencies;
        client = dependencies.client();
        session = dependencies.session().session();
    }

    boolean has(Event event, long revision) {
        var key = key(event, revision);
        long after = 0;
        while (true) {
            try {
                return client.firstWithKey(topic, after, key).isPresent();
            } catch (SynodException.Refused refused) {
                after = TopicBounds.firstKept(refused) - 1;
            }
        }
    }

    /** @throws SynodException if the letter may not be stored; the cursor must then stay */
    void store(Event event, long revision, int attempts, String error) {
        if (has(event, revision)) {
            return;
        }
        haveThemKept();
        var key = key(event, revision);
        CausalContextHolder.runWith(event.stamp().context(), () -> {
            try {
                publish(key, List.of(request(DeadLetter.TYPE, key, letter(event, attempts, error, false))));
            } catch (SynodException.Refused refused) {
                if (refused.type() != ProblemType.TOO_LARGE && refused.type() != ProblemType.INVALID_REQUEST) {
                    throw refused;
                }
                // The data was just small or flat enough for an event of its own.
                publish(key, List.of(
                        request(DeadLetter.TYPE, key, letter(event, attempts, error, true)),
                        request(DeadLetter.TYPE_OF_DATA, key, event.data())));
            }
        });
    }

    /** A topic without a cursor deletes its oldest events, also to make room for other topics. */
    private void haveThemKept() {
        if (client.cursors(topic).stream().noneMatch(Cursor::holds)) {
            long last = new TopicBounds(dependencies.events(), topic).latest(() -> true);
            var create = new CursorRequest(
                    Optional.of(last), Optional.of(true), Optional.empty(), Optional.of(0L), Optional.empty());
            client.putCursor(topic, KEEPER, create, false);
        }
    }

    private String key(Event event, long revision) {
        return listener.name() + "/" + event.sequence() + "/" + revision;
    }

    private DeadLetter letter(Event event, int attempts, String error, boolean dataFollows) {
        return new DeadLetter(
                listener.name(), event.topic(), event.sequence(), event.id(), event.type(), event.key().orElse(null),
                attempts, error, dataFollows ? null : event.data(), dataFollows);
    }

    private PublishRequest request(String type, String key, @Nullable Object data) {
        return new PublishRequest(session, Optional.of(type), Optional.of(key), data, Optional.empty());
    }

    private void publish(String key, List<PublishRequest> events) {
        client.publish(topic, events, UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString());
    }
}
