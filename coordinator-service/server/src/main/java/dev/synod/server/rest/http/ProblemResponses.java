package dev.synod.server.rest.http;

import static org.springframework.http.HttpHeaders.WWW_AUTHENTICATE;

import dev.synod.api.Problem;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import tools.jackson.databind.json.JsonMapper;

/** Writes problems as HTTP responses. */
public final class ProblemResponses {

    public static final String CONTENT_TYPE = "application/problem+json";

    /** How to authenticate. Each 401 must say so (RFC 9110, section 15.5.2). */
    public static final String CHALLENGE = "Bearer realm=\"synod\"";

    /** A new president is usually elected within this time. */
    private static final String RETRY_AFTER_SECONDS = "1";

    private ProblemResponses() {}

    /** Whether a retry can help, so that the response needs {@code Retry-After}. */
    public static boolean saysWhenToRetry(int status) {
        return status == 503 || status == 429;
    }

    public static String retryAfter() {
        return RETRY_AFTER_SECONDS;
    }

    public static void write(Problem problem, JsonMapper mapper, HttpServletResponse response) throws IOException {
        byte[] json = mapper.writeValueAsBytes(problem);
        response.setStatus(problem.status());
        response.setContentType(CONTENT_TYPE);
        if (saysWhenToRetry(problem.status())) {
            response.setHeader("Retry-After", RETRY_AFTER_SECONDS);
        }
        if (problem.status() == HttpServletResponse.SC_UNAUTHORIZED && !response.containsHeader(WWW_AUTHENTICATE)) {
            response.setHeader(WWW_AUTHENTICATE, CHALLENGE);
        }
        response.setContentLength(json.length);
        response.getOutputStream().write(json);
    }
}
