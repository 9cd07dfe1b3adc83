package dev.synod.client.rest;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.client.SynodException;
import dev.synod.client.internal.json.ApiRecords;
import dev.synod.client.internal.json.PlainJson;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/** Reads and writes the API's JSON. Absent values are left out; unknown fields of newer servers are ignored. */
final class Json {

    /** The prefix of each problem type of Synod. */
    private static final String SYNODS = "urn:synod:error:";

    String text(Object value) {
        return PlainJson.write(ApiRecords.request(value));
    }

    <T> T read(HttpAnswer answer, Class<T> type) {
        try {
            var plain = answer.isOfCommand() ? answer.parsed().get() : PlainJson.read(answer.body());
            return ApiRecords.read(plain, type);
        } catch (JacksonException | IllegalArgumentException quoting) {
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
            if (PlainJson.read(answer.body()) instanceof Map<?, ?> given) {
                given.forEach((name, value) -> fields.put((String) name, value));
            }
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
