package dev.synod.server.rest;

import dev.synod.api.EmptyRequest;
import dev.synod.api.Hold;
import dev.synod.api.MultiHold;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.ProblemType;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.LockWaitMetrics;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.Deferred;
import dev.synod.service.InvalidRequestException;
import dev.synod.service.LockService;
import dev.synod.service.Result;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints of holds of several locks, which one decree grants together. */
@Controller
@RequestMapping("/v1/holds/{hold}")
class MultiHoldController {

    private final LockService locks;
    private final RequestContexts contexts;
    private final LockWaitMetrics waits;

    MultiHoldController(LockService locks, RequestContexts contexts, LockWaitMetrics waits) {
        this.locks = locks;
        this.contexts = contexts;
        this.waits = waits;
    }

    @PutMapping(consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.SYNOD_CONTEXT)
    @RequiresRight(value = Operation.ACQUIRE_LOCKS, to = RequiresRight.Scope.NAMES_IN_BODY, forceable = true)
    @ApiOperation(
            description =
                    "Acquires several locks at once, all or none, or a place in all their queues. A repeated request"
                    + " returns the same hold.",
            body = MultiHold.class,
            problems = {
                ProblemType.LOCK_UNAVAILABLE,
                ProblemType.HOLD_CONFLICT,
                ProblemType.IDEMPOTENCY_KEY_REUSED,
                ProblemType.NOT_UPGRADED,
                ProblemType.NO_SUCH_SESSION,
                ProblemType.SESSION_EXPIRED,
                ProblemType.HOLD_RELEASED,
                ProblemType.TOO_MANY_REQUESTS
            })
    Deferred<Result<MultiHold>> put(
            @PathVariable String hold, @RequestBody MultiHoldRequest body, RestRequest request) {
        return waits.measure(
                contexts.knowing(request, HoldController.LOOK_UP),
                context -> locks.acquireAll(hold, body, context),
                taken -> taken.state() == Hold.State.held);
    }

    @GetMapping(produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.CONSISTENCY)
    @RequiresRight(value = Operation.READ_LOCKS, to = RequiresRight.Scope.NAMES_IN_STATE)
    @ApiOperation(
            description = "Shows a hold of several locks.", body = MultiHold.class, problems = ProblemType.NO_SUCH_HOLD)
    Result<MultiHold> show(@PathVariable String hold, RestRequest request) {
        return locks.multiHold(hold, contexts.of(request)).map(found -> {
            var names = found.locks().stream().map(MultiHold.Share::lock).toList();
            request.requireEach(Operation.READ_LOCKS, names);
            return found;
        });
    }

    @DeleteMapping
    @AcceptsParameters({ApiParameter.FENCING_TOKEN, ApiParameter.REASON, ApiParameter.SYNOD_CONTEXT})
    @RequiresRight(value = Operation.ACQUIRE_LOCKS, to = RequiresRight.Scope.NAMES_IN_STATE, forceable = true)
    @ApiOperation(
            description = "Releases all locks of a hold at once, or leaves all their queues. Succeeds also if the "
                    + "hold is"
                    + " gone.",
            status = 204,
            problems = ProblemType.STALE_FENCING_TOKEN)
    Deferred<Result<Result.Done>> release(@PathVariable String hold, RestRequest request) {
        if (request.caller().mayAll(Operation.ACQUIRE_LOCKS, "")) {
            return releaseAll(hold, request);
        }
        return Deferred.blocking(() -> {
            requireRight(hold, request);
            return releaseAll(hold, request).await();
        });
    }

    private Deferred<Result<Result.Done>> releaseAll(String hold, RestRequest request) {
        return locks.releaseAll(hold, ApiParameter.FENCING_TOKEN.in(request), contexts.knowing(request));
    }

    @PostMapping(path = "/renew", produces = MediaTypes.JSON)
    @RequiresRight(value = Operation.ACQUIRE_LOCKS, to = RequiresRight.Scope.NAMES_IN_STATE, forceable = true)
    @ApiOperation(
            description = "Renews a hold of several locks that has its own time to live.",
            body = MultiHold.class,
            problems = {ProblemType.NO_SUCH_HOLD, ProblemType.HOLD_CONFLICT, ProblemType.SESSION_EXPIRED})
    Result<MultiHold> renew(
            @PathVariable String hold,
            @RequestBody(required = false) @Nullable EmptyRequest body,
            RestRequest request) {
        requireRight(hold, request);
        return locks.renewAll(hold, contexts.of(request));
    }

    /**
     * Refuses a caller that lacks the right to one of the hold's locks. A caller with the right to all locks needs no
     * request to the node; without a callers file, every caller has it. For others, this waits for the node.
     */
    private void requireRight(String hold, RestRequest request) {
        if (request.caller().mayAll(Operation.ACQUIRE_LOCKS, "")) {
            return;
        }
        switch (locks.locksOf(hold, contexts.of(request))) {
            case Result.Ok<List<String>> held ->
                request.requireEach(Operation.ACQUIRE_LOCKS, held.body());
            case Result.Failed<List<String>> failed -> throw new InvalidRequestException(failed.problem());
        }
    }
}
