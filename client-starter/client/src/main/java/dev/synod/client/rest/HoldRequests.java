package dev.synod.client.rest;

import dev.synod.api.DurationText;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.client.SynodException;
import dev.synod.client.rest.ApiRequest.Method;
import dev.synod.client.rest.Endpoints.Route;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Acquires and releases single locks, together with the commands of other threads. No command waits in such a request.
 * So a hold that may wait only joins the queue there, and then waits in a request of its own. That needs a second
 * decree, so the holds of a busy lock go alone.
 */
final class HoldRequests {

    private static final String PATH = "/v1/locks/{lock}/holds/{hold}";

    private final Endpoints endpoints;
    private final Json json;
    private final RestSettings settings;
    private final BusyLocks busy = new BusyLocks(Duration.ofSeconds(1));

    HoldRequests(Endpoints endpoints, Json json, RestSettings settings) {
        this.endpoints = endpoints;
        this.json = json;
        this.settings = settings;
    }

    Hold acquire(String lock, String hold, HoldRequest body) {
        var asking = new Asking(lock, hold, body);
        if (asking.wait.isZero() || body.session().isEmpty()) {
            return asking.send(asking.wait.isZero() ? Route.TOGETHER : Route.ALONE);
        }
        return busy.has(lock) ? asking.send(Route.ALONE) : asking.sendTogether();
    }

    void release(String lock, String hold) {
        var request = request(lock, hold, Optional.empty(), Duration.ZERO);
        endpoints.settle(request, left -> request, Route.TOGETHER);
    }

    /** Tries once, in another thread. The result says whether Synod has confirmed it. */
    CompletableFuture<Boolean> beginRelease(String lock, String hold) {
        return CompletableFuture.completedFuture(request(lock, hold, Optional.empty(), Duration.ZERO))
                .thenCompose(request -> endpoints.begin(request, busy.has(lock))); // so that it never throws
    }

    /** Without a body, it is a release. */
    private ApiRequest request(String lock, String hold, Optional<HoldRequest> body, Duration wait) {
        return new ApiRequest(
                body.isPresent() ? Method.PUT : Method.DELETE,
                PATH,
                List.of(lock, hold),
                body.map(json::text),
                Optional.empty(),
                wait,
                settings.answerTimeout(),
                settings.patience());
    }

    /** The requests of one call of {@link #acquire}. */
    private final class Asking {

        private final String lock;
        private final String hold;
        private final HoldRequest body;
        private final Duration wait;
        private final long begin = System.nanoTime();

        Asking(String lock, String hold, HoldRequest body) {
            this.lock = lock;
            this.hold = hold;
            this.body = body;
            wait = body.waitAtMost().map(DurationText::parse).orElse(Duration.ZERO);
        }

        private ApiRequest put(HoldRequest asked, Duration waits) {
            return request(lock, hold, Optional.of(asked), waits);
        }

        private ApiRequest waiting(Duration left) {
            return put(body.withWait(left), left);
        }

        private Duration left() {
            return Duration.ofMillis(Math.max(0, wait.minusNanos(System.nanoTime() - begin).toMillis()));
        }

        Hold send(Route route) {
            return json.read(endpoints.settle(put(body, wait), this::waiting, route), Hold.class);
        }

        Hold sendTogether() {
            var joining = put(body.joiningQueue(), Duration.ZERO);
            Route route = (sender, attempt, context) -> attempt.mayWait()
                    ? sender.send(attempt, joining, context)
                    : sender.send(attempt, context);
            var answer = endpoints.settle(put(body, wait), this::waiting, route);
            var first = json.read(answer, Hold.class);
            if (first.state() == Hold.State.held || !answer.isOfCommand()) {
                return first;
            }
            busy.foundTaken(lock);
            return waitInQueue();
        }

        /** With no time left, this takes the hold out of the queue. */
        private Hold waitInQueue() {
            try {
                return json.read(endpoints.settle(waiting(left()), this::waiting), Hold.class);
            } catch (SynodException.Unavailable away) { // it would tell the caller that it has nothing to release
                throw new SynodException.UnknownOutcome(String.valueOf(away.getMessage()), away);
            }
        }
    }
}
