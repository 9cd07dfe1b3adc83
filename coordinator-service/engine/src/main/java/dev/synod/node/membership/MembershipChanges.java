package dev.synod.node.membership;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.observer.ObserverFeed;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.NodeSettings;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Member;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.VoterSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The president's rules for membership changes: which ones it accepts, and when a new member may vote.
 *
 * <p>It accepts one change at a time: the previous one must be in force. Safety does not need this rule, because of
 * alpha. The rule keeps the cluster from changing faster than its members can learn. Source: Paxos Made Simple, section
 * 3.
 */
public final class MembershipChanges {

    private static final AdminDecision ACCEPTED = new AdminDecision.Accepted();

    private final NodeSettings settings;
    private final ConsensusDriver consensus;
    private final ObserverFeed observers;
    private final Upgrade upgrade;
    private final MemoryLimit memory;
    private boolean proposed;

    public MembershipChanges(
            NodeSettings settings,
            ConsensusDriver consensus,
            ObserverFeed observers,
            Upgrade upgrade,
            MemoryLimit memory) {
        this.settings = settings;
        this.consensus = consensus;
        this.observers = observers;
        this.upgrade = upgrade;
        this.memory = memory;
    }

    /** Allows the next change, because a configuration was chosen or this node no longer presides. */
    public void changeSettled() {
        proposed = false;
    }

    /** The decision, and the configuration to propose, if any. */
    public record Passed(AdminDecision ruling, Optional<Configuration> proposal) {

        private static Passed now() {
            return new Passed(ACCEPTED, Optional.empty());
        }

        private static Passed by(Configuration proposal) {
            return new Passed(ACCEPTED, Optional.of(proposal));
        }

        private static Passed not(String reason) {
            return new Passed(new AdminDecision.Declined(reason), Optional.empty());
        }
    }

    /**
     * Decides on a change of the members.
     *
     * @param inTouch whether this node has recently heard from a node
     */
    public Passed decide(AdminRequest wanted, Predicate<NodeId> inTouch, long now) {
        var passed = switch (wanted) {
            case AdminRequest.Add(NodeId node, String address) -> add(node, address, inTouch, now);
            case AdminRequest.Replace(NodeId node, String address, NodeId replaced) ->
                replace(node, Member.joining(address, Optional.of(replaced)), inTouch, now);
            case AdminRequest.Remove(NodeId node) ->
                remove(node, voter -> inTouch.test(voter) && upgrade.hasReported(voter, now), now);
            case AdminRequest.Transfer transfer -> Passed.now(); // changes no member
            case AdminRequest.Upgrade finish -> upgrade(now);
        };
        proposed |= passed.proposal().isPresent();
        return passed;
    }

    /** A new node may take the address of one that has stopped, but nobody could reach it at that of a running one. */
    private Passed add(NodeId node, String address, Predicate<NodeId> inTouch, long at) {
        var now = consensus.configuration();
        return now.membersAt(address)
                .filter(other -> !now.isMember(node) && inTouch.test(other))
                .findFirst()
                .map(other -> Passed.not("node " + other + " runs at " + address + ". Give the address of node " + node
                        + " instead: its host and its synod.peer.port"))
                .orElseGet(() -> add(node, Member.joining(address, Optional.empty()), at));
    }

    private Passed add(NodeId node, Member member, long at) {
        var now = consensus.configuration();
        var known = now.members().get(node);
        if (known != null) {
            return known.address().equals(member.address())
                    ? Passed.now()
                    : Passed.not("node " + node + " is already a member, at " + known.address() + ". Keep that address,"
                            + " or remove the node and add it again with a new id");
        }
        if (now.removed().contains(node)) {
            return Passed.not("node " + node + " was a member before, and ids cannot be reused. Start the new node"
                    + " with another synod.node.id and an empty data directory");
        }
        if (observers.isInMemory(node)) {
            return Passed.not("node " + node + " is an observer, which loses its data when it stops. Start"
                    + " a new node with synod.node.role=voter and another id, and add that one");
        }
        if (member.replaces().isEmpty() && now.members().size() >= VoterSet.MOST) {
            return Passed.not("the cluster has " + now.members().size() + " members, but at most " + VoterSet.MOST
                    + " can vote. Remove one first, or start node " + node + " with synod.node.role=observer");
        }
        return underWay(at).orElseGet(() -> Passed.by(now.with(node, member)));
    }

    private Passed replace(NodeId node, Member member, Predicate<NodeId> inTouch, long at) {
        var now = consensus.configuration();
        var replaced = member.replaces().orElseThrow();
        if (now.isMember(node)) {
            return Passed.now();
        }
        var abandoned = now.joining().filter(joining -> !inTouch.test(joining)
                && now.membersAt(member.address()).anyMatch(joining::equals));
        if (abandoned.isPresent()) {
            return remove(abandoned.get(), inTouch, at); // its disk was lost too. The node that asks will ask again
        }
        if (!now.isMember(replaced)) {
            return Passed.not("node " + replaced + " cannot be replaced, because it is not a member; members are "
                    + now.members().keySet());
        }
        if (inTouch.test(replaced)) {
            return Passed.not("node " + replaced + " is still running. Stop it before you replace it");
        }
        return add(node, member, at);
    }

    private Passed remove(NodeId node, Predicate<NodeId> inTouch, long at) {
        var now = consensus.configuration();
        if (!now.isMember(node)) {
            return Passed.now();
        }
        if (now.joining().equals(Optional.of(node))) {
            return unsettled().orElseGet(() -> Passed.by(now.without(node))); // it never voted: nothing depends on it
        }
        var busy = underWay(at);
        if (busy.isPresent()) {
            return busy.get();
        }
        if (now.voters().nodes().equals(List.of(node))) {
            return Passed.not("node " + node + " is the last voter and cannot be removed");
        }
        var left = now.without(node).voters().nodes();
        long alive = left.stream().filter(inTouch).count();
        return 2 * alive > left.size()
                ? Passed.by(now.without(node))
                : Passed.not("without node " + node + " only " + alive + " of " + left.size()
                        + " voters could vote, which is no majority. Start or replace the others first");
    }

    private Passed upgrade(long at) {
        var now = consensus.configuration();
        var obstacle = upgrade.obstacle(now, at);
        if (obstacle.isPresent()) {
            return Passed.not(obstacle.get());
        }
        var raised = now.raisedTo(upgrade.common(now, at));
        var done = new AdminDecision.Accepted(raised.level(), upgrade.leftBehind(raised.level()));
        return raised.equals(now)
                ? new Passed(done, Optional.empty())
                : underWay(at).orElseGet(() -> new Passed(done, Optional.of(raised)));
    }

    private Optional<Passed> underWay(long at) {
        var joining = consensus.configuration().joining();
        if (joining.isPresent()) {
            var why = wrongAddress(joining.get(), observers.address(joining.get()))
                    .or(() -> unreached(joining.get(), at))
                    .map(wrong -> ", but gets no vote: " + wrong)
                    .orElse(" and has not caught up yet. Wait until it votes, or remove it");
            return Optional.of(Passed.not("node " + joining.get() + " is joining" + why));
        }
        return unsettled();
    }

    private Optional<Passed> unsettled() {
        return proposed || !consensus.isSettled()
                ? Optional.of(Passed.not("another change is in progress. Try again in a moment"))
                : Optional.empty();
    }

    /**
     * Returns why {@code to}, or any voter, cannot take over; empty if a transfer can start. Checked first, because the
     * president proposes nothing during a transfer.
     */
    public Optional<String> obstacle(Optional<NodeId> to, Predicate<NodeId> inTouch) {
        var voters = consensus.configuration().voters().nodes();
        if (to.isPresent() && !voters.contains(to.get())) {
            return Optional.of("node " + to.get() + " is not a voter; voters are " + voters);
        }
        if (to.isPresent() && !inTouch.test(to.get())) {
            return Optional.of("node " + to.get() + " is not reachable, or does not vote. Start it first; if it runs,"
                    + " its log says why");
        }
        return consensus.isAlone()
                ? Optional.of("node " + settings.self() + " is the only voter, so no node can take over")
                : Optional.empty();
    }

    /**
     * Returns the configuration in which the joining member votes with its disk, and the member that it replaces is
     * removed. A voter that had never started gets its disk in the same way. Empty if nobody has caught up yet, or the
     * node has too little heap or another address, or a voter has not reached it.
     */
    public Optional<Configuration> promotion(long at) {
        var now = consensus.configuration();
        var ready = now.joining()
                .or(now::withoutDisk)
                .filter(node -> !proposed && consensus.isSettled() && hasCaughtUp(node, at))
                .filter(node -> memory.obstacle(node, observers.capacity(node)).isEmpty())
                .filter(node -> wrongAddress(node, observers.address(node)).isEmpty() && unreached(node, at).isEmpty());
        var voting = ready.flatMap(node -> observers.disk(node).map(disk -> {
            var changed = now.withDisk(node, disk);
            return Optional.ofNullable(now.members().get(node))
                    .flatMap(Member::replaces)
                    .map(changed::without)
                    .orElse(changed);
        }));
        proposed |= voting.isPresent();
        return voting;
    }

    /** Says why this node gets no vote, if it was added at another address than its own. */
    public Optional<String> wrongAddress() {
        return wrongAddress(settings.self(), settings.address());
    }

    /** Such a node learns, because it connects by itself. But as a voter, no other node might reach it. */
    private Optional<String> wrongAddress(NodeId node, Optional<String> own) {
        return Optional.ofNullable(consensus.configuration().members().get(node))
                .filter(member -> !member.votes())
                .map(Member::address)
                .flatMap(added -> own.filter(address -> !address.equalsIgnoreCase(added))
                        .map(address -> "it was added at " + added + ", but its own address is " + address
                                + ". If the first is right, give it to node " + node + " in synod.peer.advertised or"
                                + " synod.cluster.members. Otherwise remove that node, and add it with a new id and"
                                + " an empty data directory"));
    }

    /**
     * Names the voters that run, but have not connected to a joining member's address. That member connects by itself,
     * so it seems well. But two such voters could not reach each other, and would be no majority.
     */
    private Optional<String> unreached(NodeId node, long at) {
        var now = consensus.configuration();
        return observers.reachedBy(node)
                .filter(reached -> !now.isVoter(node)) // a voter without a disk counts already
                .map(reached -> now.voters().nodes().stream()
                        .filter(voter -> upgrade.hasReported(voter, at) && !reached.contains(voter))
                        .toList())
                .filter(voters -> !voters.isEmpty())
                .map(voters -> "nodes " + voters + " have not reached its address. Wait until it votes; if that"
                        + " address is wrong, remove it");
    }

    /**
     * Whether the node is so close to the end of the ledger that it can vote. Under full load, more slots are chosen
     * while its report is on the way than count as close.
     */
    private boolean hasCaughtUp(NodeId node, long at) {
        var progress = observers.progress(node, at);
        boolean isClose = progress.number() + settings.limits().inFlight() / 2 >= consensus.chosenThrough().number();
        return progress.isAbove(Slot.ZERO) && (isClose || observers.keepsUp(node));
    }

    /** Whether this node presides but does not vote any more. It should then hand over. */
    public boolean isOutsider() {
        return consensus.isSettled() && !consensus.configuration().isVoter(settings.self());
    }
}
