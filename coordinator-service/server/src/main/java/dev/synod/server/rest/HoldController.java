package dev.synod.server.rest;

import dev.synod.api.EmptyRequest;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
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
import dev.synod.service.LockService;
import dev.synod.service.RequestValidation;
import dev.synod.service.RequestValidation.DurationLimits;
import dev.synod.service.Result;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints of holds: a session's share in a lock, or its place in the lock's queue. */
@Controller
@RequestMapping("/v1/locks/{lock}/holds/{hold}")
class HoldController {

    /** How often a waiting request checks that this instance is not closing, and that its client still listens. */
    static final Duration LOOK_UP = Duration.ofMillis(250);

    private final LockService locks;
    private final RequestContexts contexts;
    private final LockWaitMetrics waits;

    HoldController(LockService locks, RequestContexts contexts, LockWaitMetrics waits) {
        this.locks = locks;
        this.contexts = contexts;
        this.waits = waits;
    }

    @PutMapping(consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.SYNOD_CONTEXT)
    @RequiresRight(value = Operation.ACQUIRE_LOCKS, forceable = true)
    @ApiOperation(
            description = "Acquires a lock, or a place in its queue. A repeated request returns the same hold.",
            body = Hold.class,
            isCommand = true,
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
    Deferred<Result<Hold>> put(
            @PathVariable String lock,
            @PathVariable String hold,
            @RequestBody HoldRequest body,
            RestRequest request) {
        if (request.isCommand()) {
            refuseWait(body);
        }
        return waits.measure(
                contexts.knowing(request, LOOK_UP),
                context -> locks.acquire(lock, hold, body, context),
                taken -> taken.state() == Hold.State.held);
    }

    private static void refuseWait(HoldRequest body) {
        var fields = new RequestValidation();
        if (!fields.duration("wait", body.waitAtMost(), DurationLimits.WAIT).isZero()) {
            fields.reject("wait", "would delay the other commands. Send \"queue\":true instead, and if the hold is"
                    + " waiting, repeat it with its wait in a request of its own");
        }
        fields.check();
    }

    @GetMapping(produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.CONSISTENCY)
    @RequiresRight(Operation.READ_LOCKS)
    @ApiOperation(description = "Shows a hold.", body = Hold.class, problems = ProblemType.NO_SUCH_HOLD)
    Result<Hold> show(@PathVariable String lock, @PathVariable String hold, RestRequest request) {
        return locks.hold(lock, hold, contexts.of(request));
    }

    @DeleteMapping
    @AcceptsParameters({
        ApiParameter.FENCING_TOKEN,
        ApiParameter.KEEP_FOR,
        ApiParameter.REASON,
        ApiParameter.SYNOD_CONTEXT
    })
    @RequiresRight(value = Operation.ACQUIRE_LOCKS, forceable = true)
    @ApiOperation(
            description = "Releases a hold, or leaves the queue. Succeeds also if there is no such hold, so that you "
                    + "can send it again. It does not release a hold of several locks: that is in /v1/holds.",
            status = 204,
            isCommand = true,
            problems = {ProblemType.STALE_FENCING_TOKEN, ProblemType.HOLD_CONFLICT, ProblemType.NOT_UPGRADED})
    Deferred<Result<Result.Done>> release(
            @PathVariable String lock, @PathVariable String hold, RestRequest request) {
        var token = ApiParameter.FENCING_TOKEN.in(request);
        var context = contexts.knowing(request);
        return ApiParameter.KEEP_FOR.in(request)
                .map(keepFor -> locks.shorten(lock, hold, new LockService.Shortening(token, keepFor), context))
                .orElseGet(() -> locks.release(lock, hold, token, context));
    }

    @PostMapping(path = "/renew", produces = MediaTypes.JSON)
    @RequiresRight(value = Operation.ACQUIRE_LOCKS, forceable = true)
    @ApiOperation(
            description = "Renews a hold that has its own time to live.",
            body = Hold.class,
            problems = {ProblemType.NO_SUCH_HOLD, ProblemType.HOLD_CONFLICT, ProblemType.SESSION_EXPIRED})
    Result<Hold> renew(
            @PathVariable String lock,
            @PathVariable String hold,
            @RequestBody(required = false) @Nullable EmptyRequest body,
            RestRequest request) {
        return locks.renew(lock, hold, contexts.of(request));
    }
}
