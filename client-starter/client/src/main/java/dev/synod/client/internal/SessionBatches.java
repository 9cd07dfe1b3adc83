package dev.synod.client.internal;

import dev.synod.api.event.BatchReceipt;
import dev.synod.api.event.BatchRequest;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import java.util.function.Function;

/** Publishes the numbered batches of a source, such as an outbox, in whichever session this process has. */
public final class SessionBatches {

    private final SynodClient client;
    private final SessionKeeper keeper;

    public SessionBatches(SynodClient client, SessionKeeper keeper) {
        this.client = client;
        this.keeper = keeper;
    }

    /**
     * Sends a batch with the thread's causal context, which then knows its events. Does not wait for a session that is
     * lost. After any failure, the same batch can be sent again.
     *
     * @param batch makes the request from the session's id
     */
    public BatchReceipt publish(String topic, Function<String, BatchRequest> batch) {
        if (keeper.living().isEmpty()) {
            keeper.awaitFirstAnswer();
        }
        var active = keeper.living()
                .orElseThrow(() -> new SynodException.Unavailable("this process has no session with Synod"));
        try {
            return active.clock().command(() -> client.publishBatch(topic, batch.apply(active.session())));
        } catch (SynodException.Refused refused) {
            if (SessionKeeper.hasEnded(refused)) {
                keeper.ended(active);
            }
            throw refused;
        }
    }
}
