package dev.synod.server.rest.event;

import dev.synod.api.event.PublishRequest;
import dev.synod.server.security.NamesSessions;
import dev.synod.service.PublishedEvents.Form;
import dev.synod.service.RequestValidation;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;

/**
 * A request with CloudEvents 1.0: one event, or a batch.
 *
 * <p>Synod keeps the attributes type, subject, data and causationid (event ids, separated by commas). It sets its own
 * time and stamp. It ignores other attributes.
 */
@JsonDeserialize(using = CloudEvents.Deserializer.class)
record CloudEvents(Form form, List<CloudEvents.@Nullable Attributes> events) implements NamesSessions {

    /** None: the session is in a header. */
    @Override
    public List<String> sessions() {
        return List.of();
    }

    private static final List<String> IDENTITY = List.of("source", "id");
    private static final Pattern ATTRIBUTE = Pattern.compile("[a-z0-9]+");
    private static final Pattern JSON = Pattern.compile("(?i)[a-z]+/([^;]+\\+)?json(\\s*;.*)?");

    /** Converts the events into the API's requests, and collects errors; an event that is not an object is left out. */
    List<@Nullable PublishRequest> read(String session, RequestValidation validation) {
        List<@Nullable PublishRequest> asked = new ArrayList<>(events.size());
        for (int i = 0; i < events.size(); i++) {
            Attributes event = events.get(i);
            if (event == null) {
                validation.reject("[" + i + "]", "must be an object");
            } else {
                asked.add(request(event, i, session, validation));
            }
        }
        return asked;
    }

    private PublishRequest request(
            Map<String, @Nullable Object> event, int at, String session, RequestValidation validation) {
        event.keySet().stream()
                .filter(name -> !ATTRIBUTE.matcher(name).matches())
                .forEach(name -> validation.reject(field(at, name), "must be an attribute name of a-z and 0-9"));
        if (!"1.0".equals(event.get("specversion"))) {
            validation.reject(field(at, "specversion"), "must be \"1.0\"");
        }
        for (String required : List.of("id", "source", "type")) {
            if (text(event, at, required, validation).orElse("").isEmpty()) {
                validation.reject(field(at, required), "is required");
            }
        }
        if (!JSON.matcher(text(event, at, "datacontenttype", validation).orElse("application/json")).matches()) {
            validation.reject(field(at, "datacontenttype"), "must be a JSON type, such as application/json");
        }
        List<@Nullable String> causes = new ArrayList<>();
        text(event, at, "causationid", validation).ifPresent(ids -> {
            for (String id : ids.split(",", -1)) {
                causes.add(id);
            }
        });
        return new PublishRequest(
                Optional.of(session),
                text(event, at, "type", validation),
                text(event, at, "subject", validation),
                event.get("data"),
                Optional.of(causes));
    }

    private Optional<String> text(
            Map<String, @Nullable Object> event, int at, String name, RequestValidation validation) {
        Object value = event.get(name);
        if (value != null && !(value instanceof String)) {
            validation.reject(field(at, name), "must be a string");
        } else if (value instanceof String text && IDENTITY.contains(name)) {
            validation.text(field(at, name), text, Integer.MAX_VALUE); // the key is made of its UTF-8
        }
        return value instanceof String text ? Optional.of(text) : Optional.empty();
    }

    private String field(int at, String name) {
        return form.field(at, name);
    }

    /**
     * The idempotency keys of the events. Source and id identify an event, also if a retry sends it in another batch.
     */
    List<String> keys() {
        return events.stream().filter(Objects::nonNull).map(CloudEvents::key).toList();
    }

    private static String key(Map<String, @Nullable Object> event) {
        MessageDigest digest = sha256();
        for (String name : IDENTITY) {
            byte[] text = String.valueOf(event.get(name)).getBytes(StandardCharsets.UTF_8);
            digest.update((text.length + ":").getBytes(StandardCharsets.UTF_8));
            digest.update(text);
        }
        return "cloudevents-" + HexFormat.of().formatHex(digest.digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }

    /** The attributes of one event: strings, and the data. */
    @JsonDeserialize(contentUsing = RawJsonDeserializer.class)
    static final class Attributes extends LinkedHashMap<String, @Nullable Object> {}

    static final class Deserializer extends ValueDeserializer<CloudEvents> {

        @Override
        public CloudEvents deserialize(JsonParser parser, DeserializationContext context) {
            return parser.hasToken(JsonToken.START_ARRAY)
                    ? new CloudEvents(Form.ARRAY, EventArrays.read(parser, context, Attributes.class))
                    : new CloudEvents(Form.ONE, Arrays.asList(context.readValue(parser, Attributes.class)));
        }
    }
}
