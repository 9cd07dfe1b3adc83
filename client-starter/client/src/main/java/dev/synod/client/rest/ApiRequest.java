package dev.synod.client.rest;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.client.SynodException;
import dev.synod.client.internal.http.PathNames;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP request to Synod's API.
 *
 * @param path with a placeholder in braces for each variable
 * @param body JSON
 * @param waitAtMost how long the server may wait for a change before it answers
 * @param timeout how long an answer may take beyond {@code waitAtMost}
 * @param patience how long to retry, beyond {@code waitAtMost}
 */
record ApiRequest(
        Method method,
        String path,
        List<Object> variables,
        Optional<String> body,
        Optional<String> idempotencyKey,
        Duration waitAtMost,
        Duration timeout,
        Duration patience) {

    enum Method {
        GET,
        PUT,
        POST,
        DELETE
    }

    static final String KEEP_ALIVE = "/v1/sessions/{session}/keep-alive";
    static final String JOB_NEWS = "/v1/sessions/{session}/job-news?wait={wait}";

    ApiRequest {
        // A value in the query may be any text.
        long inPath = path.chars().takeWhile(next -> next != '?').filter(next -> next == '{').count();
        for (var variable : variables.subList(0, (int) Math.min(inPath, variables.size()))) {
            if (variable instanceof String name && PathNames.canChangePath(name)) {
                var type = ProblemType.INVALID_REQUEST;
                // The name may be a user's input of any length, so the text does not repeat it.
                var detail = "each name in " + path + " " + PathNames.RULE;
                throw new SynodException.Refused(type, Problem.of(type, detail, Map.of()));
            }
        }
    }

    ApiRequest withPatienceAtMost(Duration limit) {
        return patience.compareTo(limit) <= 0
                ? this
                : new ApiRequest(method, path, variables, body, idempotencyKey, waitAtMost, timeout, limit);
    }

    /** Whether the request changes nothing, so that it is safe to lose its answer. */
    boolean isRead() {
        return method == Method.GET || path.equals(JOB_NEWS);
    }

    /** Whether the server may wait for a change before it answers. */
    boolean mayWait() {
        return !waitAtMost.isZero();
    }

    /** How long one try waits for its answer, with the server's wait. */
    Duration answerTimeout() {
        return timeout.plus(waitAtMost);
    }

    boolean isKeepAlive() {
        return path.equals(KEEP_ALIVE);
    }

    /** Whether the request has a {@link RequestWindow}. Nothing may delay a release or a keep-alive. */
    boolean mayBeDelayed() {
        return !isRead() && method != Method.DELETE && !isKeepAlive();
    }

    /** The path with its variables, encoded. */
    String target() {
        var target = new StringBuilder(path.length() + 40);
        int at = 0;
        for (var variable : variables) {
            int open = path.indexOf('{', at);
            target.append(path, at, open).append(encoded(variable.toString()));
            at = path.indexOf('}', open) + 1;
        }
        return target.append(path, at, path.length()).toString();
    }

    /** The encoder is for forms, in which a plus is a space. In a path it is not. */
    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
