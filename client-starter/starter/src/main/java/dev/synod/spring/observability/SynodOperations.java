package dev.synod.spring.observability;

import dev.synod.api.AbortRequest;
import dev.synod.api.PauseRequest;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.StartRunRequest;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.operator.ApplicationWork;
import dev.synod.api.operator.OperatorRequest;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.client.SynodException;
import dev.synod.spring.internal.operator.EndpointAccess;
import dev.synod.spring.internal.operator.Operators;
import dev.synod.spring.internal.operator.ProblemMonitor;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * The operations of {@code /actuator/synod}. Each is a POST with the type {@code application/json}, which no form can
 * send: Actuator demands that of each operation that has a parameter in its body.
 */
@EndpointWebExtension(endpoint = SynodEndpoint.class)
final class SynodOperations {

    private static final String PATHS = "Use jobs/JOB/run, jobs/JOB/run/FIRING, jobs/JOB/pause, jobs/JOB/resume,"
            + " jobs/JOB/abort or listeners/LISTENER/skip/SEQUENCE.";

    private final Operators operators;
    private final ProblemMonitor monitor;
    private final EndpointAccess access;

    SynodOperations(Operators operators, ProblemMonitor monitor, EndpointAccess access) {
        this.operators = operators;
        this.monitor = monitor;
        this.access = access;
    }

    /** The fields of the body. */
    private record Options(Optional<String> reason, Optional<Boolean> force) {}

    @WriteOperation
    @SuppressWarnings("deprecation") // Spring Boot 3.5 takes only Spring's own annotation for an optional parameter
    WebEndpointResponse<Object> operate(
            SecurityContext security,
            @Selector(match = Selector.Match.ALL_REMAINING) String[] path,
            @org.springframework.lang.Nullable String reason,
            @org.springframework.lang.Nullable Boolean force) {
        if (!access.allowsChanges()) {
            return answer(access.refusal());
        }
        try {
            var user = Optional.ofNullable(security.getPrincipal()).map(Principal::getName);
            var request = request(List.of(path), new Options(Optional.ofNullable(reason), Optional.ofNullable(force)));
            return new WebEndpointResponse<>(operators.send(request.by(user)).json().orElse(Map.of()));
        } catch (SynodException failed) {
            return answer(Operators.problem(failed));
        }
    }

    private static WebEndpointResponse<Object> answer(Problem problem) {
        return new WebEndpointResponse<>(Operators.json(problem), problem.status());
    }

    private OperatorRequest request(List<String> path, Options options) {
        if (path.size() < 3 || path.size() > 4) {
            throw notFound(PATHS);
        }
        var name = path.get(1);
        var last = path.stream().skip(3).findFirst();
        return switch (path.get(0) + "/" + path.get(2) + (last.isPresent() ? "/*" : "")) {
            case "jobs/run", "jobs/run/*" -> OperatorRequest.of(OperatorRoute.RUN_JOB, name)
                    .withBody(new StartRunRequest(last, options.force(), options.reason()));
            case "jobs/pause" -> OperatorRequest.of(OperatorRoute.PAUSE_JOB, known(name))
                    .withBody(new PauseRequest(options.reason()));
            case "jobs/resume" -> OperatorRequest.of(OperatorRoute.RESUME_JOB, known(name));
            case "jobs/abort" -> OperatorRequest.of(OperatorRoute.ABORT_JOB, name)
                    .withBody(new AbortRequest(options.force()));
            case "listeners/skip/*" -> skip(name, last.orElseThrow());
            default -> throw notFound(PATHS);
        };
    }

    /** The API pauses any name. A mistyped one would seem paused, while the real job goes on. */
    private String known(String job) {
        operators.send(OperatorRequest.of(OperatorRoute.JOB, job));
        return job;
    }

    /** The request names the event, so that its repetition spares the next one. */
    private OperatorRequest skip(String listener, String sequence) {
        return operators.send(monitor.request(OperatorRoute.WORK), ApplicationWork.class).listeners().stream()
                .filter(cursor -> cursor.consumer().equals(listener) && cursor.lag() > 0)
                .filter(cursor -> Long.toString(next(cursor)).equals(sequence))
                .findFirst()
                .map(cursor -> OperatorRequest.of(OperatorRoute.MOVE_CURSOR, cursor.topic(), listener)
                        .withBody(new CursorRequest(Optional.of(next(cursor)))))
                .orElseThrow(() -> notFound("No listener of this name is at this event. Nothing was skipped."));
    }

    private static long next(Cursor cursor) {
        return cursor.error().map(Cursor.Failure::sequence).orElse(cursor.sequence() + 1);
    }

    private static SynodException notFound(String detail) {
        return new SynodException.Refused(ProblemType.NOT_FOUND, Problem.of(ProblemType.NOT_FOUND, detail, Map.of()));
    }
}
