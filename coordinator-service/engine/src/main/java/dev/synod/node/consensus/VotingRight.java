package dev.synod.node.consensus;

import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.Journal;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.StateDigest;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.DiskHistory;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect;
import dev.synod.paxos.Effect.Founded;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Founding;
import dev.synod.paxos.KnownDisks;
import dev.synod.paxos.Message.Confirmed;
import dev.synod.paxos.Message.OfDisks;
import dev.synod.paxos.Message.OfFounding;
import dev.synod.paxos.Message.Remembered;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.PaxosNode;
import dev.synod.paxos.Slot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides whether this node may vote: only with the disk that the cluster knows by this node's id. A new disk has
 * forgotten what the node has promised. So its node only learns, until it takes the place of the lost one under a new
 * id.
 */
public final class VotingRight {

    /** Heartbeat intervals for which a peer's word about the feature level counts. It repeats it when it is asked. */
    private static final int HEARTBEATS_TO_BELIEVE = 200;

    private final NodeId self;
    private final Journal journal;
    private final NodeClock clock;
    private final DiskId disk;
    private final int level;
    private final PaxosNode paxos;
    private final Founding founding;
    private final DiskHistory history;
    private boolean votes;
    private int told;
    private int toldFor;
    private boolean presides = true;
    private boolean hasRoom = true;

    /** @param level the highest feature level that this node supports */
    VotingRight(NodeId self, NodePorts ports, PaxosNode paxos, int level) {
        this.self = self;
        this.level = level;
        journal = ports.journal();
        clock = ports.clock();
        this.paxos = paxos;
        disk = journal.disk();
        founding = new Founding(self, disk, level);
        history = new DiskHistory(self, disk, paxos);
        paxos.disableVoting();
    }

    /** Restores one record of the journal. */
    void restore(Persist written) {
        founding.restore(written);
        paxos.restore(written);
    }

    /**
     * Ends the restore. If the cluster is not founded, as far as this node knows, one of its first members takes part
     * in that; any other node contacts the members and learns.
     */
    List<Effect> begin(Configuration members) {
        boolean isKnown = founding.record().isPresent() || (paxos.isFounded() && paxos.configuration().hasDisks());
        if (isKnown) {
            return check(List.of());
        }
        paxos.assumeContacts(members);
        return members.isVoter(self) && journal.isPersistent()
                ? check(foundingNow().begin(
                        members.raisedTo(paxos.configuration().level()), paxos.chosenThrough(), fingerprint()))
                : check(List.of());
    }

    /** The founding, ready for an input that may make this node found the cluster. */
    private Founding foundingNow() {
        founding.setTime(clock.wallMicros());
        return founding;
    }

    /** Identifies the state that was restored on this disk; 0 if none was. */
    private long fingerprint() {
        return journal.snapshot().map(snapshot -> 1L + Arrays.hashCode(snapshot.bytes())).orElse(0L);
    }

    List<Effect> received(NodeId from, OfDisks message) {
        return check(switch (message) {
            case OfFounding ofFounding -> foundingNow().received(from, ofFounding);
            case Remembered remembered -> history.received(from, remembered);
        });
    }

    List<Effect> heartbeatDue() {
        if (toldFor > 0 && --toldFor == 0) {
            told = 0;
            check();
        }
        var effects = new ArrayList<>(foundingNow().onHeartbeatDue());
        effects.addAll(history.onHeartbeatDue());
        return check(effects);
    }

    /** See {@link Founding#setReplacements}. */
    public void setReplacements(Collection<NodeId> nodes) {
        founding.setReplacements(nodes);
    }

    /** See {@link PaxosNode#confirmation}. */
    public Optional<Confirmed> confirmation() {
        return paxos.confirmation();
    }

    /** The last chosen slot, if this node still presided when the peer said this; empty if that is not certain. */
    public Optional<Slot> confirmedBy(NodeId peer, Optional<Confirmed> said) {
        if (said.filter(confirmed -> paxos.isConfirmedBy(peer, confirmed)).isEmpty()) {
            return Optional.empty();
        }
        journal.checkOwnership(); // the quorum includes this node
        return Optional.of(paxos.chosenThrough());
    }

    /** See {@code ClusterNode.found}. */
    AdminDecision found(Set<NodeId> without, Consumer<List<Effect>> perform) {
        if (!isFounding()) {
            return new AdminDecision.Declined("the cluster is founded already");
        }
        var left = new TreeSet<>(founding.members());
        left.removeAll(without);
        if (2 * left.size() <= founding.members().size()) {
            return new AdminDecision.Declined("a majority of the members " + founding.members() + " must have started");
        }
        if (!left.first().equals(self)) {
            return new AdminDecision.Declined("without " + without + ", node " + left.first()
                    + " founds this cluster. Ask that node");
        }
        if (without.stream().anyMatch(founding.answers()::contains)) {
            return new AdminDecision.Declined(
                    "nodes " + founding.answers() + " have started, so they cannot be left out");
        }
        perform.accept(check(foundingNow().excuse(without)));
        return new AdminDecision.Accepted();
    }

    /** Adopts a new founding record, and then decides again. */
    private List<Effect> check(List<Effect> effects) {
        var all = new ArrayList<Effect>();
        founding.record()
                .filter(record -> !paxos.isFounded() || !paxos.configuration().hasDisks())
                .ifPresent(record -> all.addAll(paxos.found(record)));
        all.addAll(effects);
        check();
        return all;
    }

    /** Decides again. Call this after each change of what this node knows about the members. */
    void check() {
        if (paxos.isFounded() && paxos.configuration().hasDisks()) {
            founding.end();
        }
        boolean isMember = journal.isPersistent() && paxos.isFounded() && isKnown();
        boolean mayVote = isMember && history.isWhole() && hasLevel() && hasRoom;
        if (mayVote && !votes) {
            paxos.enableVoting();
        } else if (!mayVote && votes) {
            paxos.disableVoting();
        }
        votes = mayVote;
    }

    /**
     * Whether this node supports the cluster's feature level. If not, it cannot read all decrees: a change of the
     * members, for example. So it neither votes nor applies anything from that level on. Spec: {@code Upgrade.tla},
     * MayVote and MayApply.
     */
    public boolean hasLevel() {
        return needed() <= level;
    }

    private int needed() {
        return paxos.isFounded() ? Math.max(told, paxos.configuration().level()) : told;
    }

    /**
     * A peer says that the cluster has this feature level, which this node's ledger may not show yet. It is believed
     * only for a while, and never by a voter that hears a president: one message must not end a voter for good.
     */
    void levelNeeded(int inForce) {
        if (!votes || paxos.presidency().isEmpty()) {
            told = Math.max(told, inForce);
            toldFor = HEARTBEATS_TO_BELIEVE;
            check();
        }
    }

    /** Without room on its disk this node does not vote. It goes on learning, and so serves its clients. */
    void setRoom(boolean isThere) {
        hasRoom = isThere;
        check();
    }

    /** Sets the majority's digest, if this node's state differs from it. Then the node votes but never presides. */
    public void setDifference(Optional<StateDigest> difference) {
        presides = difference.isEmpty();
    }

    boolean mayPreside() {
        return presides;
    }

    /** Whether this node can apply the decree of {@code slot}. */
    boolean mayApply(Slot slot) {
        return paxos.level(slot) <= level;
    }

    /** Whether this node can learn from others: it is not founding, and understands what they send. */
    public boolean canLearn() {
        return !isFounding() && hasLevel();
    }

    /**
     * Whether this node knows that it is a member, and no configuration lets it vote with another disk, or before the
     * president has named its disk. A joining member must answer before it knows that it votes: the configuration that
     * says so may need its promise. A president that was removed goes on until it has handed over: at first, only it
     * knows that the change is in force.
     */
    private boolean isKnown() {
        return (paxos.isPresiding() || configurations().anyMatch(members -> members.isMember(self)))
                && configurations().allMatch(members -> !members.isVoter(self) || members.isVoter(self, disk));
    }

    private Stream<Configuration> configurations() {
        return Stream.of(paxos.configuration(), paxos.governing());
    }

    /** Whether the cluster knows another disk by this node's id. This one can never vote under it. */
    public boolean isReplaced() {
        return paxos.isFounded() && (hasOtherDisk(paxos.configuration()) || hasOtherDisk(paxos.governing()));
    }

    private boolean hasOtherDisk(Configuration members) {
        var member = members.members().get(self);
        return member != null && member.disk().filter(known -> !known.equals(disk)).isPresent();
    }

    /** Whether this node knows the members of the cluster, and not only whom to contact. */
    public boolean knowsMembers() {
        return paxos.isFounded();
    }

    /** Whether this node must hear from all members before it can vote. */
    public boolean asksMembers() {
        return isFounding() || (journal.isPersistent() && history.isAsking());
    }

    /** Whether this node waits for the founding of the cluster. */
    public boolean isFounding() {
        return founding.isUnderWay();
    }

    /** The founding record; empty if this node joined later, or the cluster is not founded. */
    Optional<Founded> record() {
        return founding.record();
    }

    KnownDisks knownDisks() {
        return paxos.knownDisks();
    }

    /** Says why this node does not vote although it is a member; empty if it votes. */
    public Optional<String> obstacle() {
        return outdated().or(this::otherObstacle);
    }

    /** Says which release this node needs; empty if it has the cluster's feature level. */
    public Optional<String> outdated() {
        return hasLevel()
                ? Optional.empty()
                : Optional.of("the cluster was upgraded to feature level " + needed()
                        + ", but the release on node " + self + " supports only " + level
                        + ". Start the newer release on it");
    }

    private Optional<String> otherObstacle() {
        if (history.isSetBack()) {
            return Optional.of("its disk was set back to an older state, and has forgotten votes. It votes again when"
                    + " it has learned what was chosen since. The other nodes must run for that");
        }
        if (isReplaced()) {
            return Optional.of("its disk is new, but the cluster knows node " + self + " by another disk. If it runs"
                    + " with synod.node.on-damage=replace, it takes the place of the lost one under a new id. It"
                    + " then ends once, and gets that id at its next start. That does not work with a journal in a"
                    + " database: start such a node with a new synod.node.id and its address in synod.peer.advertised,"
                    + " add that member, and remove this one");
        }
        if (!isFounding()) {
            return Optional.empty();
        }
        if (!founding.founder().equals(self)) {
            return Optional.of("it waits for node " + founding.founder() + ", which founds the cluster. If that node"
                    + " runs, its log says why it waits. " + withoutAdvice(founding.founder()));
        }
        if (!founding.restoredOtherwise().isEmpty()) {
            return Optional.of("nodes " + founding.restoredOtherwise() + " hold another restored state than node "
                    + self + ". Restore the same snapshot on all of them, with the same --above");
        }
        return Optional.of("it founds the cluster when nodes " + founding.missing() + " have started too. "
                + withoutAdvice(founding.missing().iterator().next()));
    }

    /** An empty disk cannot tell a new cluster from one whose other disks are lost or silent. */
    private static String withoutAdvice(NodeId silent) {
        return "Only if node " + silent + " has never run, and never will, run synod found --without " + silent
                + ". If the cluster has run before, that would found a second, empty one: start node " + silent
                + ", or restore a backup";
    }
}
