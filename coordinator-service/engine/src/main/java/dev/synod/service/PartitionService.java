package dev.synod.service;

import dev.synod.api.KeyFirings;
import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroupPage;
import dev.synod.api.PartitionGroupPage.GroupSummary;
import dev.synod.coordination.Command;
import dev.synod.coordination.KeyReport;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.node.port.WatchKey;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.RequestValidation.DurationLimits;
import dev.synod.service.RequestWaiter.Waited;
import dev.synod.service.explanation.PartitionFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Shows the elections of a group of partitions as one thing, and takes the owners' reports of firings. Instances change
 * these elections as they change any other.
 */
public final class PartitionService {

    private static final Listing<GroupSummary> GROUPS = new Listing<>(
            (state, search) -> (prefix, after, limit) -> state.partitionGroups(prefix).tailSet(after, false).stream()
                    .limit(limit)
                    .map(group -> GroupSummary.of(PartitionFacts.of(state, group)))
                    .toList(),
            GroupSummary::group,
            Map.of());

    private static final int LONGEST_KEY = 200;
    private static final int LONGEST_SCHEDULE = 1_024;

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

    /** Stores what the owner of some keys reports of a scheduled method. A repeated request changes nothing. */
    public Result<KeyFirings> report(String group, String method, KeyFiringsRequest body, RequestContext request) {
        var fields = new RequestValidation();
        fields.read("group", group, PartitionFacts::checked);
        var name = fields.readNew("method", method, JobName::new);
        var session = fields.readRequired("session", body.session(), SessionId::parse);
        var schedule = fields.readRequired("schedule", body.schedule(), text -> text);
        schedule.ifPresent(text -> fields.text("schedule", text, LONGEST_SCHEDULE));
        var given = body.firings().orElse(List.of());
        if (given.isEmpty() || given.size() > KeyFiringsRequest.MOST) {
            fields.reject("firings", "must have 1 to " + KeyFiringsRequest.MOST + " entries");
        }
        var reports = new ArrayList<KeyReport>();
        for (int i = 0; i < given.size() && fields.isValid(); i++) {
            read("firings[" + i + "]", given.get(i), fields).ifPresent(reports::add);
        }
        fields.check();
        return node.command(
                new Command.ReportKeys(
                        session.orElseThrow(), group, name.orElseThrow(), schedule.orElseThrow(), reports),
                outcome -> outcome instanceof Outcome.KeysReported(var stored)
                        ? Optional.of(new KeyFirings(stored.stream()
                                .map(key -> new KeyFirings.KeyFiring(key.key(), key.firing(), key.isDue()))
                                .toList()))
                        : Optional.empty(),
                request);
    }

    private static Optional<KeyReport> read(
            String place, KeyFiringsRequest.@Nullable KeyReport given, RequestValidation fields) {
        if (given == null) {
            fields.reject(place, "must be an object");
            return Optional.empty();
        }
        var key = fields.readRequired(place + ".key", given.key(), text -> text);
        key.ifPresent(text -> fields.text(place + ".key", text, LONGEST_KEY));
        var token = fields.readRequired(
                place + ".fencingToken",
                given.fencingToken().map(String::valueOf),
                digits -> new FencingToken(Long.parseLong(digits)));
        var firing = fields.readRequired(place + ".firing", given.firing(), RequestValidation::instant);
        var stage = fields.readRequired(place + ".stage", given.stage(), PartitionService::stage);
        given.missed().ifPresent(text -> fields.text(place + ".missed", text, KeyFiringsRequest.LONGEST_CAUSE));
        given.failure().ifPresent(text -> fields.text(place + ".failure", text, KeyFiringsRequest.LONGEST_CAUSE));
        return key.filter(any -> fields.isValid()).map(text -> new KeyReport(
                text, token.orElseThrow(), firing.orElseThrow(), stage.orElseThrow(), given.missed(), given.failure()));
    }

    private static KeyReport.Stage stage(String text) {
        return switch (text) {
            case "taken" -> KeyReport.Stage.TAKEN;
            case "due" -> KeyReport.Stage.DUE;
            case "done" -> KeyReport.Stage.DONE;
            default -> throw new IllegalArgumentException("must be taken, due or done");
        };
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
