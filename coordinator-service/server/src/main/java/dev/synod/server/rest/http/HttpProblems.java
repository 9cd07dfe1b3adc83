package dev.synod.server.rest.http;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.service.InvalidRequestException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The problems of requests that reach no endpoint, and of internal errors. */
public final class HttpProblems {

    /** In bytes. */
    public static final int LARGEST_BODY = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(HttpProblems.class);

    private HttpProblems() {}

    /** Logs an internal error, and returns the problem for it. That reveals no internal details. */
    public static Problem internal(Throwable thrown) {
        LOG.error("a request failed because of an internal error", thrown);
        return byStatus(500);
    }

    /** The problem for a body that got no memory because of too many others. */
    public static Problem noMemory() {
        return of(
                ProblemType.OVERLOADED,
                "This instance is reading too many large bodies, so nothing was done. Try again, or send less at "
                        + "once.");
    }

    /** The problem for a status that the port or WebFlux has decided on. */
    public static Problem byStatus(int status) {
        return switch (status) {
            case 404 -> of(ProblemType.NOT_FOUND, "There is nothing at this path. Open /docs for a list of all paths.");
            case 405 -> of(ProblemType.METHOD_NOT_ALLOWED, "This method is not supported here.");
            case 406 -> of(ProblemType.NOT_ACCEPTABLE, "The answer is not available in a type of the header Accept.");
            case 408 -> invalid(status, "body", "did not arrive in time. Send the request again");
            case 413 -> tooLarge(LARGEST_BODY);
            case 414 -> invalid(status, "path", "is too long");
            case 431 -> invalid(status, "headers", "are too many, or too large together");
            case 501 -> invalid(status, "request", "must have no Transfer-Encoding other than chunked");
            case 505 -> invalid(status, "request", "must be HTTP/1.1");
            default -> status < 500
                    ? invalid(status, "request", "must be well-formed HTTP")
                    : of(ProblemType.INTERNAL, "An internal error occurred; the instance's log has the details. "
                            + "Repeat the same request to learn the outcome.");
        };
    }

    static Problem tooLarge(int limit) {
        return Problem.of(
                ProblemType.TOO_LARGE,
                "The body is larger than " + limit + " bytes. Send less at once.",
                Map.of("limit", limit));
    }

    private static Problem of(ProblemType type, String detail) {
        return Problem.of(type, detail, Map.of());
    }

    private static Problem invalid(int status, String field, String message) {
        var alike = InvalidRequestException.because(field, message).problem();
        return new Problem(alike.type(), alike.title(), status, alike.detail(), alike.fields());
    }
}
