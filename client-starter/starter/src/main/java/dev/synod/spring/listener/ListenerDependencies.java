package dev.synod.spring.listener;

import dev.synod.api.clock.FirstPositions;
import dev.synod.api.event.Cursor;
import dev.synod.client.Elections;
import dev.synod.client.Events;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession;
import dev.synod.client.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What all listeners of a process use.
 *
 * @param cluster where the cluster began that has answered last
 * @param store the application's own store of cursors; empty if they are only in the cluster
 * @param formerStore the database that may have them from before a switch to the cluster
 * @param isStoreCleaned whether a test may empty the store at any time, which then asks for no repetition
 */
record ListenerDependencies(
        Elections elections,
        Events events,
        SynodClient client,
        SynodSession session,
        Timers timers,
        Supplier<Optional<FirstPositions>> cluster,
        Optional<CausalCursor> store,
        Optional<CausalCursor> formerStore,
        SynodListenerProperties settings,
        Deliveries deliveries,
        boolean isStoreCleaned) {

    Cursor.Store place() {
        return store.isPresent() ? Cursor.Store.database : Cursor.Store.cluster;
    }

    Duration commitInterval() {
        return settings.commitInterval();
    }
}
