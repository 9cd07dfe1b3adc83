package dev.synod.coordination.state;

import dev.synod.api.PartitionNames;
import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command.EnterElection;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.TransferLead;
import dev.synod.coordination.Command.Withdraw;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.SessionEntry.SessionPurpose;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Stores the elections. A leader stays until it withdraws, another candidate is made leader, or its session ends.
 *
 * <p>Each command returns a supplier of its outcome. The caller calls it after the decree is fully applied, because the
 * outcome shows the state after it.
 */
final class ElectionTable {

    private final Quotas quotas;
    private final SessionTable sessions;
    private final NavigableMap<String, ElectionEntry> elections = new TreeMap<>();
    /** Elections without candidates, and the position of their last change. The newest is last. */
    private final Map<ElectionName, Position> idle = new LinkedHashMap<>();

    /** What the last leaders knew, of elections without candidates. */
    private final ReleaseContexts<ElectionName> left;

    private int candidacies;

    ElectionTable(Quotas quotas, SessionTable sessions) {
        this.quotas = quotas;
        this.sessions = sessions;
        left = new ReleaseContexts<>(quotas.events().released(), sessions.meter());
    }

    Optional<ElectionEntry> find(ElectionName election) {
        return Optional.ofNullable(elections.get(election.text()));
    }

    Optional<SessionEntry> sessionOf(ElectionName election, CandidateName candidate) {
        return find(new CandidateKey(election, candidate)).map(CandidateEntry::session);
    }

    /** Returns the session of the leader, if that has this token. */
    Optional<SessionEntry> leaderWith(String election, FencingToken token) {
        return Optional.ofNullable(elections.get(election))
                .filter(entry -> entry.position().number() == token.number())
                .flatMap(entry -> entry.leader().flatMap(entry::find))
                .map(CandidateEntry::session);
    }

    private Optional<CandidateEntry> find(CandidateKey key) {
        return find(key.election()).flatMap(election -> election.find(key.candidate()));
    }

    Supplier<Outcome> enter(EnterElection asked, Transition transition) {
        if (asked.owner() instanceof Owner.InSession(var id) && sessions.find(id).isEmpty()) {
            return () -> sessions.notOpen(id);
        }
        ElectionName election = find(asked.election()).map(ElectionEntry::name).orElse(asked.election());
        var key = new CandidateKey(election, asked.candidate());
        Optional<CandidateEntry> before = find(key);
        if (asked.owner() instanceof Owner.InSession(var id)) {
            sessions.find(id).ifPresent(transition::concern);
        } else {
            before.filter(CandidateEntry::ownsSession).ifPresent(candidate -> transition.concern(candidate.session()));
        }
        return before.isPresent() ? again(asked, before.get(), transition) : create(asked, key, transition);
    }

    private Supplier<Outcome> again(EnterElection asked, CandidateEntry before, Transition transition) {
        Optional<String> difference = RequestConflicts.of(asked, before);
        if (difference.isPresent()) {
            return () -> new Outcome.Conflict(difference.get());
        }
        long more = size(asked) - size(before);
        Optional<Outcome> refusal = more > 0 ? sessions.meter().refusal(more) : Optional.empty();
        if (refusal.isPresent()) {
            return refusal::get;
        }
        sessions.meter().grow(more);
        existing(asked.election()).put(before.with(asked.value(), asked.priority()));
        tellOfGroup(asked.election(), transition);
        return () -> seen(before.key());
    }

    private long size(EnterElection asked) {
        return EntrySizes.candidate(asked.candidate(), asked.value());
    }

    long size(CandidateEntry candidate) {
        return EntrySizes.candidate(candidate.key().candidate(), candidate.value());
    }

    private Supplier<Outcome> create(EnterElection asked, CandidateKey key, Transition transition) {
        Optional<Outcome> bound = bound(asked);
        if (bound.isPresent()) {
            return bound::get;
        }
        SessionEntry session =
                switch (asked.owner()) {
                    case Owner.InSession(var id) -> sessions.find(id).orElseThrow();
                    case Owner.OwnSession own -> sessions.openOwn(own, new SessionPurpose.OfCandidate(key), transition);
                };
        session.add(key);
        ElectionEntry election = find(asked.election()).orElseGet(() -> begin(asked.election()));
        election.put(new CandidateEntry(key, session, asked.value(), asked.priority(), transition.position()));
        candidacies++;
        sessions.meter().grow(size(asked));
        transition.touch(election);
        tell("candidate.entered", election, key.candidate(), transition);
        return () -> seen(key);
    }

    private ElectionEntry begin(ElectionName name) {
        var election = new ElectionEntry(name, lastChange(name));
        election.leave(left.take(name));
        elections.put(name.text(), election);
        sessions.meter().grow(EntrySizes.election(name));
        if (idle.remove(name) != null) {
            sessions.meter().shrink(EntrySizes.idle(name));
        }
        return election;
    }

    private static void tell(String type, ElectionEntry election, CandidateName name, Transition transition) {
        CandidateEntry candidate = election.find(name).orElseThrow();
        ClusterEvents.candidate(type, election.seen(candidate), candidate.session(), transition);
    }

    /** Ends the leadership. The next leader will learn what this one knows. */
    private void revoke(ElectionEntry election, Transition transition) {
        election.leader().flatMap(election::find).ifPresent(leader -> {
            tell("leader.revoked", election, leader.key().candidate(), transition);
            leave(election, sessions.left(election.left(), leader.session()));
        });
    }

    /** Publishes the new leader, whose session learns what the earlier leaders knew. */
    private void tellOfLeader(ElectionEntry election, Transition transition) {
        sessions.meter().work(1);
        transition.tell(new StateChange.LeadershipChanged(election.name()));
        election.leader().flatMap(election::find).ifPresent(leader -> {
            leave(election, sessions.handedOn(election.left(), leader.session()));
            tell("leader.elected", election, leader.key().candidate(), transition);
        });
    }

    private static void tellOfGroup(ElectionName election, Transition transition) {
        PartitionNames.groupOf(election.text())
                .ifPresent(group -> transition.tell(new StateChange.PartitionsChanged(group)));
    }

    private void leave(ElectionEntry election, CausalContext context) {
        election.leave(sessions.meter().replace(election.left(), context));
    }

    private Optional<Outcome> bound(EnterElection asked) {
        if (asked.owner() instanceof Owner.OwnSession && sessions.isFull()) {
            return Optional.of(sessions.quotaReached());
        }
        if (candidacies >= quotas.elections().candidacies()) {
            return Optional.of(new Outcome.QuotaReached("limit reached: " + quotas.elections().candidacies()
                    + " candidates in all elections. Withdraw some."));
        }
        if (find(asked.election()).map(ElectionEntry::size).orElse(0) >= quotas.elections().candidates()) {
            return Optional.of(new Outcome.QuotaReached("limit reached: " + quotas.elections().candidates()
                    + " candidates in election " + asked.election() + ". Withdraw some."));
        }
        long bytes = size(asked) + (find(asked.election()).isPresent() ? 0 : EntrySizes.election(asked.election()));
        return sessions.ownedReached(asked.owner(), session -> session.candidacies().size() + 1, "candidates")
                .or(() -> sessions.refusal(asked.owner(), bytes));
    }

    Supplier<Outcome> withdraw(Withdraw asked, Transition transition) {
        find(new CandidateKey(asked.election(), asked.candidate())).ifPresent(candidate -> {
            transition.concern(candidate.session());
            if (candidate.ownsSession()) {
                transition.end(candidate.session(), EndReason.CLOSED);
            } else {
                candidate.session().remove(candidate.key());
                remove(candidate.key(), transition);
            }
        });
        return Outcome.Done::new;
    }

    Supplier<Outcome> transfer(TransferLead asked, Transition transition) {
        if (find(new CandidateKey(asked.election(), asked.to())).isEmpty()) {
            return Outcome.NoSuchCandidate::new;
        }
        ElectionEntry election = existing(asked.election());
        if (!election.leader().equals(Optional.of(asked.to()))) {
            revoke(election, transition);
            election.lead(Optional.of(asked.to()), transition.position());
            tellOfLeader(election, transition);
            tellOfGroup(election.name(), transition);
        }
        return () -> new Outcome.Transferred(election.seen());
    }

    /** Removes the candidacies of a session that has ended. */
    void sessionEnded(SessionEntry session, Transition transition) {
        session.candidacies().forEach(key -> remove(key, transition));
    }

    private void remove(CandidateKey key, Transition transition) {
        ElectionEntry election = existing(key.election());
        if (election.leader().equals(Optional.of(key.candidate()))) {
            revoke(election, transition);
        }
        tell("candidate.withdrawn", election, key.candidate(), transition);
        sessions.meter().shrink(size(election.find(key.candidate()).orElseThrow()));
        election.remove(key.candidate());
        sessions.meter().work(1);
        candidacies--;
        transition.touch(election);
    }

    /** Chooses a leader for every changed election that has none, and removes elections without candidates. */
    void settle(Transition transition) {
        for (ElectionEntry election : transition.elections()) {
            tellOfGroup(election.name(), transition);
            if (!election.isLed()) {
                election.succeed(transition.position());
                tellOfLeader(election, transition);
            }
            if (election.size() == 0) {
                elections.remove(election.name().text());
                sessions.meter().shrink(EntrySizes.election(election.name()));
                rememberIdle(election);
                left.remember(election.name(), election.left());
            }
        }
    }

    private void rememberIdle(ElectionEntry election) {
        idle.put(election.name(), election.position());
        sessions.meter().grow(EntrySizes.idle(election.name()));
        if (idle.size() > quotas.elections().idle()) {
            forgetOldestIdle();
        }
    }

    /** Returns false if no election is idle. */
    boolean forgetOldestIdle() {
        if (idle.isEmpty()) {
            return false;
        }
        ElectionName oldest = idle.keySet().iterator().next();
        idle.remove(oldest);
        sessions.meter().shrink(EntrySizes.idle(oldest));
        return true;
    }

    /** Returns the election, also if it has no candidates. */
    ElectionView seen(ElectionName name) {
        return find(name)
                .map(ElectionEntry::seen)
                .orElseGet(() -> new ElectionView(name, Optional.empty(), List.of(), lastChange(name)));
    }

    private Outcome seen(CandidateKey key) {
        ElectionEntry election = existing(key.election());
        return new Outcome.Entered(election.seen(election.find(key.candidate()).orElseThrow()));
    }

    private Position lastChange(ElectionName name) {
        return idle.getOrDefault(name, Position.ZERO);
    }

    private ElectionEntry existing(ElectionName name) {
        return find(name).orElseThrow();
    }

    List<ElectionEntry> page(Pages.Range range) {
        return Pages.page(elections, range, ElectionEntry::size);
    }

    NavigableSet<String> partitionGroups(String prefix) {
        var groups = new TreeSet<String>();
        elections.tailMap(prefix).keySet().stream()
                .takeWhile(name -> name.startsWith(prefix))
                .flatMap(name -> PartitionNames.groupOf(name).stream())
                .filter(group -> group.startsWith(prefix))
                .forEach(groups::add);
        return groups;
    }

    Iterable<ElectionEntry> all() {
        return elections.values();
    }

    Map<ElectionName, Position> idle() {
        return idle;
    }

    ReleaseContexts<ElectionName> left() {
        return left;
    }

    int count() {
        return elections.size();
    }

    int candidacies() {
        return candidacies;
    }

    /** Writes the elections by name, then the candidates by session, then the elections without candidates. */
    void write(Writer out) {
        out.number(elections.size());
        elections.values().forEach(election -> election.write(out));
        for (SessionEntry session : sessions.inOrder()) {
            out.number(session.candidacies().size());
            session.candidacies().forEach(key -> find(key).orElseThrow().write(out));
        }
        out.number(idle.size());
        idle.forEach((election, position) -> out.text(election.text()).number(position.number()));
    }

    /** Reads the elections into an empty table. The sessions must have been read before. */
    void read(Reader in) {
        int count = in.count();
        for (int i = 0; i < count; i++) {
            var election = ElectionEntry.read(in);
            if (!elections.isEmpty() && elections.lastKey().compareTo(election.name().text()) >= 0) {
                throw Reader.malformed("election " + election.name() + " is not in the order of names");
            }
            elections.put(election.name().text(), election);
            sessions.meter().grow(EntrySizes.election(election.name()));
        }
        for (SessionEntry session : sessions.inOrder()) {
            readCandidates(session, in);
        }
        readIdle(in);
    }

    private void readCandidates(SessionEntry session, Reader in) {
        int count = in.count();
        for (int i = 0; i < count; i++) {
            var candidate = CandidateEntry.read(session, in);
            ElectionEntry election = find(candidate.key().election())
                    .filter(there -> there.isNew(candidate))
                    .orElseThrow(() -> Reader.malformed(candidate.key() + " twice, or in no election"));
            election.put(candidate);
            session.add(candidate.key());
            sessions.meter().grow(size(candidate));
            candidacies++;
        }
    }

    private void readIdle(Reader in) {
        int count = in.count();
        if (count > quotas.elections().idle()) {
            throw Reader.malformed(count + " idle elections, but at most " + quotas.elections().idle());
        }
        for (int i = 0; i < count; i++) {
            ElectionName election = Parts.election(in);
            if (find(election).isPresent() || idle.put(election, Parts.position(in)) != null) {
                throw Reader.malformed("election " + election + " is idle twice, or has candidates");
            }
            sessions.meter().grow(EntrySizes.idle(election));
        }
    }

    /** Writes what the leaders knew, of each election by name, then of those without candidates. */
    void writeLeft(Writer out) {
        elections.values().forEach(election -> Parts.writeShared(election.left(), out));
        left.write(out, ElectionName::text);
    }

    void readLeft(Reader in) {
        elections.values().forEach(election -> leave(election, Parts.sharedContext(in)));
        left.read(in, Parts::election);
    }
}
