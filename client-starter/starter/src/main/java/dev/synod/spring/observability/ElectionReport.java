package dev.synod.spring.observability;

import dev.synod.client.Elections;
import dev.synod.client.Elections.Candidacy;
import dev.synod.client.Lease;
import dev.synod.client.SynodSession;
import dev.synod.spring.internal.leader.ElectionParticipation;
import dev.synod.spring.internal.leader.ElectionRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Reports this process's part in each election: those of {@code @LeaderOnly} methods, and all others. */
final class ElectionReport {

    private final SynodSession session;
    private final ElectionRegistry registry;
    private final Map<String, Candidacy> candidacies = new ConcurrentHashMap<>();

    ElectionReport(SynodSession session, Elections elections, ElectionRegistry registry) {
        this.session = session;
        this.registry = registry;
        elections.onCandidacy(candidacy -> candidacies.put(candidacy.election(), candidacy));
    }

    /**
     * This process's part in one election.
     *
     * @param fencingToken of this process's lead, if it leads
     * @param leader the value with which another leader entered the election, as last reported
     */
    record Stood(String election, Place place, Optional<Long> fencingToken, Optional<String> leader) {}

    /** Whether this process leads an election, and if not, why. */
    enum Place {
        LEADS,
        /** It still leads, but is shutting down: it waits for running calls, and then hands over. */
        HANDS_OVER,
        /** The application is not ready yet. */
        NOT_YET,
        /** It has left the election. */
        WITHDRAWN,
        /** It has no session, which every candidate needs. */
        NO_SESSION,
        ANOTHER_LEADS,
        /** There is no leader, or none is known yet. */
        NOBODY_LEADS
    }

    /** All elections, sorted by name. */
    List<Stood> all() {
        var all = new TreeMap<String, Stood>();
        candidacies.values().forEach(candidacy -> all.put(candidacy.election(), stood(candidacy)));
        for (var status : registry.all()) {
            if (!status.stands()) {
                all.compute(status.name(), (election, stood) -> closed(status, Optional.ofNullable(stood)));
            }
        }
        return List.copyOf(all.values());
    }

    private Stood stood(Candidacy candidacy) {
        var lead = candidacy.leadership();
        var place = lead.isPresent() ? Place.LEADS : whyNot(candidacy);
        return new Stood(
                candidacy.election(),
                place,
                lead.map(Lease::fencingToken),
                place == Place.ANOTHER_LEADS ? candidacy.leader() : Optional.empty());
    }

    private Place whyNot(Candidacy candidacy) {
        if (!candidacy.stands()) {
            return Place.WITHDRAWN;
        }
        if (session.session().isEmpty()) {
            return Place.NO_SESSION;
        }
        return candidacy.leader().isPresent() ? Place.ANOTHER_LEADS : Place.NOBODY_LEADS;
    }

    /**
     * An election whose methods may not run, whatever the lead: before the application is ready, and during shutdown.
     */
    private static Stood closed(ElectionParticipation status, Optional<Stood> stood) {
        return stood.map(now -> now.place() == Place.LEADS
                        ? new Stood(now.election(), Place.HANDS_OVER, now.fencingToken(), Optional.empty())
                        : now)
                .orElseGet(() ->
                        new Stood(status.name(), Place.NOT_YET, Optional.empty(), Optional.empty()));
    }
}
