package dev.synod.spring.internal.operator;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.operator.OperatorAnswer;
import dev.synod.api.operator.OperatorRequest;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.json.ApiRecords;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the requests of operators through the application's own client, and so with its rights. */
public record Operators(SynodClient client) {

    private static final Logger LOG = LoggerFactory.getLogger(Operators.class);

    /**
     * Logs each change. What an operator reads does not become a cause of the thread's later events.
     *
     * @throws SynodException as the client does
     */
    public OperatorAnswer send(OperatorRequest request) {
        var answer = CausalContextHolder.with(CausalContext.EMPTY, () -> client.operate(request));
        if (!request.route().isRead()) {
            LOG.info("{}: {} {}", printable(request.user().orElse("an operator")), request.route(),
                    printable(String.join(" ", request.variables())));
        }
        return answer;
    }

    /** The same for an answer that has a body of this type. */
    public <T> T send(OperatorRequest request, Class<T> type) {
        return ApiRecords.read(send(request).json().orElse(null), type);
    }

    /** A user's text in one line of a log. */
    static String printable(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " ");
    }

    /** The problem that the API would answer with. */
    public static Problem problem(SynodException failed) {
        if (failed instanceof SynodException.Refused refused) {
            return refused.problem();
        }
        return Problem.of(
                failed instanceof SynodException.UnknownOutcome ? ProblemType.UNKNOWN_OUTCOME : ProblemType.NOT_SERVING,
                String.valueOf(failed.getMessage()),
                Map.of());
    }

    /** A problem as the API writes it. */
    public static Map<String, Object> json(Problem problem) {
        var json = new LinkedHashMap<String, Object>();
        json.put("type", problem.type());
        json.put("title", problem.title());
        json.put("status", problem.status());
        json.put("detail", problem.detail());
        problem.fields().forEach((name, value) -> json.put(name, ApiRecords.answer(value)));
        return json;
    }
}
