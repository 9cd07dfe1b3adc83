package dev.synod.client.rest;

import dev.synod.api.DurationText;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.client.SynodException;
import dev.synod.client.rest.ApiRequest.Method;
import dev.synod.client.rest.CommandSender.Follower;
import dev.synod.client.rest.Endpoints.Route;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Acquires and releases single locks, together with the commands of other threads. No command waits in such a request.
 * So a hold that may wait only joins the queue there, and then waits in {@link HandOvers} or in a request of its own.
 */
final class HoldRequests {

    private static final String PATH = "/v1/locks/{lock}/holds/{hold}";

    /** How long a hold may wait for a release that takes it along. Only then can another process overtake it. */
    private static final Duration POSTPONED = Duration.ofMillis(10);

    /** A caller with such a wait does not notice that. */
    private static final Duration LONG_WAIT = Duration.ofSeconds(1);

    private final Endpoints endpoints;
    private final Json json;
    private final RestSettings settings;
    private final HandOvers handOvers = new HandOvers(Duration.ofMillis(100), Duration.ofSeconds(1));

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
        boolean isHeld = false;
        try {
            var answer = switch (handOvers.enter(lock, hold)) {
                case ALONE -> asking.send(Route.ALONE);
                case TOGETHER -> asking.sendTogether(Duration.ZERO);
                case WITH_RELEASE -> asking.sendTogether(asking.mayBePostponed() ? POSTPONED : Duration.ZERO);
            };
            isHeld = answer.state() == Hold.State.held;
            return answer;
        } finally {
            if (isHeld && asking.isExclusive()) {
                handOvers.granted(lock, hold);
            } else {
                giveUp(handOvers.leave(lock, hold));
            }
        }
    }

    void release(String lock, String hold) {
        var request = request(lock, hold, Optional.empty(), Duration.ZERO);
        var next = handOvers.leave(lock, hold);
        endpoints.settle(request, left -> request, (sender, attempt, context) -> {
            try {
                return sender.send(attempt, context, next.filter(follower -> !follower.answer().isDone()));
            } finally {
                giveUp(next);
            }
        });
    }

    /** Tries once, in another thread. The result says whether Synod has confirmed it. */
    CompletableFuture<Boolean> beginRelease(String lock, String hold) {
        var request = request(lock, hold, Optional.empty(), Duration.ZERO);
        var next = handOvers.leave(lock, hold);
        return CompletableFuture.completedFuture(request) // so that any failure ends the follower's wait
                .thenCompose(same -> endpoints.begin(same, next, handOvers.isAwaited(lock)))
                .whenComplete((isDone, failed) -> giveUp(next));
    }

    /** Lets its thread ask for itself, unless it has its answer. */
    private static void giveUp(Optional<Follower> next) {
        next.ifPresent(follower -> follower.answer().complete(Optional.empty()));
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

        boolean isExclusive() {
            return body.mode().orElse("exclusive").equals("exclusive");
        }

        boolean mayBePostponed() {
            return isExclusive() && wait.compareTo(LONG_WAIT) >= 0;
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

        Hold sendTogether(Duration postponed) {
            var joining = put(body.joiningQueue(), Duration.ZERO);
            Route route = (sender, attempt, context) -> attempt.mayWait()
                    ? sender.acquire(attempt, joining, context, postponed)
                    : sender.send(attempt, context);
            var answer = endpoints.settle(put(body, wait), this::waiting, route);
            var first = json.read(answer, Hold.class);
            if (first.state() == Hold.State.held || !answer.isOfCommand()) {
                return first;
            }
            var queued = new HandOvers.Queued(
                    lock, hold, answer.position().orElseThrow(), first.queuePosition().orElse(0), joining);
            return handOvers.await(queued, isExclusive() ? left() : Duration.ZERO)
                    .filter(HttpAnswer::isSuccess)
                    .map(passed -> json.read(endpoints.noted(passed), Hold.class))
                    .filter(passed -> passed.state() == Hold.State.held)
                    .orElseGet(this::waitInQueue);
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
