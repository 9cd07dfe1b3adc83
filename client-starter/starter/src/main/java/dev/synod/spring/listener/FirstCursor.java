package dev.synod.spring.listener;

import dev.synod.api.ProblemType;
import dev.synod.api.clock.FirstPositions;
import dev.synod.api.event.Cursor;
import dev.synod.client.SynodException;
import dev.synod.client.internal.TopicBounds;
import dev.synod.spring.CausalListener.From;
import dev.synod.spring.aop.MisusedAnnotationException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates a listener's cursor in the cluster, unless the listener was only renamed, or its cursor was deleted. */
final class FirstCursor {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLoop.class);

    private final Listener listener;
    private final List<Listener> all;
    private final ListenerDependencies dependencies;

    /** The cluster in which this process has seen the cursor. */
    private volatile Optional<FirstPositions> seenIn = Optional.empty();

    /** @param all the listeners of this process */
    FirstCursor(Listener listener, List<Listener> all, ListenerDependencies dependencies) {
        this.listener = listener;
        this.all = all;
        this.dependencies = dependencies;
    }

    /**
     * Returns the cursor that the cluster has just shown, or else creates it.
     *
     * @throws MisusedAnnotationException if the listener seems to have a cursor under another name
     * @throws CursorDeletedException if this process has seen the cursor before
     */
    Cursor orCreate(Optional<Cursor> found, BooleanSupplier goesOn) {
        var cluster = dependencies.cluster().get();
        if (found.isEmpty() && seenIn.isPresent() && seenIn.equals(cluster)) {
            throw new CursorDeletedException();
        }
        var cursor = found.orElseGet(() -> create(goesOn));
        seenIn = dependencies.cluster().get();
        return cursor;
    }

    /**
     * Creates the cursor while the application starts. One that begins at the newest event has no use for the events
     * until then, and is left to its first reader.
     */
    void prepare() {
        var found = dependencies.client().cursor(listener.topic(), listener.name());
        if (found.isPresent() || listener.from() == From.EARLIEST) {
            orCreate(found, () -> true);
        } else if (!rows().contains(listener.name())) {
            requireNotRenamed(rows());
        }
    }

    private List<String> rows() {
        return dependencies.store()
                .or(dependencies::formerStore)
                .map(store -> store.listeners(listener.topic()))
                .orElse(List.of());
    }

    /** Several instances may do this at once. The cluster takes the first, and shows it to the others. */
    private Cursor create(BooleanSupplier goesOn) {
        var rows = rows();
        if (rows.contains(listener.name())) { // its reader moves the cursor to the row
            return create(0, Cursor.Store.database);
        }
        requireNotRenamed(rows);
        var bounds = new TopicBounds(dependencies.events(), listener.topic());
        long first = listener.from() == From.EARLIEST ? bounds.earliest() : bounds.latest(goesOn);
        if (!goesOn.getAsBoolean()) { // the search for the last event may have ended early
            throw new CancellationException("the reader has stopped");
        }
        var cursor = create(first, dependencies.cursorStore());
        LOG.info("listener {} had no cursor in the cluster, and begins at event {} of {}",
                listener.name(), cursor.sequence() + 1, listener.topic());
        return cursor;
    }

    private Cursor create(long sequence, Cursor.Store store) {
        var request = listener.cursorAt(sequence, 0, Optional.of(store), Optional.empty());
        return dependencies.client().putCursor(listener.topic(), listener.name(), request, false);
    }

    /** To take the other cursor would be wrong if one listener was removed, and another one added. */
    private void requireNotRenamed(List<String> rows) {
        var inCluster = dependencies.client().cursors(listener.topic()).stream().map(Cursor::consumer);
        var former = Stream.concat(inCluster, rows.stream())
                .distinct()
                .filter(name -> all.stream().noneMatch(other -> other.name().equals(name)))
                .filter(name -> listener.origin().mayHaveHad(name, listener.name()) || isOfFormerApplication(name))
                .toList();
        if (!former.isEmpty()) {
            throw new MisusedAnnotationException(
                    listener.method().declared(),
                    "is the listener " + listener.name() + ", which has no cursor in " + listener.topic()
                            + ", while no listener here uses " + String.join(" or ", former)
                            + ". If it was renamed, it would repeat or miss events",
                    "To go on where it was, set name = \"" + former.get(0) + "\". If it is a new listener, give it a"
                            + " name of its own, or create its cursor: synod listeners move " + listener.topic() + " "
                            + listener.name() + " 0 --create");
        }
    }

    /** While it is read, it is another application's, unless this one shares names, as it does to be renamed. */
    private boolean isOfFormerApplication(String name) {
        return listener.origin().isInOtherApplication(name, listener.name())
                && (dependencies.naming().isShared(name) || !isRead(name));
    }

    private boolean isRead(String name) {
        try {
            return !dependencies.client().election(ListenerBeans.ELECTION + name, 0, Duration.ZERO)
                    .candidates()
                    .isEmpty();
        } catch (SynodException.Refused refused) {
            if (refused.type() != ProblemType.FORBIDDEN) {
                throw refused;
            }
            return false; // a renamed application has rights for its new name only
        }
    }

    /** Thrown if an operator has deleted the cursor of a running listener. To begin again would repeat the topic. */
    static final class CursorDeletedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        CursorDeletedException() {
            super("its cursor was deleted");
        }
    }
}
