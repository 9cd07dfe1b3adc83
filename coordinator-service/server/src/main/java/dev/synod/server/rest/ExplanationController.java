package dev.synod.server.rest;

import dev.synod.api.Explanation;
import dev.synod.api.LongestWaits;
import dev.synod.api.ProblemList;
import dev.synod.api.operator.ApplicationWork;
import dev.synod.api.operator.Checkup;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.LargeRead;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.OperatorEndpoints;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.Result;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints that explain the cluster to people. They also answer without a quorum. */
@Controller
@RequestMapping(path = "/v1", produces = MediaTypes.JSON)
class ExplanationController {

    private final OperatorEndpoints operators;

    ExplanationController(OperatorEndpoints operators) {
        this.operators = operators;
    }

    @GetMapping("/problems")
    @LargeRead
    @RequiresRight(Operation.READ_CLUSTER)
    @ApiOperation(
            description = "Lists what somebody should look at now, errors first. Leaves out what the caller may not "
                    + "read. Only the president knows which sessions will end soon.",
            body = ProblemList.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<?> problems(RestRequest request) {
        return operators.serve(OperatorRoute.PROBLEMS, request);
    }

    @GetMapping("/checkup")
    @LargeRead
    @AcceptsParameters(ApiParameter.APPLICATION)
    @RequiresRight(value = Operation.OPEN_SESSIONS, to = RequiresRight.Scope.ANY_NAME)
    @ApiOperation(
            description = "Lists the problems and gauges that an application reports about itself. Leaves out what "
                    + "the caller may not read, and the jobs, elections and listeners that only other applications "
                    + "use.",
            body = Checkup.class)
    Result<?> checkup(RestRequest request) {
        return operators.serve(OperatorRoute.CHECKUP, request);
    }

    @GetMapping("/work")
    @LargeRead
    @AcceptsParameters(ApiParameter.APPLICATION)
    @RequiresRight(value = Operation.OPEN_SESSIONS, to = RequiresRight.Scope.ANY_NAME)
    @ApiOperation(
            description = "Lists the jobs with their newest firings, the first 1,000 cursors and the partitions that "
                    + "the checkup of an application looks at.",
            body = ApplicationWork.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<?> work(RestRequest request) {
        return operators.serve(OperatorRoute.WORK, request);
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
    Result<?> waits(RestRequest request) {
        return operators.serve(OperatorRoute.WAITS, request);
    }

    @GetMapping("/locks/{lock}/explanation")
    @LargeRead
    @AcceptsParameters(ApiParameter.LOCAL_CONSISTENCY)
    @RequiresRight(Operation.READ_LOCKS)
    @ApiOperation(
            description = "Explains why a lock is not free: who holds it since when, and what the holder waits for.",
            body = Explanation.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<?> lock(@PathVariable String lock, RestRequest request) {
        return operators.serve(OperatorRoute.WHY_LOCK, request, lock);
    }

    @GetMapping("/elections/{election}/explanation")
    @LargeRead
    @AcceptsParameters(ApiParameter.LOCAL_CONSISTENCY)
    @RequiresRight(Operation.READ_ELECTIONS)
    @ApiOperation(
            description = "Explains who leads an election, how it came to that, and why no other candidate leads.",
            body = Explanation.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<?> election(@PathVariable String election, RestRequest request) {
        return operators.serve(OperatorRoute.WHY_ELECTION, request, election);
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
    Result<?> job(@PathVariable String job, RestRequest request) {
        return operators.serve(OperatorRoute.WHY_JOB, request, job);
    }
}
