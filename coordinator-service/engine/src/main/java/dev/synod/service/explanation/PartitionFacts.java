package dev.synod.service.explanation;

import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroup.KeyClaim;
import dev.synod.api.PartitionGroup.KeyOffer;
import dev.synod.api.PartitionGroup.Participant;
import dev.synod.api.PartitionNames;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Collects what the replicated state knows of a group of partitions, from its elections. */
public final class PartitionFacts {

    private final Map<SessionId, Participant> instances = new LinkedHashMap<>();

    /** Not a position: the state does not store when a candidate has left. */
    private final CRC32C version = new CRC32C();

    private PartitionFacts() {}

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
                    .add(new KeyClaim(key, candidate.candidate().text(), token, place));
            note(key + " " + candidate.candidate() + " " + election.position().number());
        }
    }

    private void note(String fact) {
        version.update((fact + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
