package dev.synod.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Knows which configuration governs which slot, as far as this node's ledger says. A configuration chosen in slot
 * <i>i</i> governs the slots from <i>i</i> + alpha on. Source: Paxos Made Simple, section 3. Spec: {@code
 * MultiPaxos.tla}, Governing.
 *
 * <p>So a node that knows the ledger up to a slot knows the voters of the next alpha slots. It may propose only in
 * these.
 */
final class Configurations {

    private record Rule(Configuration configuration, VoterSet voters) {}

    private final int alpha;
    private final TreeMap<Slot, Rule> rules = new TreeMap<>();
    private boolean supposed;
    private KnownDisks disks = KnownDisks.NONE;

    Configurations(int alpha) {
        this.alpha = alpha;
    }

    /** Whether this node knows a real configuration of the cluster. */
    boolean isFounded() {
        return !rules.isEmpty() && !supposed;
    }

    /** Uses {@code contacts} as nodes to ask, until this node learns the real configuration. */
    void suppose(Configuration contacts) {
        govern(Slot.ZERO.next(), contacts);
        supposed = true;
    }

    /** Adopts the founding record. A configuration that was chosen later remains the latest. */
    void found(Effect.Founded founded) {
        if (supposed) {
            rules.clear();
            supposed = false;
        }
        govern(founded.first(), founded.initial());
    }

    /** Makes {@code configuration} govern the slots from {@code first} on. */
    void govern(Slot first, Configuration configuration) {
        var rule = new Rule(configuration, configuration.voters());
        rules.put(first, rule);
        disks = disks.with(rule.voters(), rules.lastEntry().getValue().voters());
    }

    KnownDisks disks() {
        return disks;
    }

    void chosen(Slot slot, Configuration configuration) {
        govern(slot.plus(alpha), configuration);
    }

    /** Replaces everything known with the configurations of a snapshot. */
    void replace(SnapshotMetadata metadata) {
        supposed = false;
        rules.clear();
        metadata.configurations().forEach(this::govern);
    }

    /** Returns the configurations that govern slots above {@code through}, by the first slot of each. */
    SortedMap<Slot, Configuration> after(Slot through) {
        var after = new TreeMap<Slot, Configuration>();
        rules.tailMap(rules.floorKey(through.next()), true)
                .forEach((first, rule) -> after.put(first, rule.configuration()));
        return after;
    }

    /** As {@link #after}, but only configurations that were chosen up to {@code through}. */
    SortedMap<Slot, Configuration> toldThrough(Slot through) {
        return after(through).headMap(through.plus(alpha).next());
    }

    /** The voters of {@code slot}. */
    VoterSet governing(Slot slot) {
        return rules.floorEntry(slot).getValue().voters();
    }

    /** The configuration that governs {@code slot}. */
    Configuration at(Slot slot) {
        return rules.floorEntry(slot).getValue().configuration();
    }

    /** The voters of all slots above {@code through}: first those of the next slot, then those of later ones. */
    List<VoterSet> electorates(Slot through) {
        var electorates = new ArrayList<VoterSet>();
        rules.tailMap(rules.floorKey(through.next()), true)
                .values()
                .forEach(rule -> electorates.add(rule.voters()));
        return electorates;
    }

    /**
     * Returns the last slot before the first one whose voters match {@code excluded}, but at most {@code last}. Looks
     * at the slots from {@code first} on.
     */
    Slot lastBefore(Slot last, Slot first, Predicate<VoterSet> excluded) {
        for (var rule : rules.tailMap(rules.floorKey(first), true).entrySet()) {
            if (rule.getKey().isAbove(last)) {
                break;
            }
            if (excluded.test(rule.getValue().voters())) {
                return rule.getKey().isAbove(first) ? rule.getKey().before() : first.before();
            }
        }
        return last;
    }

    Configuration latest() {
        return rules.lastEntry().getValue().configuration();
    }

    /** The first slot that {@link #latest} governs. */
    Slot latestFrom() {
        return rules.lastKey();
    }

    /** Forgets the configurations that govern no slot above {@code through}. */
    void forgetThrough(Slot through) {
        rules.headMap(rules.floorKey(through.next()), false).clear();
    }

    int alpha() {
        return alpha;
    }
}
