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
    record Entry(String election, Role place, Optional<Long> fencingToken, Optional<String> leader) {}

    /** Whether this process leads an election, and if not, why. */
    enum Role {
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
    List<Entry> all() {
        var all = new TreeMap<String, Entry>();
        candidacies.values().forEach(candidacy -> all.put(candidacy.election(), entry(candidacy)));
        for (var status : registry.all()) {
            if (!status.stands()) {
                all.compute(status.name(), (election, entry) -> closed(status, Optional.ofNullable(entry)));
            }
        }
        return List.copyOf(all.values());
    }

    private Entry entry(Candidacy candidacy) {
        var lead = candidacy.leadership();
        var place = lead.isPresent() ? Role.LEADS : whyNot(candidacy);
        return new Entry(
                candidacy.election(),
                place,
                lead.map(Lease::fencingToken),
                place == Role.ANOTHER_LEADS ? candidacy.leader() : Optional.empty());
    }

    private Role whyNot(Candidacy candidacy) {
        if (!candidacy.stands()) {
            return Role.WITHDRAWN;
        }
        if (session.session().isEmpty()) {
            return Role.NO_SESSION;
        }
        return candidacy.leader().isPresent() ? Role.ANOTHER_LEADS : Role.NOBODY_LEADS;
    }

    /**
     * An election whose methods may not run, whatever the lead: before the application is ready, and during shutdown.
     */
    private static Entry closed(ElectionParticipation status, Optional<Entry> entry) {
        return entry.map(now -> now.place() == Role.LEADS
                        ? new Entry(now.election(), Role.HANDS_OVER, now.fencingToken(), Optional.empty())
                        : now)
                .orElseGet(() ->
                        new Entry(status.name(), Role.NOT_YET, Optional.empty(), Optional.empty()));
    }
}
