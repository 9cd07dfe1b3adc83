package dev.synod.server.cli.http;

import static tools.jackson.core.TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.cfg.MutableConfigOverride;
import tools.jackson.databind.json.JsonMapper;

/**
 * An instance's reply.
 *
 * @param body the unchanged text; empty if there was none
 */
public record HttpReply(int status, String body) {

    /** No table of names: publishers choose them, and names that collide there would make reads fail. */
    private static final JsonMapper JSON = JsonMapper.builder(
                    JsonFactory.builder().disable(CANONICALIZE_PROPERTY_NAMES).build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            // An instance of another release may have more fields and values, or fewer.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
            .withConfigOverride(String.class, HttpReply::emptyIfAbsent)
            .withConfigOverride(List.class, HttpReply::emptyIfAbsent)
            .withConfigOverride(Map.class, HttpReply::emptyIfAbsent)
            .build();

    private static final String TOKEN_HINT = " Set a valid token in SYNOD_TOKEN, or name its file with --token-file.";

    /** The reply that has this problem. */
    public static HttpReply of(Problem problem) {
        return new HttpReply(problem.status(), text(problem));
    }

    /** What an instance would reply to a request that cannot be sent. */
    public static HttpReply invalid(String detail) {
        return of(Problem.of(ProblemType.INVALID_REQUEST, detail, Map.of()));
    }

    private static void emptyIfAbsent(MutableConfigOverride type) {
        type.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY));
    }

    public boolean ok() {
        return status >= 200 && status < 300;
    }

    /**
     * Returns this reply.
     *
     * @throws RefusedException unless it is a success
     */
    public HttpReply orRefuse() {
        if (!ok()) {
            throw refusal();
        }
        return this;
    }

    /** The exception for a reply that is not a success. */
    public RefusedException refusal() {
        return new RefusedException(status, summary());
    }

    /** An instance refused a request. The message is the reply's {@link #summary}. */
    public static final class RefusedException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final int status;

        private RefusedException(int status, String summary) {
            super(summary);
            this.status = status;
        }

        /** The status of the reply. */
        public int status() {
            return status;
        }
    }

    /**
     * The body of a success, as a record of the API.
     *
     * @throws RefusedException unless it is a success
     * @throws IOException if the body is no such record; the message does not quote it
     */
    public <T> T as(Class<T> type) throws IOException {
        orRefuse();
        return ifReadable(type)
                .orElseThrow(() -> new IOException("the instance's answer is not a valid " + type.getSimpleName()));
    }

    /** The same, but empty in both cases. */
    public <T> Optional<T> ifReadable(Class<T> type) {
        return ok() ? bodyAs(type) : Optional.empty();
    }

    /** The body as a record, whatever the status; empty if it is no such record. */
    public <T> Optional<T> bodyAs(Class<T> type) {
        try {
            return Optional.ofNullable(JSON.readValue(body, type));
        } catch (JacksonException unreadable) {
            return Optional.empty();
        }
    }

    /** Writes a value as JSON, for example the data of an event. */
    public static String text(@Nullable Object value) {
        return JSON.writeValueAsString(value);
    }

    /** The body as JSON. If it is not JSON, a missing node, which every path can be read from. */
    public JsonNode json() {
        try {
            return JSON.readTree(body);
        } catch (JacksonException notJson) {
            return JSON.missingNode();
        }
    }

    /**
     * The last part of the problem's type, for example {@code lock-unavailable}; empty if this is not a problem of
     * Synod.
     */
    public Optional<String> problem() {
        var type = json().path("type").asString("");
        return type.startsWith("urn:synod:error:")
                ? Optional.of(type.substring("urn:synod:error:".length()))
                : Optional.empty();
    }

    /** Whether the instance says that it has done nothing, and cannot serve now. Another instance may. */
    boolean isUnserved() {
        return status >= 500
                && ProblemType.of(json().path("type").asString(""))
                        .filter(type -> type.happened() == ProblemType.Happened.NO)
                        .isPresent();
    }

    /**
     * One line for people: the status, and the problem's detail. A reply that is not from Synod is not repeated: it may
     * contain the token that was sent.
     */
    public String summary() {
        var detail = problem().isPresent() ? json().path("detail").asString("") : "";
        var hint = problem().equals(Optional.of("unauthenticated")) ? TOKEN_HINT : "";
        return status + problem().map(name -> " " + name).orElse("") + (detail.isEmpty() ? "" : ": " + detail) + hint;
    }
}
