package dev.synod.server.rest;

import dev.synod.api.Candidate;
import dev.synod.api.CandidateRequest;
import dev.synod.api.Election;
import dev.synod.api.ElectionPage;
import dev.synod.api.ProblemType;
import dev.synod.api.TransferLeadRequest;
import dev.synod.api.Vacancy;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.AnswerSize;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.ClientConnection;
import dev.synod.server.rest.http.LargeRead;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.OperatorEndpoints;
import dev.synod.server.rest.http.Reply;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.rest.http.StreamReplies;
import dev.synod.server.rest.http.StreamReplies.News;
import dev.synod.server.rest.http.UnreadAnswers;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.ElectionService;
import dev.synod.service.RequestContext;
import dev.synod.service.RequestWaiter.Waited;
import dev.synod.service.Result;
import java.time.Duration;
import java.util.Optional;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import tools.jackson.databind.json.JsonMapper;

/** The endpoints of elections. An election exists as soon as a request names it. */
@Controller
@RequestMapping("/v1/elections")
class ElectionController {

    private final OperatorEndpoints operators;
    private final ElectionService elections;
    private final RequestContexts contexts;
    private final StreamReplies streams;
    private final JsonMapper mapper;
    private final UnreadAnswers unread;

    ElectionController(
            OperatorEndpoints operators,
            ElectionService elections,
            RequestContexts contexts,
            StreamReplies streams,
            JsonMapper mapper,
            UnreadAnswers unread) {
        this.operators = operators;
        this.elections = elections;
        this.contexts = contexts;
        this.streams = streams;
        this.mapper = mapper;
        this.unread = unread;
    }

    @GetMapping(produces = MediaTypes.JSON)
    @LargeRead
    @AcceptsParameters({
        ApiParameter.PREFIX,
        ApiParameter.SEARCH,
        ApiParameter.SORT,
        ApiParameter.LIMIT,
        ApiParameter.AFTER,
        ApiParameter.KEYS,
        ApiParameter.CONSISTENCY
    })
    @RequiresRight(value = Operation.READ_ELECTIONS, to = RequiresRight.Scope.WHOLE_PREFIX)
    @ApiOperation(description = "Lists the elections that have candidates, by name.", body = ElectionPage.class)
    Result<?> list(RestRequest request) {
        return operators.serve(OperatorRoute.ELECTIONS, request);
    }

    @PutMapping(path = "/{election}/candidates/{candidate}", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.SYNOD_CONTEXT)
    @RequiresRight(value = Operation.STAND_IN_ELECTIONS, forceable = true)
    @ApiOperation(
            description = "Enters a candidate in an election. A repeated request updates value and priority, and "
                    + "keeps the place.",
            body = Candidate.class,
            problems = {
                ProblemType.HOLD_CONFLICT,
                ProblemType.IDEMPOTENCY_KEY_REUSED,
                ProblemType.NOT_UPGRADED,
                ProblemType.NO_SUCH_SESSION,
                ProblemType.SESSION_EXPIRED,
                ProblemType.TOO_MANY_REQUESTS
            })
    Result<Candidate> enter(
            @PathVariable String election,
            @PathVariable String candidate,
            @RequestBody CandidateRequest body,
            RestRequest request) {
        return elections.enter(election, candidate, body, contexts.knowing(request));
    }

    @DeleteMapping("/{election}/candidates/{candidate}")
    @AcceptsParameters({ApiParameter.REASON, ApiParameter.SYNOD_CONTEXT})
    @RequiresRight(value = Operation.STAND_IN_ELECTIONS, forceable = true)
    @ApiOperation(
            description = "Withdraws a candidate. If it was the leader, the next candidate leads at once. Succeeds "
                    + "also if the candidate is gone.",
            status = 204)
    Result<Result.Done> withdraw(
            @PathVariable String election, @PathVariable String candidate, RestRequest request) {
        return elections.withdraw(election, candidate, contexts.knowing(request));
    }

    @GetMapping(path = "/{election}", produces = MediaTypes.JSON)
    @AcceptsParameters({ApiParameter.AFTER_POSITION, ApiParameter.WAIT, ApiParameter.CONSISTENCY})
    @RequiresRight(Operation.READ_ELECTIONS)
    @ApiOperation(
            description =
                    "Shows an election. With `wait`: after the next change of leader, or unchanged if none came in "
                            + "time.",
            body = Election.class)
    Result<?> show(@PathVariable String election, RestRequest request) {
        return operators.serve(OperatorRoute.ELECTION, request, election);
    }

    @GetMapping(path = "/{election}/vacancy", produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.CONSISTENCY)
    @RequiresRight(Operation.READ_ELECTIONS)
    @ApiOperation(
            description = "Tells a new leader since when its predecessor may have been dead, if that one's session "
                    + "has expired. Work that was due since then may be undone.",
            body = Vacancy.class)
    Result<Vacancy> vacancy(@PathVariable String election, RestRequest request) {
        return elections.vacancy(election, contexts.of(request));
    }

    @GetMapping(path = "/{election}/stream", produces = MediaTypes.EVENTS)
    @AcceptsParameters(ApiParameter.LAST_EVENT_ID)
    @RequiresRight(Operation.READ_ELECTIONS)
    @ApiOperation(
            description = "Streams an election as server-sent events: its state now, and after each change of leader. "
                    + "With Last-Event-ID: only later changes. After a restore, it begins with the current state.",
            body = Election.class)
    Reply stream(@PathVariable String election, RestRequest request) {
        var last = RequestContexts.position(request, RequestContexts.LAST_EVENT_ID);
        var stream = new ElectionStream(
                elections, mapper, election, last, contexts.of(request), unread, request.connection());
        return streams.open(stream, elections.overloaded());
    }

    @PostMapping(path = "/{election}/transfer", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.USER)
    @RequiresRight(Operation.TRANSFER_LEADS)
    @ApiOperation(
            description = "Makes another candidate the leader.",
            body = Election.class,
            problems = ProblemType.NO_SUCH_CANDIDATE)
    Result<?> transfer(
            @PathVariable String election, @RequestBody TransferLeadRequest body, RestRequest request) {
        return operators.serveWithBody(OperatorRoute.TRANSFER_LEAD, request, election, body);
    }

    /**
     * Streams the leaders of an election: the present one, and each that follows.
     *
     * @param last position of the newest change that the client has seen; empty if it has seen none
     */
    record ElectionStream(
            ElectionService elections,
            JsonMapper mapper,
            String election,
            Optional<Long> last,
            RequestContext request,
            UnreadAnswers unread,
            ClientConnection connection)
            implements StreamReplies.Source {

        @Override
        public Result<News> begin() {
            var now = elections.election(election, request);
            if (now instanceof Result.Ok<Election> ok
                    && hasSeen(ok.body().position(), elections.firstPosition(), ok.position().number())) {
                return now.map(_ -> new News(last.orElseThrow(), _ -> {}));
            }
            return now.map(this::news);
        }

        /** A later id proves nothing if it is from before a restore, or from an earlier installation. */
        boolean hasSeen(long change, long first, long ledger) {
            return last.filter(id -> id == change || (id > change && id >= first))
                    .filter(id -> id <= ledger || request.readsLocally())
                    .isPresent();
        }

        @Override
        public Waited<Optional<News>> next(long after, Duration within) {
            return elections.next(election, after, within, request) instanceof Waited.Answered(var changed)
                    ? new Waited.Answered<>(changed.map(this::news))
                    : new Waited.Closing<>();
        }

        private News news(Election changed) {
            return new News(changed.position(), client -> unread.write(connection, AnswerSize.ofBody(changed), () ->
                    StreamReplies.write("event: leader\nid: " + changed.position(), changed, mapper, client)));
        }
    }
}
