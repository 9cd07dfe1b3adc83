package dev.synod.service;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.Relation;
import dev.synod.api.clock.VectorClock;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.event.CausalNeighbours;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.service.RequestContext.Consistency;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the causal relations of events that the replicated state no longer stores. Their stamps are archived with them.
 * But newer stamps leave out processes that were retired before, so this class also looks at when a process ended.
 *
 * <p>Every method throws {@link ArchiveUnavailableException} if it needs the archive and the archive does not answer
 * now.
 *
 * <p>Spec: {@code CausalClocks.tla}, action Retire.
 */
final class EventHistory {

    /** How many archived events are searched for the effects of one event. */
    private static final int LOOKED_AT = 500;

    private final NodeClient node;
    private final Optional<EventArchive> archive;

    EventHistory(NodeClient node, Optional<EventArchive> archive) {
        this.node = node;
        this.archive = archive;
    }

    /** Returns the event with this id, if the state still stores it. */
    static Optional<StampedEvent> find(CoordinationState state, String id) {
        return parse(id).flatMap(state.topics()::find).filter(event -> !isDeleted(state, event));
    }

    /** The state stores events of a large deleted topic until later decrees have removed them. */
    private static boolean isDeleted(CoordinationState state, StampedEvent event) {
        return event.sequence() < state.topics().seen(event.topic()).first();
    }

    /** Returns the event with this id from the archive. */
    Optional<StampedEvent> archived(String id) {
        return archive.flatMap(kept -> parse(id).flatMap(it -> kept.find(Set.of(it)).stream().findFirst()));
    }

    /** Returns empty for a malformed id. The cluster never gave it to a client, so no event has it. */
    private static Optional<EventId> parse(String id) {
        try {
            return Optional.of(EventId.parse(id));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    // ---- before, after, or neither

    /** Returns how one event relates to another; empty if the node cannot say whether their processes have ended. */
    Optional<Relation> relation(StampedEvent one, StampedEvent other, RequestContext request) {
        var stamped = one.stamp().relation(other.stamp());
        if (stamped != Relation.CONCURRENT) {
            return Optional.of(stamped);
        }
        var ends = node.read(Consistency.LOCAL, state -> List.of(end(state, one), end(state, other)), request);
        if (!(ends instanceof Answer.Done<List<ProcessEnd>> done)) {
            return Optional.empty();
        }
        if (hadEnded(done.value().get(0), one, other)) {
            return Optional.of(Relation.BEFORE);
        }
        return Optional.of(hadEnded(done.value().get(1), other, one) ? Relation.AFTER : Relation.CONCURRENT);
    }

    /** Whether a process is retired, according to the state. */
    private sealed interface ProcessEnd {

        /** It may still publish, or new stamps still name it. */
        record NotYet() implements ProcessEnd {}

        /** New stamps no longer name it. */
        record Retired(Optional<Position> ended) implements ProcessEnd {}
    }

    private static ProcessEnd end(CoordinationState state, StampedEvent event) {
        String process = event.id().process();
        var asIfKnown = new CausalContext(new LamportClock(0), VectorClock.from(Map.of(process, 1L)));
        boolean isNamed = !state.topics().processes().live(asIfKnown).vector().isEmpty();
        return isNamed || event.id().isOfSynod()
                ? new ProcessEnd.NotYet()
                : new ProcessEnd.Retired(state.ended(SessionId.parse(process)));
    }

    /** Whether the publisher of {@code one} had ended when {@code other} was stamped, whose stamp may then omit it. */
    private boolean hadEnded(ProcessEnd end, StampedEvent one, StampedEvent other) {
        return switch (end) {
            case ProcessEnd.NotYet notYet -> false;
            case ProcessEnd.Retired(var known) ->
                    known.or(() -> archivedEnd(one)).map(other.position()::isAfter).orElse(false);
        };
    }

    private Optional<Position> archivedEnd(StampedEvent event) {
        return archive.flatMap(kept -> kept.end(event.id().process()));
    }

    // ---- neighbours

    /** Whether to look for events before or after an event. */
    enum Side {
        CAUSES,
        EFFECTS
    }

    /** Returns the direct neighbours among the events that the state stores. */
    static List<StampedEvent> kept(Side side, CoordinationState state, StampedEvent event, int limit) {
        var stored = switch (side) {
            case CAUSES -> state.topics().causes(event, limit);
            case EFFECTS -> state.topics().effects(event, limit);
        };
        return stored.stream().filter(neighbour -> !isDeleted(state, neighbour)).toList();
    }

    /** Returns the direct neighbours among stored and archived events; for effects, only the next archived ones. */
    List<StampedEvent> neighbours(Side side, StampedEvent event, List<StampedEvent> kept, int limit) {
        Map<EventId, StampedEvent> all = byId(kept);
        return switch (side) {
            case CAUSES -> {
                Set<EventId> last = lastKnown(event);
                last.removeAll(all.keySet());
                archive.ifPresent(old -> all.putAll(byId(old.find(last))));
                yield CausalNeighbours.before(all.values(), limit);
            }
            case EFFECTS -> {
                archive.ifPresent(old -> all.putAll(byId(old.knowing(event, LOOKED_AT))));
                yield CausalNeighbours.after(all.values(), limit);
            }
        };
    }

    /** Returns the newest event of each process that its stamp names and that happened before an event. */
    private static Set<EventId> lastKnown(StampedEvent event) {
        Set<EventId> last = new LinkedHashSet<>();
        event.stamp().vector().without(VectorClock.FLOOR).forEach((process, count) -> {
            long number = process.equals(event.id().process()) ? count - 1 : count;
            if (number > 0) {
                last.add(new EventId(process, number));
            }
        });
        return last;
    }

    private static Map<EventId, StampedEvent> byId(List<StampedEvent> events) {
        Map<EventId, StampedEvent> found = new LinkedHashMap<>();
        events.forEach(event -> found.put(event.id(), event));
        return found;
    }
}
