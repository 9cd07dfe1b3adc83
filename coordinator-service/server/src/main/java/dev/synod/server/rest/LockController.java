package dev.synod.server.rest;

import dev.synod.api.Lock;
import dev.synod.api.LockPage;
import dev.synod.api.ProblemType;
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
import dev.synod.service.Deferred;
import dev.synod.service.LockService;
import dev.synod.service.Result;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints of locks. A lock exists as soon as a request names it. */
@Controller
@RequestMapping("/v1/locks")
class LockController {

    private final OperatorEndpoints operators;
    private final LockService locks;
    private final RequestContexts contexts;

    LockController(OperatorEndpoints operators, LockService locks, RequestContexts contexts) {
        this.operators = operators;
        this.locks = locks;
        this.contexts = contexts;
    }

    @GetMapping(produces = MediaTypes.JSON)
    @AcceptsListingParameters
    @RequiresRight(value = Operation.READ_LOCKS, to = RequiresRight.Scope.WHOLE_PREFIX)
    @ApiOperation(description = "Lists the locks that have holders or waiting clients, by name.", body = LockPage.class)
    Result<?> list(RestRequest request) {
        return operators.serve(OperatorRoute.LOCKS, request);
    }

    @GetMapping(path = "/{lock}", produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.CONSISTENCY)
    @RequiresRight(Operation.READ_LOCKS)
    @ApiOperation(description = "Shows a lock, its holders and its queue.", body = Lock.class)
    Deferred<Result<Lock>> show(@PathVariable String lock, RestRequest request) {
        return locks.lock(lock, contexts.of(request));
    }

    @GetMapping("/{lock}/check")
    @AcceptsParameters({ApiParameter.FENCING_TOKEN, ApiParameter.CONSISTENCY})
    @RequiresRight(Operation.READ_LOCKS)
    @ApiOperation(
            description = "Checks whether a fencing token belongs to a current holder.",
            status = 204,
            problems = ProblemType.STALE_FENCING_TOKEN)
    Deferred<Result<Result.Done>> check(@PathVariable String lock, RestRequest request) {
        return locks.check(lock, ApiParameter.FENCING_TOKEN.in(request), contexts.of(request));
    }

    @DeleteMapping("/{lock}")
    @AcceptsParameters({ApiParameter.FENCING_TOKEN, ApiParameter.REASON, ApiParameter.USER})
    @RequiresRight(Operation.BREAK_LOCKS)
    @ApiOperation(
            description = "Breaks a lock: its holders lose it, but keep their sessions. For operators."
                    + " With a fencing token: only if a holder has it.",
            status = 204,
            problems = {ProblemType.NOT_UPGRADED, ProblemType.STALE_FENCING_TOKEN})
    Result<?> breakLock(@PathVariable String lock, RestRequest request) {
        return operators.serve(OperatorRoute.BREAK_LOCK, request, lock);
    }
}
