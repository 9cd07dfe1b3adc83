package dev.synod.spring.listener;

import dev.synod.api.ProblemType;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.DeadLetterNames;
import dev.synod.api.event.Event;
import dev.synod.api.event.PublishRequest;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.TopicBounds;
import dev.synod.client.internal.json.ApiRecords;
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
final class DeadLetterWriter {

    private final Listener listener;
    private final String topic;
    private final ListenerDependencies dependencies;
    private final SynodClient client;
    private final Optional<String> session;

    DeadLetterWriter(Listener listener, String topic, ListenerDependencies dependencies) {
        this.listener = listener;
        this.topic = topic;
        this.dependencies = dependencies;
        client = dependencies.client();
        session = dependencies.session().session();
    }

    /** @param read what the cursor passes: the event, or the request to deliver it again */
    boolean has(Event read, long revision) {
        var key = key(read, revision);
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
    void store(Delivery delivery, long revision, int attempts, String error) {
        if (has(delivery.read(), revision)) {
            return;
        }
        haveThemKept();
        var key = key(delivery.read(), revision);
        var event = delivery.event();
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

    /**
     * The letters after this cursor wait for an operator. It holds them unless a listener of the topic does: a topic
     * without such a cursor deletes its oldest events.
     */
    private void haveThemKept() {
        var cursors = client.cursors(topic);
        var keeper = cursors.stream().filter(cursor -> cursor.consumer().equals(DeadLetterNames.KEEPER)).findAny();
        boolean holds = cursors.stream()
                .noneMatch(cursor -> cursor.holds() && !cursor.consumer().equals(DeadLetterNames.KEEPER));
        if (keeper.filter(cursor -> cursor.holds() == holds).isEmpty()) {
            long passed = keeper.map(Cursor::sequence)
                    .orElseGet(() -> new TopicBounds(dependencies.events(), topic).latest(() -> true));
            var revision = keeper.map(Cursor::revision).or(() -> Optional.of(0L));
            var request = new CursorRequest(
                    Optional.of(passed), Optional.of(holds), Optional.empty(), revision, Optional.empty());
            client.putCursor(topic, DeadLetterNames.KEEPER, request, false);
        }
    }

    private String key(Event read, long revision) {
        var again = read.topic().equals(DeadLetterNames.topicOfMarks(topic)) ? "again-" : "";
        return listener.name() + "/" + again + read.sequence() + "/" + revision;
    }

    private @Nullable Object letter(Event event, int attempts, String error, boolean dataFollows) {
        return ApiRecords.answer(new DeadLetter(
                listener.name(), event.topic(), event.sequence(), event.id(), event.type(), event.key().orElse(null),
                attempts, error, dataFollows ? null : event.data(), dataFollows));
    }

    private PublishRequest request(String type, String key, @Nullable Object data) {
        return new PublishRequest(session, Optional.of(type), Optional.of(key), data, Optional.empty());
    }

    private void publish(String key, List<PublishRequest> events) {
        client.publish(topic, events, UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString());
    }
}
