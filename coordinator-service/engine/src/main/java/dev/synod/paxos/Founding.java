package dev.synod.paxos;

import dev.synod.paxos.Effect.AnsweredFounding;
import dev.synod.paxos.Effect.Founded;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Message.AskFounding;
import dev.synod.paxos.Message.EmptyDisk;
import dev.synod.paxos.Message.OfFounding;
import dev.synod.paxos.Message.TellFounded;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * How one of the first members takes part in founding its cluster, once. The member with the lowest id founds, and only
 * after the disks of all others have said that they are empty. So a node that lost its disk never takes part in a
 * second founding: somebody remembers the first, and the founder then tells that record again. Spec: {@code
 * Founding.tla}; each action there names the method that does it here.
 *
 * <p>The ledger begins at the founder's microseconds since 1970. No cluster chooses a decree in each microsecond, so
 * its fencing tokens are larger than those of all earlier clusters.
 *
 * <p>Source: this is Paxos for one decree whose first phase needs all members instead of a majority. Howard et al.,
 * Flexible Paxos (2016).
 */
public final class Founding {

    /** How far a ledger begins above its backup if no clock helps. The old cluster has not chosen so many since. */
    public static final long LEAP = 1_000_000_000_000L;

    /** The latest first slot that a clock gives, in the year 2255. JSON parsers read numbers below 2^53 exactly. */
    public static final long LATEST = 9_000 * LEAP;

    private final NodeId self;
    private final DiskId disk;
    private final int level;
    private final Effects effects = new Effects();
    private final Map<NodeId, EmptyDisk> empty = new TreeMap<>();
    private final Set<NodeId> adopters = new TreeSet<>();
    private final Map<DiskId, Founded> adopted = new TreeMap<>();
    private Optional<FoundingAttempt> opened = Optional.empty();
    private Optional<Founded> proposal = Optional.empty();
    private boolean isTold;
    private Optional<Founded> record = Optional.empty();
    private Optional<Configuration> named = Optional.empty();
    private final Set<NodeId> excused = new TreeSet<>();
    private List<NodeId> replacements = List.of();
    private FoundingAttempt answered = FoundingAttempt.NONE;
    private Slot backup = Slot.ZERO;
    private long restored;
    private long now;

    /** @param level the highest feature level that this node supports */
    public Founding(NodeId self, DiskId disk, int level) {
        this.self = self;
        this.disk = disk;
        this.level = level;
    }

    /** Restores one record of the journal. Records of other kinds are ignored. */
    public void restore(Persist written) {
        if (written instanceof Founded founded) {
            record = Optional.of(founded);
        } else if (written instanceof AnsweredFounding(FoundingAttempt attempt)) {
            answered = attempt;
        }
    }

    /**
     * Begins to take part, on a node that its settings name as one of the first members and whose disk is empty.
     *
     * @param members the first members, in the settings of this node
     * @param through the last slot of a state that was restored from another cluster; {@link Slot#ZERO} if none was
     * @param state identifies that state; 0 if none was restored
     */
    public List<Effect> begin(Configuration members, Slot through, long state) {
        named = Optional.of(members);
        backup = through;
        restored = state;
        ask();
        return effects.taken();
    }

    /**
     * Whether this node waits for the founding. It does not once it has heard of a cluster: then it can learn. It still
     * takes part until it knows the members, because the record that it has heard of may need more disks.
     */
    public boolean isUnderWay() {
        return named.isPresent() && !isTold;
    }

    /** Ends the founding on a node that has learned the members of the cluster from its ledger. */
    public void end() {
        named = Optional.empty();
    }

    /** The founding record, as far as this node has adopted it. */
    public Optional<Founded> record() {
        return record;
    }

    /** The members that the founder waits for; empty on all other nodes. */
    public SortedSet<NodeId> missing() {
        var missing = new TreeSet<NodeId>();
        if (isFounder()) {
            missing.addAll(named.orElseThrow().members().keySet());
            missing.removeAll(empty.keySet());
            missing.removeAll(adopters);
            missing.removeAll(excused);
        }
        return missing;
    }

    /** The members whose disks hold another restored state than the founder's. */
    public SortedSet<NodeId> restoredOtherwise() {
        var others = new TreeSet<NodeId>();
        empty.forEach((node, answer) -> {
            if (answer.restored() != restored) {
                others.add(node);
            }
        });
        return others;
    }

    /** The first members. Call this only while the founding is under way. */
    public Set<NodeId> members() {
        return named.orElseThrow().members().keySet();
    }

    /**
     * The node that founds: the first member with the lowest id, except those that an operator has left out. Call this
     * only while the founding is under way.
     */
    public NodeId founder() {
        return members().stream().filter(node -> !excused.contains(node)).findFirst().orElse(self);
    }

    /** The members whose disks have said that they are empty. */
    public Set<NodeId> answers() {
        return empty.keySet();
    }

    private boolean isFounder() {
        return named.isPresent() && founder().equals(self);
    }

    /**
     * Leaves out these members, which have never started and never voted. They stay voters without a disk. Call this
     * only on the member with the lowest id of all others, which then founds.
     */
    public List<Effect> excuse(Set<NodeId> absent) {
        excused.clear();
        excused.addAll(absent);
        ask();
        return effects.taken();
    }

    /**
     * Names the nodes that answer at the addresses of first members. They are asked too, because no first member may be
     * left to say that the cluster is founded. That question asks for no promise.
     */
    public void setReplacements(Collection<NodeId> nodes) {
        replacements = List.copyOf(nodes);
    }

    /** Sets the time, in microseconds since 1970. Call this before each input. */
    public void setTime(long micros) {
        now = Math.min(micros, LATEST);
    }

    /** Call this once per heartbeat interval. Repeats unanswered questions. */
    public List<Effect> onHeartbeatDue() {
        if (isUnderWay()) {
            replacements.forEach(node -> send(node, new AskFounding(FoundingAttempt.NONE)));
        }
        if (named.isPresent()) {
            ask();
        }
        return effects.taken();
    }

    private void ask() {
        if (!isFounder()) {
            // The founder, or a node that has adopted the record, tells it.
            members().forEach(node -> send(node, new AskFounding(FoundingAttempt.NONE)));
            return;
        }
        if (!isOpen()) {
            // Also after a restart: this node has forgotten what it proposed in its last attempt.
            empty.clear();
            proposal = Optional.empty();
            answer(new FoundingAttempt(answered.round() + 1, disk));
            opened = Optional.of(answered);
        }
        empty.putIfAbsent(self, new EmptyDisk(answered, disk, restored, level));
        proposal.ifPresent(this::tell);
        // Also those that have answered: their disk may be new, or they may have answered a later attempt.
        members().stream()
                .filter(node -> !adopters.contains(node) && !excused.contains(node))
                .forEach(node -> send(node, new AskFounding(answered)));
        propose();
    }

    /** Whether this node founds in an attempt that it has opened since it started, and knows no later one. */
    private boolean isOpen() {
        return isFounder() && opened.equals(Optional.of(answered));
    }

    private void send(NodeId to, Message message) {
        if (!to.equals(self)) {
            effects.send(to, message);
        }
    }

    private void answer(FoundingAttempt attempt) {
        answered = attempt;
        effects.persist(new AnsweredFounding(attempt));
    }

    public List<Effect> received(NodeId from, OfFounding message) {
        switch (message) {
            case AskFounding(FoundingAttempt attempt) -> onAsk(from, attempt);
            case EmptyDisk answer -> onEmpty(from, answer);
            case TellFounded told -> onTold(from, told);
        }
        return effects.taken();
    }

    private void onAsk(NodeId from, FoundingAttempt attempt) {
        if (named.isEmpty()) {
            // A node that joined later knows only that there is a cluster.
            effects.send(from, new TellFounded(record, disk));
        } else if (!attempt.equals(FoundingAttempt.NONE)) {
            if (answered.isBelow(attempt)) {
                answer(attempt);
            }
            effects.send(from, new EmptyDisk(answered, disk, restored, level));
        }
    }

    private void onEmpty(NodeId from, EmptyDisk answer) {
        if (!isFounder()) {
            return;
        }
        if (answer.attempt().equals(answered)) {
            empty.put(from, answer);
            propose();
        } else if (answered.isBelow(answer.attempt())) {
            answer(answer.attempt()); // the next question is of a higher attempt
        }
    }

    /** Once all have answered: repeats the latest record that a disk has adopted, or founds the cluster. */
    private void propose() {
        if (!isOpen() || proposal.isPresent() || !missing().isEmpty()) {
            return;
        }
        var latest = adopted.values().stream().max(Comparator.comparing(Founded::attempt));
        if (latest.isPresent()) {
            propose(new Founded(latest.get().first(), latest.get().initial(), answered));
        } else if (restoredOtherwise().isEmpty()) {
            propose(found());
        }
    }

    private void propose(Founded founded) {
        proposal = Optional.of(founded);
        if (founded.initial().isVoter(self, disk)) {
            adopt(founded);
        }
        tell(founded);
    }

    private void tell(Founded founded) {
        founded.initial().members().keySet().forEach(node -> send(node, new TellFounded(Optional.of(founded), disk)));
    }

    private Founded found() {
        int common = empty.values().stream().mapToInt(EmptyDisk::level).min().orElse(level);
        // A node of an earlier level cannot skip slots.
        var first = common < FeatureLevel.LEVEL_12 ? backup.next() : beginning();
        var initial = named.orElseThrow().raisedTo(common);
        for (var answer : empty.entrySet()) {
            if (!excused.contains(answer.getKey())) {
                initial = initial.withDisk(answer.getKey(), answer.getValue().disk());
            }
        }
        return new Founded(first, initial, answered);
    }

    /**
     * Leaves out at least one slot after a backup. A node that has the backup and not the record then needs a snapshot.
     * Otherwise it would learn decrees, and apply them by the backup's feature level.
     */
    private Slot beginning() {
        if (now > backup.next().number()) {
            return new Slot(now);
        }
        return restored == 0 ? backup.next() : backup.plus(LEAP);
    }

    private void onTold(NodeId from, TellFounded told) {
        if (named.isEmpty()) {
            return;
        }
        isTold = true;
        told.founded().ifPresent(founded -> {
            if (founded.initial().isVoter(from, told.disk())) {
                adopters.add(from);
                adopted.put(told.disk(), founded);
            }
            if (founded.initial().isVoter(self, disk) && mayAdopt(founded)) {
                adopt(founded);
            } else if (isFounder() && answered.isBelow(founded.attempt())) {
                answer(founded.attempt()); // the next question is of a higher attempt
            } else {
                propose();
            }
        });
    }

    /** A record of an attempt before the one that this disk has answered may not be the only one. */
    private boolean mayAdopt(Founded founded) {
        return !founded.attempt().isBelow(answered) || isAdoptedByMajority(founded);
    }

    private boolean isAdoptedByMajority(Founded founded) {
        var members = founded.initial().members().values();
        long count = members.stream()
                .flatMap(member -> member.disk().stream())
                .filter(member -> founded.founder().equals(Optional.of(member))
                        || Optional.ofNullable(adopted.get(member))
                                .filter(other -> other.initial().equals(founded.initial()))
                                .isPresent())
                .count();
        return 2 * count > members.size();
    }

    private void adopt(Founded founded) {
        named = Optional.empty();
        record = Optional.of(founded);
    }
}
