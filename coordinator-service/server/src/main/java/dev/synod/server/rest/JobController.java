package dev.synod.server.rest;

import dev.synod.api.AbortRequest;
import dev.synod.api.AbortedCalls;
import dev.synod.api.DueRuns;
import dev.synod.api.FiringPage;
import dev.synod.api.Job;
import dev.synod.api.JobPage;
import dev.synod.api.ProblemType;
import dev.synod.api.RunRequest;
import dev.synod.api.StartRunRequest;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.server.rest.http.AcceptsListingParameters;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.OperatorEndpoints;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.JobService;
import dev.synod.service.Result;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints that compare jobs with their schedules, ask for runs, and abort them. */
@Controller
@RequestMapping("/v1/jobs")
class JobController {

    private final OperatorEndpoints operators;
    private final JobService jobs;
    private final RequestContexts contexts;

    JobController(OperatorEndpoints operators, JobService jobs, RequestContexts contexts) {
        this.operators = operators;
        this.jobs = jobs;
        this.contexts = contexts;
    }

    @GetMapping(produces = MediaTypes.JSON)
    @AcceptsListingParameters
    @RequiresRight(value = Operation.READ_JOBS, to = RequiresRight.Scope.WHOLE_PREFIX)
    @ApiOperation(
            description = "Lists the jobs that have stored runs, a schedule or a pause, by name.", body = JobPage.class)
    Result<?> jobs(RestRequest request) {
        return operators.serve(OperatorRoute.JOBS, request);
    }

    @GetMapping(path = "/{job}", produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.CONSISTENCY)
    @RequiresRight(Operation.READ_JOBS)
    @ApiOperation(
            description = "Shows a job: its schedule, its newest run, and whether firings are missing.",
            body = Job.class,
            problems = ProblemType.NOT_FOUND)
    Result<?> job(@PathVariable String job, RestRequest request) {
        return operators.serve(OperatorRoute.JOB, request, job);
    }

    @GetMapping(path = "/{job}/firings", produces = MediaTypes.JSON)
    @AcceptsParameters({ApiParameter.LIMIT, ApiParameter.BEFORE, ApiParameter.CONSISTENCY})
    @RequiresRight(Operation.READ_JOBS)
    @ApiOperation(
            description = "Lists the firings of a job that have a stored run, were missed or are requested, the "
                    + "newest first.",
            body = FiringPage.class)
    Result<?> firings(@PathVariable String job, RestRequest request) {
        return operators.serve(OperatorRoute.FIRINGS, request, job);
    }

    @PostMapping(path = "/{job}/run-requests", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters({ApiParameter.IDEMPOTENCY_KEY, ApiParameter.USER})
    @RequiresRight(Operation.RUN_JOBS)
    @ApiOperation(
            description = "Asks that one instance runs the job now, or one of its firings again. The request waits "
                    + "until an instance claims it. A firing that has succeeded needs `force`.",
            body = RunRequest.class,
            problems = {
                ProblemType.NOT_FOUND,
                ProblemType.ALREADY_CLAIMED,
                ProblemType.JOB_PAUSED,
                ProblemType.NOT_UPGRADED,
                ProblemType.TOO_MANY_REQUESTS
            })
    Result<?> requestRun(@PathVariable String job, @RequestBody StartRunRequest body, RestRequest request) {
        return operators.serveWithBody(OperatorRoute.RUN_JOB, request, job, body);
    }

    @DeleteMapping("/{job}/run-requests/{firing}")
    @AcceptsParameters(ApiParameter.USER)
    @RequiresRight(Operation.RUN_JOBS)
    @ApiOperation(
            description = "Cancels the request or retry that waits for a firing. Succeeds also if there is none.",
            status = 204,
            problems = ProblemType.NOT_UPGRADED)
    Result<?> cancelRun(@PathVariable String job, @PathVariable String firing, RestRequest request) {
        return operators.serve(OperatorRoute.CANCEL_RUN, request, job, firing);
    }

    @GetMapping(path = "/{job}/due-runs", produces = MediaTypes.JSON)
    @AcceptsParameters({
        ApiParameter.CATCH_UP, ApiParameter.AFTER_POSITION, ApiParameter.WAIT, ApiParameter.CONSISTENCY
    })
    @RequiresRight(Operation.RUN_JOBS)
    @ApiOperation(
            description = "Lists what the instances of a job should claim: requests, retries, abandoned runs, and the "
                    + "next firing to make up. With `wait`: as soon as the job has changed after `afterPosition` and "
                    + "may have such a firing, or at the end of that time.",
            body = DueRuns.class)
    Result<DueRuns> dueRuns(@PathVariable String job, RestRequest request) {
        var poll = new JobService.Poll(
                ApiParameter.CATCH_UP.in(request),
                ApiParameter.AFTER_POSITION.in(request),
                ApiParameter.WAIT.in(request));
        return jobs.due(job, poll, contexts.of(request));
    }

    @PostMapping(path = "/{job}/abort", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.USER)
    @RequiresRight(Operation.ABORT_JOBS)
    @ApiOperation(
            description = "Tells the instances to interrupt the claimed runs of a job, and its calls that are reported "
                    + "as hung. A run fails when its thread has ended. With `force`, it fails at once and is not "
                    + "retried, and the next run may begin beside that thread.",
            body = AbortedCalls.class,
            problems = {ProblemType.NOT_FOUND, ProblemType.NOT_UPGRADED, ProblemType.TOO_MANY_REQUESTS})
    Result<?> abort(@PathVariable String job, @RequestBody AbortRequest body, RestRequest request) {
        return operators.serveWithBody(OperatorRoute.ABORT_JOB, request, job, body);
    }
}
