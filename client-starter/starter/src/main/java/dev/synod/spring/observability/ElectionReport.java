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
    record Entry(String election, Status place, Optional<Long> fencingToken, Optional<String> leader) {}

    /** Whether this process leads an election, and if not, why. */
    enum Status {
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
        var place = lead.isPresent() ? Status.LEADS : whyNot(candidacy);
        return new Entry(
                candidacy.election(),
                place,
                lead.map(Lease::fencingToken),
                place == Status.ANOTHER_LEADS ? candidacy.leader() : Optional.empty());
    }

    private Status whyNot(Candidacy candidacy) {
        if (!candidacy.stands()) {
            return Status.WITHDRAWN;
        }
        if (session.session().isEmpty()) {
            return Status.NO_SESSION;
        }
        return candidacy.leader().isPresent() ? Status.ANOTHER_LEADS : Status.NOBODY_LEADS;
    }

    /**
     * An election whose methods may not run, whatever the lead: before the application is ready, and during shutdown.
     */
    private static Entry closed(ElectionParticipation status, Optional<Entry> entry) {
        return entry.map(now -> now.place() == Status.LEADS
                        ? new Entry(now.election(), Status.HANDS_OVER, now.fencingToken(), Optional.empty())
                        : now)
                .orElseGet(() ->
                        new Entry(status.name(), Status.NOT_YET, Optional.empty(), Optional.empty()));
    }
}
