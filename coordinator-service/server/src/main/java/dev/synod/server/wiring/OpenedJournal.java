package dev.synod.server.wiring;

import dev.synod.coordination.StateMeter;
import dev.synod.node.port.Journal;
import dev.synod.node.port.MemoryJournal;
import dev.synod.node.port.NodeSettings;
import dev.synod.server.journal.FileJournal;
import dev.synod.server.journal.Identity;
import dev.synod.server.journal.PreviousNodes;
import dev.synod.server.journal.jpa.JpaJournal;
import dev.synod.server.journal.storage.DamagedJournalException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal of this node, and the node's identity that follows from it. A node that has lost its votes must not vote
 * under the same id again: it continues as an observer, or under a new id.
 *
 * @param plan the configuration of the node that really starts; it may differ from the settings
 * @param damage why it differs, and what to do
 */
record OpenedJournal(NodeConfiguration plan, Journal journal, Optional<String> damage) {

    private static final Logger LOG = LoggerFactory.getLogger(OpenedJournal.class);

    static OpenedJournal open(NodeConfiguration settled) {
        logSmallHeap(settled);
        return switch (settled.role()) {
            case OBSERVER -> new OpenedJournal(settled, MemoryJournal.ofObserver(), Optional.empty());
            case VOTER -> voter(settled.database().isPresent() ? withoutFiles(settled) : inhabited(settled));
        };
    }

    /** A state that does not fit ends the JVM while it is read. So the remedy must be in the log before. */
    private static void logSmallHeap(NodeConfiguration plan) {
        long capacity = plan.settings().limits().capacity();
        if (capacity < StateMeter.STANDARD) {
            LOG.info(
                    "node={} has heap for a replicated state of {} MB. If it ends with an OutOfMemoryError, give it {}"
                            + " MB of heap (-Xmx in JAVA_OPTS), and keep its data",
                    plan.self(),
                    capacity >> 20,
                    NodeSettings.Limits.HEAP_FOR_STATE * (StateMeter.STANDARD >> 20));
        }
    }

    /** A restore writes files. Nodes that ignore them would found an empty cluster, whose tokens begin again. */
    private static NodeConfiguration withoutFiles(NodeConfiguration plan) {
        if (PreviousNodes.of(plan.directory()).now().equals(Optional.of(plan.self()))) {
            throw new InvalidServerSettingException("synod.journal.type is 'jpa', but synod.node.data-dir="
                    + plan.directory() + " has a journal of node " + plan.self() + ". To use it, as after a restore,"
                    + " leave out the settings synod.journal.*. If you no longer need it, move that directory away");
        }
        return plan;
    }

    /** The configuration of the node that the data directory belongs to now, if another node was replaced there. */
    private static NodeConfiguration inhabited(NodeConfiguration plan) {
        if (RemovedNodeCheck.isNotedIn(plan.directory())) {
            FileJournal.setAside(plan.directory());
        }
        var previous = PreviousNodes.of(plan.directory());
        if (previous.before().isEmpty()) {
            return plan;
        }
        var lost = previous.lastBefore().orElse(plan.self());
        if (previous.now().isPresent()) {
            var now = previous.now().get();
            boolean replaced = !now.equals(plan.self()) && NodeIds.isReplacementOf(now, plan.self());
            return replaced ? plan.replacing(lost, now) : plan;
        }
        if (previous.isFounded() || !previous.mayHaveBeen(plan.self())) {
            return plan;
        }
        // The journal was damaged or its node removed, and it was moved aside. No replacement has started yet.
        return switch (plan.onDamage()) {
            case REPLACE -> plan.replacing(lost, NodeIds.replacementOf(plan.self(), previous.known()));
            case STOP ->
                    throw new InvalidServerSettingException("synod.node.data-dir=" + plan.directory() + " belonged to "
                            + "node " + lost
                    + ", which must not vote any more; its journal was moved aside there. Set"
                    + " synod.node.on-damage=replace, or give this node another synod.node.id");
        };
    }

    /**
     * A server beside each instance of an application would make each of them the leader. And a first node that has
     * lost its disk cannot know that its cluster has grown: it would found a second one.
     */
    private static void refuseUnaskedFounding(NodeConfiguration plan) {
        if (plan.isAlone() && !plan.mayFoundAlone() && !hasJournal(plan)) {
            throw new InvalidServerSettingException("this node has no data, and " + MemberAddresses.SETTING
                    + " names no other node, so it would found a new cluster of one. If it belongs to a cluster, name"
                    + " all members there; beside an application, also set synod.node.role=observer. If all your"
                    + " applications are to use this one node, set synod.cluster.alone=true (in a container,"
                    + " SYNOD_CLUSTER_ALONE=true)");
        }
    }

    private static boolean hasJournal(NodeConfiguration plan) {
        return plan.database()
                .map(database -> JpaJournal.exists(database, new Identity(plan.clusterId(), plan.self())))
                .orElseGet(() -> PreviousNodes.of(plan.directory()).isFounded());
    }

    private static OpenedJournal voter(NodeConfiguration plan) {
        refuseUnaskedFounding(plan);
        try {
            return new OpenedJournal(plan, ReplayedJournal.of(opened(plan)), Optional.empty());
        } catch (DamagedJournalException damaged) {
            if (plan.isAlone()) {
                throw damaged; // no other node could accept a replacement
            }
            boolean replaces = plan.onDamage() == DamagePolicy.REPLACE && plan.database().isEmpty();
            return replaces ? replaced(plan, damaged) : stopped(plan, damaged);
        }
    }

    private static Journal opened(NodeConfiguration plan) {
        var identity = new Identity(plan.clusterId(), plan.self());
        return plan.database()
                .<Journal>map(database -> JpaJournal.open(database, identity))
                .orElseGet(() -> FileJournal.open(plan.directory(), identity));
    }

    private static OpenedJournal replaced(NodeConfiguration plan, DamagedJournalException damaged) {
        LOG.error("node={} {}", plan.self(), damaged.getMessage());
        var aside = FileJournal.setAside(plan.directory());
        var fresh = NodeIds.replacementOf(plan.self(), PreviousNodes.of(plan.directory()).known());
        LOG.warn("node={} replaces node={}, whose damaged journal is now in {}", fresh, plan.self(), aside);
        var successor = plan.replacing(plan.self(), fresh);
        return new OpenedJournal(successor, ReplayedJournal.of(opened(successor)), Optional.empty());
    }

    private static OpenedJournal stopped(NodeConfiguration plan, DamagedJournalException damaged) {
        var sentence = damaged.getMessage() + ". " + remedy(plan);
        LOG.error("node={} does not vote any more: {}", plan.self(), sentence);
        return new OpenedJournal(plan.observing(), MemoryJournal.ofObserver(), Optional.of(sentence));
    }

    /** The steps that replace a damaged node. One whose journal is in a database cannot replace itself. */
    static String remedy(NodeConfiguration plan) {
        return "To replace it, "
                + (plan.database().isEmpty() ? "start it with synod.node.on-damage=replace; or " : "")
                + "start another node with a new synod.node.id and its address in synod.peer.advertised, POST that id"
                + " to /v1/cluster/members, and DELETE /v1/cluster/members/" + plan.self()
                + ". Until then this process only observes";
    }
}
