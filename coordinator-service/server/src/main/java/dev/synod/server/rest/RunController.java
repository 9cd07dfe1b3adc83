package dev.synod.server.rest;

import dev.synod.api.ClaimRequest;
import dev.synod.api.JobPause;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.PauseRequest;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.api.RunPage;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.OperatorEndpoints;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.Result;
import dev.synod.service.RunService;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints of jobs and their runs. Each firing of a job runs once in the whole cluster. */
@Controller
@RequestMapping("/v1/jobs")
class RunController {

    private final OperatorEndpoints operators;
    private final RunService runs;
    private final RequestContexts contexts;

    RunController(OperatorEndpoints operators, RunService runs, RequestContexts contexts) {
        this.operators = operators;
        this.runs = runs;
        this.contexts = contexts;
    }

    @DeleteMapping("/{job}")
    @RequiresRight(Operation.DELETE_JOBS)
    @ApiOperation(
            description = "Deletes a job with its runs, requests and schedule, unless a run is claimed. Firings up to "
                    + "the newest that it had are not run again. Succeeds also if there is no such job.",
            status = 204,
            problems = ProblemType.ALREADY_CLAIMED)
    Result<?> delete(@PathVariable String job, RestRequest request) {
        return operators.serve(OperatorRoute.DELETE_JOB, request, job);
    }

    @PutMapping(path = "/{job}/pause", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.USER)
    @RequiresRight(Operation.PAUSE_JOBS)
    @ApiOperation(
            description = "Pauses a job in the whole cluster: until it is resumed, claims of its runs are refused with "
                    + "the reason. Runs that are claimed already go on. Another reason replaces the one before.",
            body = JobPause.class,
            problems = ProblemType.TOO_MANY_REQUESTS)
    Result<?> pause(@PathVariable String job, @RequestBody PauseRequest body, RestRequest request) {
        return operators.serveWithBody(OperatorRoute.PAUSE_JOB, request, job, body);
    }

    @DeleteMapping("/{job}/pause")
    @AcceptsParameters(ApiParameter.USER)
    @RequiresRight(Operation.PAUSE_JOBS)
    @ApiOperation(description = "Resumes a paused job. Succeeds also if it is not paused.", status = 204)
    Result<?> resume(@PathVariable String job, RestRequest request) {
        return operators.serve(OperatorRoute.RESUME_JOB, request, job);
    }

    @PutMapping(path = "/{job}/runs/{firing}", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.SYNOD_CONTEXT)
    @RequiresRight(value = Operation.RUN_JOBS, forceable = true)
    @ApiOperation(
            description =
                    "Claims the run of a job for one firing. The first session that asks gets it. A repeated request"
                    + " returns the same run.",
            body = Run.class,
            problems = {
                ProblemType.ALREADY_CLAIMED,
                ProblemType.JOB_PAUSED,
                ProblemType.IDEMPOTENCY_KEY_REUSED,
                ProblemType.NOT_UPGRADED,
                ProblemType.NO_SUCH_SESSION,
                ProblemType.SESSION_EXPIRED,
                ProblemType.TOO_MANY_REQUESTS
            })
    Result<Run> claim(
            @PathVariable String job,
            @PathVariable String firing,
            @RequestBody ClaimRequest body,
            RestRequest request) {
        return runs.claim(job, firing, body, contexts.knowing(request));
    }

    @PostMapping(path = "/{job}/runs/{firing}/outcome", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters({ApiParameter.REASON, ApiParameter.SYNOD_CONTEXT})
    @RequiresRight(value = Operation.RUN_JOBS, forceable = true)
    @ApiOperation(
            description = "Reports how a run ended; it runs again only if the outcome is `abandoned`, if it has "
                    + "`retries` left, or on request. A repeated request returns the first answer.",
            body = Run.class,
            problems = {
                ProblemType.NO_SUCH_RUN,
                ProblemType.ALREADY_CLAIMED,
                ProblemType.STALE_FENCING_TOKEN,
                ProblemType.NOT_UPGRADED
            })
    Result<Run> finish(
            @PathVariable String job,
            @PathVariable String firing,
            @RequestBody OutcomeRequest body,
            RestRequest request) {
        return runs.finish(job, firing, body, contexts.knowing(request));
    }

    @GetMapping(path = "/{job}/runs/{firing}", produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.CONSISTENCY)
    @RequiresRight(Operation.READ_JOBS)
    @ApiOperation(description = "Shows the run of a job for one firing.", body = Run.class, problems =
            ProblemType.NO_SUCH_RUN)
    Result<Run> show(@PathVariable String job, @PathVariable String firing, RestRequest request) {
        return runs.run(job, firing, contexts.of(request));
    }

    @GetMapping(path = "/{job}/runs", produces = MediaTypes.JSON)
    @AcceptsParameters({ApiParameter.LIMIT, ApiParameter.BEFORE, ApiParameter.CONSISTENCY})
    @RequiresRight(Operation.READ_JOBS)
    @ApiOperation(
            description = "Lists the stored runs of a job, newest firing first.", body = RunPage.class)
    Result<?> list(@PathVariable String job, RestRequest request) {
        return operators.serve(OperatorRoute.RUNS, request, job);
    }
}
