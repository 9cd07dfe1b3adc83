package dev.synod.spring.listener;

import dev.synod.api.clock.FirstPositions;
import dev.synod.api.event.Cursor;
import dev.synod.client.Elections;
import dev.synod.client.Events;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.Naming;
import dev.synod.client.internal.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a listener uses.
 *
 * @param cluster where the cluster began that has answered last
 * @param naming says which names the application shares
 * @param stores gives {@link #store}
 * @param formerStore the database that may have the cursor from before a switch to the cluster
 * @param isStoreCleaned whether a test may empty the store at any time, which then asks for no repetition
 */
record ListenerDependencies(
        Elections elections,
        Events events,
        SynodClient client,
        SynodSession session,
        Timers timers,
        Supplier<Optional<FirstPositions>> cluster,
        Naming naming,
        Supplier<Optional<CausalCursor>> stores,
        Optional<CausalCursor> formerStore,
        SynodListenerProperties settings,
        Deliveries deliveries,
        boolean isStoreCleaned) {

    /** The application's own store; empty if the cursor is only in the cluster. Throws while that is not known. */
    Optional<CausalCursor> store() {
        return stores.get();
    }

    Cursor.Store cursorStore() {
        return store().isPresent() ? Cursor.Store.database : Cursor.Store.cluster;
    }

    Duration commitInterval() {
        return settings.commitInterval();
    }
}
