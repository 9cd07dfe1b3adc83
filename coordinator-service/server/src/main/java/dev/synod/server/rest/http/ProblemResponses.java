package dev.synod.server.rest.http;

import dev.synod.api.Problem;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/** Writes problems as HTTP responses. A problem may quote its request, so its texts are cut. */
public final class ProblemResponses {

    public static final String CONTENT_TYPE = "application/problem+json";

    /** How to authenticate. Each 401 must say so (RFC 9110, section 15.5.2). */
    public static final String CHALLENGE = "Bearer realm=\"synod\"";

    /** A new president is usually elected within this time. */
    private static final String RETRY_AFTER_SECONDS = "1";

    /** In characters. The detail has room for the server's own longest sentences, and a field for any valid name. */
    private static final int LONGEST_DETAIL = 1_000;

    private static final int LONGEST_FIELD = 300;
    private static final int MOST_ERRORS = 20;

    private ProblemResponses() {}

    /** Whether a retry can help, so that the response needs {@code Retry-After}. */
    public static boolean saysWhenToRetry(int status) {
        return status == 503 || status == 429;
    }

    public static void write(Problem problem, JsonMapper mapper, RestResponse response) throws IOException {
        byte[] json = mapper.writeValueAsBytes(cut(problem));
        response.setStatus(problem.status());
        response.setHeader("Content-Type", CONTENT_TYPE);
        if (saysWhenToRetry(problem.status())) {
            response.setHeader("Retry-After", RETRY_AFTER_SECONDS);
        }
        if (problem.status() == 401 && response.header("WWW-Authenticate") == null) {
            response.setHeader("WWW-Authenticate", CHALLENGE);
        }
        response.setHeader("Content-Length", Integer.toString(json.length));
        response.body().write(json);
    }

    private static Problem cut(Problem problem) {
        var fields = new LinkedHashMap<>(problem.fields());
        fields.replaceAll((name, value) -> switch (value) {
            case String text -> cut(text, LONGEST_DETAIL);
            case List<?> errors when name.equals("errors") ->
                errors.stream().limit(MOST_ERRORS).map(ProblemResponses::cutError).toList();
            default -> value;
        });
        return new Problem(
                problem.type(), problem.title(), problem.status(), cut(problem.detail(), LONGEST_DETAIL), fields);
    }

    private static Object cutError(Object error) {
        return error instanceof Problem.FieldError(var field, var message)
                ? new Problem.FieldError(cut(field, LONGEST_FIELD), cut(message, LONGEST_DETAIL / 2))
                : error;
    }

    /** Leaves out the middle, since the remedy is at the end. */
    private static String cut(String text, int longest) {
        if (text.codePointCount(0, text.length()) <= longest) {
            return text;
        }
        return text.substring(0, text.offsetByCodePoints(0, longest / 2)) + "..."
                + text.substring(text.offsetByCodePoints(text.length(), -longest / 2));
    }
}
