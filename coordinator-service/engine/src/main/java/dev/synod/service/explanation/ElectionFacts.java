package dev.synod.service.explanation;

import dev.synod.api.Vacancy;
import dev.synod.coordination.CandidateView;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.state.CoordinationState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the replicated state knows of an election.
 *
 * @param change the events of the decree that changed its leader last; empty if they are no longer stored
 * @param gone those who were candidates lately and are none now, newest first
 * @param later those who are known to have entered after that decree
 */
public record ElectionFacts(
        ElectionView election, List<StampedEvent> change, List<Departure> gone, List<CandidateName> later) {

    private static final int MOST = 3;

    /**
     * The end of a candidacy.
     *
     * @param decree all events of the decree that ended it
     */
    record Departure(CandidateView candidate, StampedEvent event, List<StampedEvent> decree) {}

    /** Runs on the node's event loop. */
    public static ElectionFacts of(CoordinationState state, ElectionName name) {
        var election = state.election(name);
        Map<CandidateName, Departure> gone = new LinkedHashMap<>();
        var later = new ArrayList<CandidateName>();
        for (var event : ClusterNews.of(state, "synod.elections", name.text()).events()) {
            if (event.type().equals("candidate.entered")
                    && event.position().isAfter(election.position())
                    && ClusterNews.change(event) instanceof EventContent.OfCandidate(var candidate)) {
                later.add(candidate.candidate());
            }
            if (event.type().equals("candidate.withdrawn")
                    && !event.position().equals(election.position())
                    && gone.size() < MOST
                    && ClusterNews.change(event) instanceof EventContent.OfCandidate(var candidate)) {
                gone.computeIfAbsent(candidate.candidate(), first ->
                        new Departure(candidate, event, ClusterNews.at(state, event.position())));
            }
        }
        election.candidates().forEach(present -> gone.remove(present.candidate()));
        return new ElectionFacts(
                election, ClusterNews.at(state, election.position()), List.copyOf(gone.values()), List.copyOf(later));
    }

    /** Reads from the last change of leader whether a session had expired. Runs on the node's event loop. */
    public static Vacancy vacancy(CoordinationState state, ElectionName name) {
        var changed = state.election(name).position();
        var decree = ClusterNews.at(state, changed);
        // A decree that expires a session changes only the leaders of the elections that this session has led.
        var since = decree.stream()
                .filter(event -> event.type().equals("session.expired"))
                .flatMap(event -> ClusterNews.change(event) instanceof EventContent.OfSession(var session)
                        ? Stream.of(event.publishedAt().minus(session.ttl()))
                        : Stream.empty())
                .findFirst();
        return new Vacancy(changed.number(), since);
    }
}
