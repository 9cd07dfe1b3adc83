package dev.synod.service.explanation;

import dev.synod.api.Explanation;
import dev.synod.api.Explanation.Reason;
import dev.synod.api.Subject;
import dev.synod.coordination.CandidateView;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Explains who leads an election, since when, and why no other candidate does. */
public final class ElectionReasons {

    /** So many candidates that do not lead are explained. */
    private static final int MOST_NAMED = 5;

    private final ElectionView election;
    private final List<StampedEvent> change;
    private final List<CandidateName> later;
    private final Viewer viewer;
    private final List<Reason> reasons = new ArrayList<>();

    private ElectionReasons(ElectionFacts facts, Viewer viewer) {
        election = facts.election();
        change = facts.change();
        later = facts.later();
        this.viewer = viewer;
    }

    public static Explanation explain(ElectionFacts facts, Viewer viewer) {
        var election = new ElectionReasons(facts, viewer);
        var answer = facts.election().leader().map(election::led).orElseGet(election::unled);
        facts.gone().forEach(election::explainDeparture);
        return new Explanation(
                Subject.Kind.election, facts.election().name().text(), answer, List.copyOf(election.reasons));
    }

    // ---- nobody leads

    private String unled() {
        add(
                "no-candidate",
                "Nobody stands in this election. A process stands in it while it has a session.",
                Optional.of("Start an instance of the application. If one runs, look for Synod in its log."),
                Optional.empty());
        event("leader.revoked").ifPresent(this::explainEnd);
        return "Nobody leads, because there is no candidate.";
    }

    // ---- somebody leads

    private String led(CandidateView leader) {
        var others = election.candidates().stream()
                .filter(candidate -> !candidate.candidate().equals(leader.candidate()))
                .toList();
        var since = event("leader.elected").map(StampedEvent::publishedAt);
        add(
                "leads",
                leader.candidate() + " leads" + since.map(at -> " since " + viewer.at(at)).orElse("") + ", in session "
                        + leader.session() + (leader.term().isPresent() ? ", with term " + leader.term().get() : "")
                        + ".",
                Optional.empty(),
                viewer.about(leader.session()));
        explainChange(leader);
        others.stream().limit(MOST_NAMED).forEach(other -> explainOther(other, leader, others.getFirst()));
        return leader.candidate() + since.map(at -> " has led for " + viewer.since(at)).orElse(" leads")
                + (chooser().isPresent() ? ", because an operator chose it. " : ". ")
                + (others.isEmpty()
                        ? "There is no other candidate."
                        : others.size() == 1 ? "1 other candidate stands by." : others.size()
                                + " other candidates stand by.");
    }

    /** Returns who handed the lead over to the leader, and why. Who only removed the one before chose nobody. */
    private Optional<String> chooser() {
        return event("leader.elected")
                .flatMap(ClusterNews::forcedBy)
                .filter(by -> event("candidate.withdrawn").isEmpty());
    }

    private void explainChange(CandidateView leader) {
        var transferred = chooser();
        if (transferred.isPresent()) {
            add("handed-over", transferred.get() + " handed the lead over to " + leader.candidate() + ".");
            return;
        }
        var before = event("leader.revoked");
        if (before.isPresent()) {
            explainEnd(before.get());
        } else if (event("candidate.entered").isPresent()) {
            add("stood-first", leader.candidate() + " leads because nobody else stood when it entered the election.");
        }
    }

    /** Explains how the leader before lost the lead. */
    private void explainEnd(StampedEvent revoked) {
        if (ClusterNews.change(revoked) instanceof EventContent.OfCandidate(var before)) {
            var end = End.of(before, revoked, change);
            add(
                    "leader-" + end.code(),
                    "The leader before, " + before.candidate() + ", lost the lead at "
                            + viewer.at(revoked.publishedAt()) + ": " + end.text() + ".");
        }
    }

    private void explainDeparture(ElectionFacts.Departure gone) {
        var end = End.of(gone.candidate(), gone.event(), gone.decree());
        add(
                "candidate-" + end.code(),
                gone.candidate().candidate() + " is no longer a candidate since "
                        + viewer.at(gone.event().publishedAt()) + ": " + end.text() + ".");
    }

    /**
     * How a candidacy ended.
     *
     * @param code the end of a reason's code
     */
    private record End(String code, String text) {

        /** @param decree all events of the decree that ended it */
        static End of(CandidateView candidate, StampedEvent event, List<StampedEvent> decree) {
            var forced = ClusterNews.forcedBy(event);
            if (forced.isPresent()) {
                return new End("removed", forced.get() + " ended it");
            }
            var session = candidate.session();
            if (hasEnded(session, "session.expired", decree)) {
                return new End(
                        "expired", "its session " + session + " expired, because it sent no keep-alive in time");
            }
            return hasEnded(session, "session.closed", decree)
                    ? new End("stopped", "its process closed its session " + session)
                    : new End("withdrew", "it withdrew");
        }

        private static boolean hasEnded(SessionId session, String type, List<StampedEvent> decree) {
            return decree.stream()
                    .filter(event -> event.type().equals(type))
                    .anyMatch(event -> ClusterNews.change(event) instanceof EventContent.OfSession(var ended)
                            && ended.id().equals(session));
        }
    }

    private void explainOther(CandidateView other, CandidateView leader, CandidateView next) {
        if (other.priority() > leader.priority()) {
            explainHigher(other, leader);
        } else {
            add(
                    other.equals(next) ? "is-next" : "stands-by",
                    other.candidate() + (other.equals(next) ? " is next" : " stands by") + ", with priority "
                            + other.priority() + ".",
                    Optional.empty(),
                    viewer.about(other.session()));
        }
    }

    /** Recommends a transfer only if it is known that no operator has chosen the leader. */
    private void explainHigher(CandidateView other, CandidateView leader) {
        var both = other.candidate() + " has priority " + other.priority() + " and the leader " + leader.priority();
        var stays = " A leader stays until it withdraws, its session ends, or somebody hands the lead over.";
        var about = viewer.about(other.session());
        var remedy = event("leader.elected")
                .map(known -> Remedies.transfer(election.name(), other.candidate().text()));
        if (chooser().isPresent()) {
            add("passed-over", both + ", but an operator chose " + leader.candidate() + "." + stays,
                    Optional.empty(), about);
        } else if (later.contains(other.candidate())) {
            add("came-later", both + ", but " + other.candidate() + " came later." + stays, remedy, about);
        } else {
            add("higher-priority", both + ", but a priority only decides who is next." + stays, remedy, about);
        }
    }

    /** Returns the event of this election in the decree that changed its leader last. */
    private Optional<StampedEvent> event(String type) {
        return change.stream()
                .filter(event -> event.type().equals(type))
                .filter(event -> event.key().equals(Optional.of(election.name().text())))
                .reduce((earlier, last) -> last);
    }

    private void add(String code, String text) {
        add(code, text, Optional.empty(), Optional.empty());
    }

    private void add(String code, String text, Optional<String> remedy, Optional<Subject> about) {
        reasons.add(new Reason(code, text, remedy, about));
    }
}
