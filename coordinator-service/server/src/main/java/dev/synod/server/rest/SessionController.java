package dev.synod.server.rest;

import dev.synod.api.EmptyRequest;
import dev.synod.api.HungCallsRequest;
import dev.synod.api.JobNews;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.ProblemType;
import dev.synod.api.Session;
import dev.synod.api.SessionPage;
import dev.synod.api.UseNamesRequest;
import dev.synod.api.WatchJobsRequest;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.server.rest.http.AcceptsListingParameters;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.OperatorEndpoints;
import dev.synod.server.rest.http.Reply;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.Deferred;
import dev.synod.service.HungCallService;
import dev.synod.service.JobService;
import dev.synod.service.NameService;
import dev.synod.service.Result;
import dev.synod.service.SessionService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints of sessions. A session represents a client process. */
@Controller
@RequestMapping("/v1/sessions")
class SessionController {

    private final OperatorEndpoints operators;
    private final SessionService sessions;
    private final NameService names;
    private final JobService jobs;
    private final HungCallService hung;
    private final RequestContexts contexts;

    SessionController(
            OperatorEndpoints operators,
            SessionService sessions,
            NameService names,
            JobService jobs,
            HungCallService hung,
            RequestContexts contexts) {
        this.operators = operators;
        this.sessions = sessions;
        this.names = names;
        this.jobs = jobs;
        this.hung = hung;
        this.contexts = contexts;
    }

    @PostMapping(consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters({ApiParameter.IDEMPOTENCY_KEY, ApiParameter.SYNOD_CONTEXT})
    @RequiresRight(value = Operation.OPEN_SESSIONS, to = RequiresRight.Scope.NAMES_IN_BODY)
    @ApiOperation(
            description = "Opens a session.",
            status = 201,
            body = Session.class,
            problems = {ProblemType.IDEMPOTENCY_KEY_REUSED, ProblemType.TOO_MANY_REQUESTS})
    Reply open(@RequestBody OpenSessionRequest body, RestRequest request) {
        var key = RequestContexts.idempotencyKey(request);
        return Reply.of(
                sessions.open(body, key, contexts.knowing(request)),
                opened -> new Reply.Created(opened, "/v1/sessions/" + opened.body().id()));
    }

    @GetMapping(produces = MediaTypes.JSON)
    @AcceptsListingParameters
    @RequiresRight(value = Operation.READ_SESSIONS, to = RequiresRight.Scope.WHOLE_PREFIX)
    @ApiOperation(description = "Lists the open sessions.", body = SessionPage.class)
    Result<?> list(RestRequest request) {
        return operators.serve(OperatorRoute.SESSIONS, request);
    }

    @GetMapping(path = "/{session}", produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.CONSISTENCY)
    @RequiresRight(Operation.READ_SESSIONS)
    @ApiOperation(
            description = "Shows a session.",
            body = Session.class,
            problems = {ProblemType.NO_SUCH_SESSION, ProblemType.SESSION_EXPIRED})
    Result<?> show(@PathVariable String session, RestRequest request) {
        return operators.serve(OperatorRoute.SESSION, request, session);
    }

    @PostMapping(path = "/{session}/keep-alive", produces = MediaTypes.JSON)
    @RequiresRight(value = Operation.OPEN_SESSIONS, forceable = true)
    @ApiOperation(
            description =
                    "Keeps a session alive: its time to live starts again from the moment at which this request was "
                            + "sent.",
            body = Session.class,
            problems = {ProblemType.NO_SUCH_SESSION, ProblemType.SESSION_EXPIRED})
    Deferred<Result<Session>> keepAlive(
            @PathVariable String session,
            @RequestBody(required = false) @Nullable EmptyRequest body,
            RestRequest request) {
        return sessions.keepAlive(session, contexts.of(request));
    }

    @PostMapping(path = "/{session}/names", consumes = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.SYNOD_CONTEXT)
    @RequiresRight(value = Operation.OPEN_SESSIONS, forceable = true)
    @ApiOperation(
            description = "Says what a session means by some names, until it ends: whose job, election or lock each is,"
                    + " or which schedule a job has. A use is refused while another session has a different value."
                    + " Each is decided by itself, and the answer names the first that is refused. Ask before the"
                    + " session's first claim, candidate or hold. Each name needs the right that these need. A repeated"
                    + " request changes nothing.",
            status = 204,
            problems = {
                ProblemType.NAME_IN_USE,
                ProblemType.NOT_UPGRADED,
                ProblemType.NO_SUCH_SESSION,
                ProblemType.SESSION_EXPIRED,
                ProblemType.TOO_MANY_REQUESTS
            })
    Result<Result.Done> useNames(
            @PathVariable String session, @RequestBody UseNamesRequest body, RestRequest request) {
        return names.use(session, body, contexts.knowing(request));
    }

    @DeleteMapping("/{session}")
    @AcceptsParameters({ApiParameter.REASON, ApiParameter.SYNOD_CONTEXT, ApiParameter.USER})
    @RequiresRight(value = Operation.OPEN_SESSIONS, forceable = true)
    @ApiOperation(description =
            "Ends a session and releases everything it held. Succeeds also if the session is gone.", status = 204)
    Result<?> close(@PathVariable String session, RestRequest request) {
        return operators.serve(OperatorRoute.END_SESSION, request, session);
    }

    @PostMapping(path = "/{session}/job-news", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.WAIT)
    @RequiresRight(Operation.OPEN_SESSIONS)
    @ApiOperation(
            description = "Lists, for many jobs at once, the firings that a session should claim and the calls that it "
                    + "should interrupt. With `wait`: as soon as one job has news after its `afterPosition`, or at the "
                    + "end of that time. It changes nothing. A job that the caller may not run has no firings here.",
            body = JobNews.class,
            problems = {ProblemType.NO_SUCH_SESSION, ProblemType.SESSION_EXPIRED})
    Result<JobNews> jobNews(@PathVariable String session, @RequestBody WatchJobsRequest body, RestRequest request) {
        var watcher = new JobService.Watcher(
                session, ApiParameter.WAIT.in(request), job -> request.caller().may(Operation.RUN_JOBS, job));
        return jobs.news(watcher, body, contexts.of(request));
    }

    @PutMapping(path = "/{session}/hung-calls", consumes = MediaTypes.JSON)
    @RequiresRight(value = Operation.OPEN_SESSIONS, forceable = true)
    @ApiOperation(
            description = "Replaces the list of a session's calls that take far too long. Each is a problem, and can "
                    + "be aborted, until a later list lacks it or the session ends.",
            status = 204,
            problems = {
                ProblemType.NOT_UPGRADED,
                ProblemType.NO_SUCH_SESSION,
                ProblemType.SESSION_EXPIRED,
                ProblemType.TOO_MANY_REQUESTS
            })
    Result<Result.Done> reportHung(
            @PathVariable String session, @RequestBody HungCallsRequest body, RestRequest request) {
        return hung.report(session, body, contexts.of(request));
    }
}
