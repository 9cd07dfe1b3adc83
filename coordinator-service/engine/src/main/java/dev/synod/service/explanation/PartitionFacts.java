package dev.synod.service.explanation;

import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroup.KeyClaim;
import dev.synod.api.PartitionGroup.KeyOffer;
import dev.synod.api.PartitionGroup.Participant;
import dev.synod.api.PartitionGroupPage.GroupSummary;
import dev.synod.api.PartitionNames;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.KeyFiringView;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.CoordinationState;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.zip.CRC32C;

/** Collects what the replicated state knows of a group of partitions, from its elections. */
public final class PartitionFacts {

    private static final TopicName ELECTIONS = new TopicName("synod.elections");

    private final Map<SessionId, Participant> instances = new LinkedHashMap<>();

    /** Not a position: the state does not store when a candidate has left. */
    private final CRC32C version = new CRC32C();

    private PartitionFacts() {}

    /**
     * A group, and what else tells whether its work is done.
     *
     * @param isFull whether a member can take no more keys
     * @param changedAt when a candidate last came or went, if keys are without an owner and that is still known
     * @param firings of its keys, by method
     * @param refused the counts that instances may not use yet
     */
    public record Health(
            PartitionGroup group,
            boolean isFull,
            Optional<Instant> changedAt,
            SortedMap<String, List<KeyFiringView>> firings,
            List<NameUse.Conflict> refused) {}

    /** Returns all groups that have instances or stored firings. Runs on the node's event loop. */
    public static List<Health> healthOfAll(CoordinationState state) {
        var groups = state.partitionGroups("");
        groups.addAll(state.groupsWithFirings());
        return groups.stream().map(group -> health(state, group)).toList();
    }

    /** Runs on the node's event loop. */
    public static Health health(CoordinationState state, String name) {
        var group = of(state, name);
        var summary = GroupSummary.of(group);
        boolean lacksOwners = summary.keys() > summary.owned();
        return new Health(
                group,
                lacksOwners && group.instances().stream().anyMatch(instance -> isFull(state, instance)),
                lacksOwners ? changedAt(state, name) : Optional.empty(),
                state.keyFirings(name),
                state.nameConflicts(NameUse.MOST).stream()
                        .filter(conflict -> conflict.first().use().name().equals(PartitionNames.ofCount(name)))
                        .toList());
    }

    private static boolean isFull(CoordinationState state, Participant instance) {
        return instance.offer().isPresent()
                && state.session(SessionId.parse(instance.session())).stream()
                                .flatMap(session -> session.candidacies().stream())
                                .filter(candidacy -> candidacy.election().text().contains(PartitionNames.beforeKey("")))
                                .count()
                        >= PartitionNames.MOST_KEYS;
    }

    private static Optional<Instant> changedAt(CoordinationState state, String group) {
        return state.topics().events(ELECTIONS, 0, Integer.MAX_VALUE).reversed().stream()
                .filter(event -> event.key().flatMap(PartitionNames::groupOf).equals(Optional.of(group)))
                .map(StampedEvent::publishedAt)
                .findFirst();
    }

    /**
     * Returns {@code group}.
     *
     * @throws IllegalArgumentException if no group can have this name
     */
    public static String checked(String group) {
        if (group.contains(PartitionNames.MARK)) {
            throw new IllegalArgumentException("must be the name of the group, without " + PartitionNames.MARK);
        }
        var unused = new ElectionName(PartitionNames.ofMembers(group));
        return group;
    }

    /** Runs on the node's event loop. */
    public static PartitionGroup of(CoordinationState state, String group) {
        var facts = new PartitionFacts();
        for (var member : state.election(new ElectionName(PartitionNames.ofMembers(group))).candidates()) {
            facts.instances.putIfAbsent(member.session(), instance(member.session(), KeyOffer.inValue(member.value())));
            facts.note(member.session() + " " + member.value());
        }
        var prefix = PartitionNames.beforeKey(group);
        var page = state.elections(prefix, "", Integer.MAX_VALUE);
        while (!page.isEmpty()) {
            page.forEach(key -> facts.add(key.name().text().substring(prefix.length()), key));
            page = state.elections(prefix, page.getLast().name().text(), Integer.MAX_VALUE);
        }
        return new PartitionGroup(
                group, Long.toHexString(facts.version.getValue()), List.copyOf(facts.instances.values()));
    }

    private static Participant instance(SessionId session, Optional<KeyOffer> offer) {
        return new Participant(session.toString(), offer, new ArrayList<>());
    }

    private void add(String key, ElectionView election) {
        int waiting = 0;
        for (var candidate : election.candidates()) {
            var token = candidate.term().map(FencingToken::number);
            var place = token.isPresent() ? Optional.<Integer>empty() : Optional.of(++waiting);
            instances.computeIfAbsent(candidate.session(), session -> instance(session, Optional.empty()))
                    .claims()
                    .add(new KeyClaim(
                            key, candidate.candidate().text(), token, place, KeyClaim.textIn(candidate.value())));
            note(key + " " + candidate.candidate() + " " + election.position().number());
        }
    }

    private void note(String fact) {
        version.update((fact + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
