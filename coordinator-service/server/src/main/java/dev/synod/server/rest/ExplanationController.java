package dev.synod.server.rest;

import dev.synod.api.Explanation;
import dev.synod.api.LongestWaits;
import dev.synod.api.ProblemList;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.LargeRead;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.ExplanationService;
import dev.synod.service.ProblemService;
import dev.synod.service.Result;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints that explain the cluster to people. They also answer without a quorum. */
@Controller
@RequestMapping(path = "/v1", produces = MediaTypes.JSON)
class ExplanationController {

    private final ExplanationService explanations;
    private final ProblemService problems;
    private final RequestContexts contexts;

    ExplanationController(ExplanationService explanations, ProblemService problems, RequestContexts contexts) {
        this.explanations = explanations;
        this.problems = problems;
        this.contexts = contexts;
    }

    @GetMapping("/problems")
    @LargeRead
    @RequiresRight(Operation.READ_CLUSTER)
    @ApiOperation(
            description = "Lists what somebody should look at now, errors first. Leaves out what the caller may not "
                    + "read. Only the president knows which sessions will end soon.",
            body = ProblemList.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<ProblemList> problems(RestRequest request) {
        return problems.problems(request.caller()::mayRead, contexts.of(request));
    }

    @GetMapping("/waits")
    @LargeRead
    @AcceptsParameters({ApiParameter.WAITING_SESSION, ApiParameter.LIMIT, ApiParameter.LOCAL_CONSISTENCY})
    @RequiresRight(value = Operation.READ_LOCKS, to = RequiresRight.Scope.ANY_NAME)
    @ApiOperation(
            description = "Lists the longest wait for each lock, or with `session` all waits of that session: the "
                    + "longest first. Leaves out the locks that the caller may not read.",
            body = LongestWaits.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<LongestWaits> waits(RestRequest request) {
        return explanations.waits(
                ApiParameter.WAITING_SESSION.in(request),
                ApiParameter.LIMIT.in(request),
                request.caller()::mayRead,
                contexts.of(request));
    }

    @GetMapping("/locks/{lock}/explanation")
    @LargeRead
    @AcceptsParameters(ApiParameter.LOCAL_CONSISTENCY)
    @RequiresRight(Operation.READ_LOCKS)
    @ApiOperation(
            description = "Explains why a lock is not free: who holds it since when, and what the holder waits for.",
            body = Explanation.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<Explanation> lock(@PathVariable String lock, RestRequest request) {
        return explanations.lock(lock, request.caller()::mayRead, contexts.of(request));
    }

    @GetMapping("/elections/{election}/explanation")
    @LargeRead
    @AcceptsParameters(ApiParameter.LOCAL_CONSISTENCY)
    @RequiresRight(Operation.READ_ELECTIONS)
    @ApiOperation(
            description = "Explains who leads an election, how it came to that, and why no other candidate leads.",
            body = Explanation.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<Explanation> election(@PathVariable String election, RestRequest request) {
        return explanations.election(election, request.caller()::mayRead, contexts.of(request));
    }

    @GetMapping("/jobs/{job}/explanation")
    @LargeRead
    @AcceptsParameters({ApiParameter.FIRING, ApiParameter.LOCAL_CONSISTENCY})
    @RequiresRight(Operation.READ_JOBS)
    @ApiOperation(
            description = "Explains why a job did not run for a firing, how its run ended, or why it began again. "
                    + "Without `firing`: for its newest run.",
            body = Explanation.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<Explanation> job(@PathVariable String job, RestRequest request) {
        return explanations.job(
                job, ApiParameter.FIRING.in(request), request.caller()::mayRead, contexts.of(request));
    }
}
