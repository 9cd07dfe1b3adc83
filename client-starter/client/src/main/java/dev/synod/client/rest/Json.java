package dev.synod.client.rest;

import static tools.jackson.core.TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.client.SynodException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes the API's JSON. Absent values are left out; unknown fields of newer servers are ignored. */
final class Json {

    private static final TypeReference<LinkedHashMap<String, Object>> OBJECT = new TypeReference<>() {};

    /** The prefix of each problem type of Synod. */
    private static final String SYNODS = "urn:synod:error:";

    /** No table of names: publishers choose them, and names that collide there would make reads fail. */
    private final JsonMapper mapper = JsonMapper.builder(
                    JsonFactory.builder().disable(CANONICALIZE_PROPERTY_NAMES).build())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .changeDefaultPropertyInclusion(absent -> absent.withValueInclusion(JsonInclude.Include.NON_ABSENT))
            .build();

    String text(Object value) {
        return mapper.writeValueAsString(value);
    }

    <T> T read(HttpAnswer answer, Class<T> type) {
        try {
            return Optional.ofNullable(mapper.readValue(answer.body(), type)).orElseThrow(() -> invalid(type));
        } catch (JacksonException quoting) {
            throw invalid(type);
        }
    }

    /** Has no cause: its message would quote the answer, which may come from another server and contain the token. */
    private static SynodException invalid(Class<?> type) {
        return new SynodException.UnknownOutcome("Synod's answer is not a valid " + type.getSimpleName());
    }

    /**
     * Reads the problem from an answer, as {@link ProblemType#INTERNAL} if this client does not know its type. Returns
     * empty if the answer is not from Synod.
     */
    Optional<SynodException.Refused> refusal(HttpAnswer answer) {
        var fields = new LinkedHashMap<String, Object>();
        try {
            Optional.ofNullable(mapper.readValue(answer.body(), OBJECT)).ifPresent(fields::putAll);
        } catch (JacksonException notFromSynod) {
            return Optional.empty();
        }
        var urn = text(fields, "type");
        if (!urn.startsWith(SYNODS)) {
            return Optional.empty();
        }
        var type = ProblemType.of(urn).orElse(ProblemType.INTERNAL);
        var title = text(fields, "title");
        var detail = text(fields, "detail");
        fields.remove("status");
        return Optional.of(new SynodException.Refused(
                type, new Problem(urn, title.isEmpty() ? type.title() : title, answer.status(), detail, fields)));
    }

    private static String text(Map<String, Object> fields, String name) {
        var value = fields.remove(name);
        return value == null ? "" : value.toString();
    }
}
