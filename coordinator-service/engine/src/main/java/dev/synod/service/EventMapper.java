package dev.synod.service;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.synod.api.Candidate;
import dev.synod.api.Hold;
import dev.synod.api.event.Event;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.EventId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts events of the replicated state to API records. */
public final class EventMapper {

    private final EventJson json;

    public EventMapper(EventJson json) {
        this.json = json;
    }

    public Event event(StampedEvent event) {
        return new Event(
                event.id().toString(),
                event.topic().text(),
                event.sequence(),
                event.type(),
                event.key(),
                data(event),
                event.position().number(),
                event.causes().isEmpty() ? List.of() : new MappedList<>(event.causes(), EventId::toString),
                event.stamp(),
                event.publishedAt());
    }

    public List<Event> events(List<StampedEvent> events) {
        return events.size() == 1 ? List.of(event(events.getFirst())) : events.stream().map(this::event).toList();
    }

    /**
     * Returns the field {@code data}: the client's data unchanged. For a change of the cluster itself, it is a record
     * of what has changed, as it is after the change.
     */
    public @Nullable Object data(StampedEvent event) {
        return event.content() instanceof EventContent.Json own
                ? json.read(own.bytes())
                : json.show(clusterData(event.type(), event.content()));
    }

    private Object clusterData(String type, EventContent content) {
        return switch (content) {
            case EventContent.Json own -> throw new IllegalArgumentException("not a change of the cluster: " + own);
            case EventContent.OfSession(var session) -> ApiMapper.session(session);
            case EventContent.OfHold(var hold) -> hold(type, ApiMapper.hold(hold));
            case EventContent.OfRun(var run) -> ApiMapper.run(run);
            case EventContent.OfRequest(var request) -> ApiMapper.request(request);
            case EventContent.OfJob(var job) -> new ChangedJob(job.text());
            case EventContent.OfCandidate(var candidate) -> candidate(type, ApiMapper.candidate(candidate));
            case EventContent.OfMember(int id, var address, var votes) -> member(id, address, votes);
            case EventContent.OfFormerMember(int id) -> Map.of("id", id);
            case EventContent.OfPresident(int node, long round) -> president(node, round);
            case EventContent.OfAdminRequest(var change, int node, var address) ->
                    new AdminRequest(name(change), node, address);
            case EventContent.OfDelay(var lock, var since) -> new LiftedDelay(lock.text(), since.number());
            case EventContent.Forced(var by, var reason, var forced) ->
                    new Forced(clusterData(type, forced), by, reason);
        };
    }

    private static Hold hold(String type, Hold before) {
        return switch (type) {
            case "lock.released", "lock.expired", "lock.broken", "lock.abandoned" -> before.ended();
            default -> before;
        };
    }

    private static Candidate candidate(String type, Candidate before) {
        return switch (type) {
            case "leader.revoked" -> before.in(Candidate.State.candidate);
            case "candidate.withdrawn" -> before.in(Candidate.State.withdrawn);
            default -> before;
        };
    }

    /** A requested change of the cluster's members or president. */
    private record AdminRequest(String change, int id, Optional<String> address) {}

    /** A lock delay that an operator ended. */
    private record LiftedDelay(String lock, long withheldSince) {}

    /** A job that was paused or resumed. */
    private record ChangedJob(String job) {}

    /** A forced change, with the fields {@code by} and {@code reason} beside the fields of the change itself. */
    private record Forced(@JsonUnwrapped Object shown, String by, Optional<String> reason) {}

    private static String name(EventContent.Wish change) {
        return switch (change) {
            case ADD -> "add";
            case REMOVE -> "remove";
            case PRESIDE -> "preside";
            case UPGRADE -> "upgrade";
        };
    }

    private static Map<String, Object> member(int id, String address, EventContent.Votes votes) {
        Map<String, Object> member = new LinkedHashMap<>();
        member.put("id", id);
        member.put("address", address);
        member.put("role", switch (votes) {
            case YES -> "voter";
            case NOT_YET -> "observer";
        });
        return member;
    }

    private static Map<String, Object> president(int node, long round) {
        Map<String, Object> ballot = new LinkedHashMap<>();
        ballot.put("round", round);
        ballot.put("node", node);
        Map<String, Object> president = new LinkedHashMap<>();
        president.put("president", node);
        president.put("ballot", ballot);
        return president;
    }
}
