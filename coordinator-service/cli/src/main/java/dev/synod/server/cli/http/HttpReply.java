package dev.synod.server.cli.http;

import static tools.jackson.core.TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES;

import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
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
            .build();

    private static final String TOKEN_HINT = " Set a valid token in SYNOD_TOKEN, or name its file with --token-file.";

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
