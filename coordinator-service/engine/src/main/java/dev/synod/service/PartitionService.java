package dev.synod.service;

import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroupPage;
import dev.synod.api.PartitionGroupPage.GroupSummary;
import dev.synod.node.port.Answer;
import dev.synod.node.port.WatchKey;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.RequestValidation.DurationLimits;
import dev.synod.service.RequestWaiter.Waited;
import dev.synod.service.explanation.PartitionFacts;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Shows the elections of a group of partitions as one thing. Instances change them as they change any election. */
public final class PartitionService {

    private static final Listing<GroupSummary> GROUPS = new Listing<>(
            (state, search) -> (prefix, after, limit) -> state.partitionGroups(prefix).tailSet(after, false).stream()
                    .limit(limit)
                    .map(group -> GroupSummary.of(PartitionFacts.of(state, group)))
                    .toList(),
            GroupSummary::group,
            Map.of());

    private final NodeClient node;

    public PartitionService(NodeClient node) {
        this.node = node;
    }

    /** Lists the groups that have members or owned keys, by name. */
    public Result<PartitionGroupPage> groups(PageRequest listing, RequestContext request) {
        return GROUPS.answer(listing, node, request, listed -> new PartitionGroupPage(listed.found(), listed.next()));
    }

    /**
     * Returns a group, at once or after its next change.
     *
     * @param afterVersion returns as soon as the group has another version; if empty, waits for the next change
     * @param wait how long to wait for a change; after that time, the group is returned as it is
     */
    public Result<PartitionGroup> group(
            String group, Optional<String> afterVersion, Optional<String> wait, RequestContext request) {
        var fields = new RequestValidation();
        fields.read("group", group, PartitionFacts::checked);
        var waitAtMost = fields.duration("wait", wait, DurationLimits.WAIT);
        var consistency = request.consistency(fields);
        fields.check();
        return node.show(consistency, state -> PartitionFacts.of(state, group), (now, position) ->
                waitAtMost.isZero() || !afterVersion.orElse(now.version()).equals(now.version())
                        ? new Result.Ok<>(now, position)
                        : nextChange(group, now.version(), waitAtMost, request), request);
    }

    private Result<PartitionGroup> nextChange(String group, String version, Duration wait, RequestContext request) {
        if (!request.waiter().enter()) {
            return node.overloaded();
        }
        try {
            var waited = request.waiter().await(node.await(
                    new WatchKey.OfPartitions(group),
                    state -> Optional.of(PartitionFacts.of(state, group)).filter(now -> !now.version().equals(version)),
                    request.waiter().limit(wait)));
            return waited instanceof Waited.Answered<Answer<Optional<PartitionGroup>>>(var answer)
                    ? node.result(answer, request, (changed, position) -> changed
                            .<Result<PartitionGroup>>map(now -> new Result.Ok<>(now, position))
                            .orElseGet(() -> current(group, request)))
                    : current(group, request);
        } finally {
            request.waiter().leave();
        }
    }

    private Result<PartitionGroup> current(String group, RequestContext request) {
        return node.show(Consistency.LOCAL, state -> PartitionFacts.of(state, group), Result.Ok::new, request);
    }
}
