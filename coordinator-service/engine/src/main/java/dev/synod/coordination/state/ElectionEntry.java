package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.CandidateView;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.StateInvariant;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.Position;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** An election with at least one candidate. */
final class ElectionEntry {

    /** The view of an election with so many candidates is kept, since all its watchers want it at once. */
    private static final int MANY = 64;

    private final ElectionName name;
    private Map<CandidateName, CandidateEntry> candidates = Map.of();
    private final NavigableSet<CandidateEntry> succession = new TreeSet<>(CandidateEntry.SUCCESSION);
    private Optional<CandidateName> leader = Optional.empty();
    /** The position of the last change of leadership. While there is a leader, it is also the leader's term. */
    private Position position;
    private CausalContext left = CausalContext.EMPTY;
    private Optional<ElectionView> view = Optional.empty();

    ElectionEntry(ElectionName name, Position position) {
        this.name = name;
        this.position = position;
    }

    ElectionName name() {
        return name;
    }

    Position position() {
        return position;
    }

    /** Returns what the leaders so far knew. */
    CausalContext left() {
        return left;
    }

    void leave(CausalContext context) {
        left = context;
        view = Optional.empty();
    }

    Optional<CandidateName> leader() {
        return leader;
    }

    Optional<CandidateEntry> find(CandidateName candidate) {
        return Optional.ofNullable(candidates.get(candidate));
    }

    int size() {
        return candidates.size();
    }

    /** Returns the candidates in the order of succession. */
    Iterable<CandidateEntry> all() {
        return succession;
    }

    /** Returns whether no other candidate has the same name or the same place in the succession. */
    boolean isNew(CandidateEntry candidate) {
        return !candidates.containsKey(candidate.key().candidate()) && !succession.contains(candidate);
    }

    void put(CandidateEntry candidate) {
        remove(candidate.key().candidate());
        candidates = SmallMaps.with(candidates, candidate.key().candidate(), candidate);
        succession.add(candidate);
    }

    void remove(CandidateName candidate) {
        view = Optional.empty();
        CandidateEntry removed = candidates.get(candidate);
        if (removed != null) {
            candidates = SmallMaps.without(candidates, candidate);
            succession.remove(removed);
        }
    }

    boolean isLed() {
        return leader.isPresent() && candidates.containsKey(leader.get());
    }

    /** Makes the first in the order of succession the leader. Without candidates, there is no leader. */
    void succeed(Position at) {
        lead(succession.isEmpty() ? Optional.empty() : Optional.of(succession.first().key().candidate()), at);
    }

    void lead(Optional<CandidateName> next, Position at) {
        StateInvariant.TOKEN_GROWS.check(
                at.isAfter(position), () -> "election " + name + " changes at " + at + " after " + position);
        StateInvariant.ONE_LEADER.check(
                next.map(candidates::containsKey).orElse(candidates.isEmpty()),
                () -> "election " + name + " led by " + next + " among " + candidates.keySet());
        leader = next;
        position = at;
        view = Optional.empty();
    }

    /** Writes all but the candidates. */
    void write(Writer out) {
        out.text(name.text()).number(position.number());
        out.optional(leader, (writer, candidate) -> writer.text(candidate.text()));
    }

    static ElectionEntry read(Reader in) {
        var election = new ElectionEntry(Parts.election(in), Parts.position(in));
        election.leader = in.optional(Parts::candidate);
        return election;
    }

    CandidateView seen(CandidateEntry candidate) {
        boolean leads = leader.filter(candidate.key().candidate()::equals).isPresent();
        return new CandidateView(
                name,
                candidate.key().candidate(),
                candidate.session().id(),
                candidate.value(),
                candidate.priority(),
                leads ? Optional.of(FencingToken.grantedAt(position)) : Optional.empty(),
                leads ? left : CausalContext.EMPTY);
    }

    ElectionView seen() {
        var seen = view.orElseGet(() -> new ElectionView(
                name,
                leader.flatMap(this::find).map(this::seen),
                succession.stream().map(this::seen).toList(),
                position));
        view = size() < MANY ? Optional.empty() : Optional.of(seen);
        return seen;
    }
}
