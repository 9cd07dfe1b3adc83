package dev.synod.simulation.client;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PublishId;
import dev.synod.coordination.name.SourceName;
import dev.synod.coordination.name.TopicName;
import dev.synod.simulation.world.Mark;
import java.util.List;
import java.util.Optional;

/**
 * The database of an application, which all clients share. It has one numbered batch at a time, until a sender has
 * heard that the batch is stored. A sender may be slow, so that others have gone on when its request arrives.
 */
final class SharedOutbox {

    private static final SourceName SOURCE = new SourceName("database");

    private final TopicName topic;
    private Optional<Batch> waiting = Optional.empty();
    private long numbered;

    SharedOutbox(TopicName topic) {
        this.topic = topic;
    }

    private record Batch(long number, List<EventDraft> drafts) {}

    /** Has a client send the waiting batch, or a new one. */
    void send(Client client, Runnable done) {
        Batch batch = waiting.orElseGet(() -> new Batch(++numbered, PublishUser.drafts(client, List::of)));
        waiting = Optional.of(batch);
        var session = client.keeper().tenancy().orElseThrow().session();
        var command = new Command.PublishOnce(
                new Command.Publish(session, topic, batch.drafts(), Optional.empty()),
                new PublishId.OfSource(SOURCE, batch.number(), "mark"));
        long pause = client.chance().happens(0.3) ? client.chance().around(400_000_000) : 0;
        client.sleep(pause, () -> client.insist(() -> client.toDo(command), 2, outcome -> {
            outcome.ifPresent(told -> came(told, batch, client));
            done.run();
        }));
    }

    private void came(Outcome outcome, Batch batch, Client client) {
        if (outcome instanceof Outcome.BatchStored stored) {
            if (stored.isRepeated()) {
                client.world().marks().reached(Mark.BATCH_REPEATED);
            }
            if (client.chance().happens(0.8)) { // else it dies before it deletes the rows
                waiting = waiting.filter(other -> other.number() != batch.number());
            }
        } else if (outcome instanceof Outcome.NumberPassed) {
            client.world().marks().reached(Mark.NUMBER_PASSED);
        }
    }
}
