package dev.synod.service;

import dev.synod.api.Candidate;
import dev.synod.api.CandidateRequest;
import dev.synod.api.Election;
import dev.synod.api.ElectionPage;
import dev.synod.api.PartitionNames;
import dev.synod.api.TransferLeadRequest;
import dev.synod.api.Vacancy;
import dev.synod.coordination.Command;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.WatchKey;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.RequestValidation.DurationLimits;
import dev.synod.service.RequestWaiter.Waited;
import dev.synod.service.explanation.ElectionFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Elections and their candidates. An election needs no creation. */
public final class ElectionService {

    private static final int LONGEST_VALUE = 1_024;

    private static final Listing<ElectionView> ELECTIONS = new Listing<>(
            (state, search) -> state::elections,
            election -> election.name().text(),
            Map.of("changed", Comparator.comparing(ElectionView::position).reversed()));

    private static final Listing<ElectionView> WITHOUT_KEYS = new Listing<>(
            (state, search) -> (prefix, after, limit) -> withoutKeys(state, prefix, after, limit),
            ELECTIONS.name(),
            ELECTIONS.orders());

    private final NodeClient node;

    public ElectionService(NodeClient node) {
        this.node = node;
    }

    /** Lists the elections with candidates, by name. */
    public Result<ElectionPage> elections(PageRequest listing, RequestContext request) {
        return elections(listing, Optional.empty(), request);
    }

    /** The same. If {@code keys} is {@code false}, it leaves out the elections of the keys of partitions. */
    Result<ElectionPage> elections(PageRequest listing, Optional<String> keys, RequestContext request) {
        if (!List.of("true", "false").contains(keys.orElse("true"))) {
            throw InvalidRequestException.because("keys", "must be true or false");
        }
        return (keys.equals(Optional.of("false")) ? WITHOUT_KEYS : ELECTIONS).answer(
                listing, node, request, listed -> new ElectionPage(listed.map(ApiMapper::election), listed.next()));
    }

    private static List<ElectionView> withoutKeys(CoordinationState state, String prefix, String after, int limit) {
        var found = new ArrayList<ElectionView>();
        var next = state.elections(prefix, after, 1);
        while (!next.isEmpty() && found.size() < limit) {
            var name = next.getFirst().name().text();
            var ofKeys = PartitionNames.groupOf(name).map(PartitionNames::beforeKey).filter(name::startsWith);
            if (ofKeys.isEmpty()) {
                found.addAll(next);
            }
            next = state.elections(prefix, ofKeys.map(begin -> begin + Character.MAX_VALUE).orElse(name), 1);
        }
        return found;
    }

    /** Enters a candidate in an election. A repeated request updates value and priority, and keeps the place. */
    public Result<Candidate> enter(
            String election, String candidate, CandidateRequest body, RequestContext request) {
        var fields = new RequestValidation();
        var electionName = fields.readNew("election", election, ElectionName::new);
        var candidateName = fields.readNew("candidate", candidate, CandidateName::new);
        var session = fields.session(body.session(), body.ttl(), body.process(), body.open());
        String value = body.value().orElse("");
        fields.text("value", value, LONGEST_VALUE);
        fields.check();
        return node.command(
                session.orElseThrow().opening(new Command.EnterElection(
                        electionName.orElseThrow(),
                        candidateName.orElseThrow(),
                        session.orElseThrow().owner(),
                        value,
                        body.priority().orElse(0))),
                outcome -> outcome instanceof Outcome.Entered(var entered)
                        ? Optional.of(ApiMapper.candidate(entered))
                        : Optional.empty(),
                request);
    }

    /** Withdraws a candidate. Succeeds too if the candidate no longer exists. */
    public Result<Result.Done> withdraw(String election, String candidate, RequestContext request) {
        var fields = new RequestValidation();
        var electionName = fields.read("election", election, ElectionName::new);
        var candidateName = fields.read("candidate", candidate, CandidateName::new);
        fields.check();
        return node.command(new Command.Withdraw(electionName.orElseThrow(), candidateName.orElseThrow()), request);
    }

    /** Makes another candidate the leader. */
    public Result<Election> transfer(String election, TransferLeadRequest body, String by, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("election", election, ElectionName::new);
        var to = fields.readRequired("to", body.to(), CandidateName::new);
        var reason = new OperatorReason(by, body.reason());
        reason.check(fields);
        fields.check();
        return node.command(
                reason.command(new Command.TransferLead(name.orElseThrow(), to.orElseThrow())),
                outcome -> outcome instanceof Outcome.Transferred(var transferred)
                        ? Optional.of(ApiMapper.election(transferred))
                        : Optional.empty(),
                request);
    }

    /**
     * Returns an election, at once or after the next change of leadership.
     *
     * @param afterPosition returns as soon as the last change is after this position; if empty, waits for the next
     *     change
     * @param wait how long to wait for a change; after that time, the election is returned as it is
     */
    public Result<Election> election(
            String election, Optional<String> afterPosition, Optional<String> wait, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("election", election, ElectionName::new);
        var after = fields.number("afterPosition", afterPosition, 0).map(Position::new);
        var waitAtMost = fields.duration("wait", wait, DurationLimits.WAIT);
        var consistency = request.consistency(fields);
        fields.check();
        long waitEnds = request.waiter().nanos() + waitAtMost.toNanos();
        var now = node.read(consistency, state -> {
            var view = state.election(name.orElseThrow());
            boolean isDue = waitAtMost.isZero() || after.filter(view.position()::isAfter).isPresent();
            return new Seen(view.position(), isDue ? Optional.of(view) : Optional.empty());
        }, request);
        return node.result(now, request, (seen, position) -> seen.answer().map(view -> result(view, position))
                .orElseGet(() -> {
                    var left = Duration.ofNanos(Math.max(0, waitEnds - request.waiter().nanos()));
                    return nextChange(name.orElseThrow(), after.orElse(seen.changed()), left, request);
                }));
    }

    /** @param answer empty if the request waits: it must not keep all candidates meanwhile */
    private record Seen(Position changed, Optional<ElectionView> answer) {}

    private Result<Election> nextChange(
            ElectionName election, Position after, Duration wait, RequestContext request) {
        if (!request.waiter().enter()) {
            return node.overloaded();
        }
        try {
            return switch (await(election, after, wait, request)) {
                case Waited.Answered<Answer<Optional<ElectionView>>>(var answer) -> node.result(
                        answer,
                        request,
                        (changed, position) -> changed.map(view -> result(view, position))
                                .orElseGet(() -> current(election, request)));
                case Waited.ClientGone<Answer<Optional<ElectionView>>> gone -> current(election, request);
                case Waited.Closing<Answer<Optional<ElectionView>>> closing -> current(election, request);
            };
        } finally {
            request.waiter().leave();
        }
    }

    private Result<Election> current(ElectionName election, RequestContext request) {
        return node.show(
                Consistency.LOCAL, state -> state.election(election), ElectionService::result, request);
    }

    private Waited<Answer<Optional<ElectionView>>> await(
            ElectionName election, Position after, Duration within, RequestContext request) {
        return request.waiter().await(node.await(
                new WatchKey.OfElection(election),
                state -> Optional.of(state.election(election)).filter(view -> view.position().isAfter(after)),
                request.waiter().limit(within)));
    }

    private static Result<Election> result(ElectionView election, Position position) {
        return new Result.Ok<>(ApiMapper.election(election), position);
    }

    /** Returns since when nobody may have done a leader's work, before the current leader got the lead. */
    public Result<Vacancy> vacancy(String election, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("election", election, ElectionName::new);
        return node.show(fields, request, state -> ElectionFacts.vacancy(state, name.orElseThrow()), found -> found);
    }

    // ---- streams

    /** Returns the election as it is now. */
    public Result<Election> election(String election, RequestContext request) {
        return election(election, Optional.empty(), Optional.empty(), request);
    }

    /** The first position of the cluster. */
    public long firstPosition() {
        return node.firstPositions().first();
    }

    /** The result if too many streams are open. */
    public Result<Election> overloaded() {
        return node.overloaded();
    }

    /**
     * Waits for the next change of leadership, for a stream.
     *
     * @param after the {@code position} of the newest change that the stream has sent
     * @return the election; empty if {@code within} has passed. Anything but {@link Waited.Answered} ends the stream
     */
    public Waited<Optional<Election>> next(String election, long after, Duration within, RequestContext request) {
        return switch (await(new ElectionName(election), new Position(after), within, request)) {
            case Waited.Answered<Answer<Optional<ElectionView>>>(Answer.Done<Optional<ElectionView>> done) ->
                    done.value().isEmpty()
                            ? node.noNews(request)
                            : new Waited.Answered<>(done.value().map(ApiMapper::election));
            case Waited.ClientGone<Answer<Optional<ElectionView>>> gone -> new Waited.ClientGone<>();
            case Waited.Answered<Answer<Optional<ElectionView>>> refused -> new Waited.Closing<>();
            case Waited.Closing<Answer<Optional<ElectionView>>> closing -> new Waited.Closing<>();
        };
    }
}
