package dev.synod.server.rest.http;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.service.InvalidRequestException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.http.converter.HttpMessageNotWritableException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.HttpMediaTypeNotAcceptableException;
import org.springframework.web.HttpMediaTypeNotSupportedException;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.context.request.WebRequest;

/** Turns all exceptions of requests into problem responses: malformed requests, unknown paths, and internal errors. */
@ControllerAdvice
public final class ProblemExceptionHandler {

    private static final Logger LOG = LoggerFactory.getLogger(ProblemExceptionHandler.class);

    private static final String NO_SUCH_PATH = "There is nothing at this path. Open /docs for a list of all paths.";

    /** Tomcat refuses them, since a decoded slash would change to which endpoint a path belongs, and who may use it. */
    private static final Pattern ENCODED_SLASH = Pattern.compile("%(2F|5C)", Pattern.CASE_INSENSITIVE);

    @ExceptionHandler
    @Nullable ResponseEntity<Object> handle(Exception thrown, WebRequest request) {
        return switch (thrown) {
            case InvalidRequestException refused -> handle(refused.problem(), HttpHeaders.EMPTY);
            case HttpMessageNotReadableException unreadable ->
                handle(BodyErrors.problem(unreadable), HttpHeaders.EMPTY);
            case InvalidParameterException malformed ->
                handle(invalid("query", "must be names and values in UTF-8, percent-encoded"), HttpHeaders.EMPTY);
            case ErrorResponse refused -> handle(problem(refused, request), refused.getHeaders());
            case HttpMessageNotWritableException unwritable when asksForCharset(request) -> handle(
                    Problem.of(ProblemType.NOT_ACCEPTABLE, "The answer is only available in UTF-8.", Map.of()),
                    HttpHeaders.EMPTY);
            case IOException clientGone -> null; // there is no client to answer
            default -> handle(internal(thrown), HttpHeaders.EMPTY);
        };
    }

    /** Logs an internal error, and returns the problem for it. */
    public static Problem internal(Throwable thrown) {
        LOG.error("a request failed because of an internal error", thrown);
        return internal();
    }

    /** The problem for an internal error. It reveals no internal details. */
    static Problem internal() {
        return Problem.of(
                ProblemType.INTERNAL,
                "An internal error occurred; the instance's log has the details. Repeat the same request to learn "
                        + "the outcome.",
                Map.of());
    }

    /** The problem for a request that Spring MVC refused before it called an endpoint. */
    private static Problem problem(ErrorResponse refused, WebRequest request) {
        return switch (refused) {
            case HttpRequestMethodNotSupportedException method -> Problem.of(
                    ProblemType.METHOD_NOT_ALLOWED,
                    method.getMethod() + " is not supported here. Use one of " + method.getSupportedHttpMethods() + ".",
                    Map.of());
            case HttpMediaTypeNotAcceptableException accept -> isMalformed(request.getHeaderValues(HttpHeaders.ACCEPT))
                    ? invalid("Accept", "must be a list of media types")
                    : Problem.of(
                            ProblemType.NOT_ACCEPTABLE,
                            "The answer is available as " + accept.getSupportedMediaTypes() + ".",
                            Map.of());
            case HttpMediaTypeNotSupportedException type -> unsupported(type, request);
            default -> byStatus(refused.getStatusCode().value());
        };
    }

    /** Spring takes the charset from {@code Accept}, and only then finds that it cannot write health in it. */
    private static boolean asksForCharset(WebRequest request) {
        String[] accept = request.getHeaderValues(HttpHeaders.ACCEPT);
        return accept != null
                && !isMalformed(accept)
                && MediaType.parseMediaTypes(List.of(accept)).stream()
                        .map(MediaType::getCharset)
                        .anyMatch(charset -> charset != null && !charset.equals(StandardCharsets.UTF_8));
    }

    private static boolean isMalformed(String @Nullable [] accept) {
        try {
            MediaType.parseMediaTypes(accept == null ? List.of() : List.of(accept));
            return false;
        } catch (InvalidMediaTypeException malformed) {
            return true;
        }
    }

    private static Problem unsupported(HttpMediaTypeNotSupportedException type, WebRequest request) {
        boolean malformed = type.getContentType() == null && request.getHeader(HttpHeaders.CONTENT_TYPE) != null;
        return malformed
                ? invalid("Content-Type", "must be a media type, such as application/json")
                : Problem.of(
                        ProblemType.UNSUPPORTED_MEDIA_TYPE,
                        "The body must have one of the types " + type.getSupportedMediaTypes() + ".",
                        Map.of());
    }

    /** The problem for a status that Tomcat or Spring has set. */
    static Problem byStatus(int status) {
        return switch (status) {
            case 404 -> Problem.of(ProblemType.NOT_FOUND, NO_SUCH_PATH, Map.of());
            case 405 -> Problem.of(ProblemType.METHOD_NOT_ALLOWED, "This method is not supported here.", Map.of());
            case 408 -> withStatus(status, invalid("body", "did not arrive in time. Send the request again"));
            case 413 -> BodyLimit.problem();
            case 414 -> withStatus(status, invalid("path", "is too long"));
            case 431 -> withStatus(status, invalid("headers", "are too many, or too large together"));
            case 501 -> withStatus(status, invalid("request", "must have no Transfer-Encoding other than chunked"));
            case 505 -> withStatus(status, invalid("request", "must be HTTP/1.1"));
            default -> withStatus(
                    status, status < 500 ? invalid("request", "must be well-formed HTTP") : internal());
        };
    }

    /** The same, with what the request's path tells about the reason. */
    static Problem byStatus(int status, String encodedPath) {
        return status == 400 && ENCODED_SLASH.matcher(encodedPath).find()
                ? invalid("path", "must not have an encoded slash (%2F or %5C): a name has only the "
                        + "characters A-Z a-z 0-9 . _ : - and begins with a letter or digit")
                : byStatus(status);
    }

    private static Problem withStatus(int status, Problem alike) {
        return new Problem(alike.type(), alike.title(), status, alike.detail(), alike.fields());
    }

    private static Problem invalid(String field, String message) {
        return InvalidRequestException.problem(List.of(new Problem.FieldError(field, message)));
    }

    private static ResponseEntity<Object> handle(Problem problem, HttpHeaders known) {
        HttpHeaders headers = new HttpHeaders(known);
        headers.setContentType(MediaType.parseMediaType(ProblemResponses.CONTENT_TYPE));
        if (ProblemResponses.saysWhenToRetry(problem.status())) {
            headers.set(HttpHeaders.RETRY_AFTER, ProblemResponses.retryAfter());
        }
        return new ResponseEntity<>(problem, headers, problem.status());
    }
}
