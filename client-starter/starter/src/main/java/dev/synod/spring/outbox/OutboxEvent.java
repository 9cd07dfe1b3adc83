package dev.synod.spring.outbox;

import static tools.jackson.core.TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES;

import dev.synod.api.event.BatchRequest;
import dev.synod.client.Events.Publication;
import dev.synod.spring.json.ApplicationJson;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.util.RawValue;

/**
 * An event that Synod will take. One that it refused after the commit would hold up its topic, so the limits of the API
 * are checked here.
 *
 * @param data JSON
 */
record OutboxEvent(String type, Optional<String> key, String data) {

    private static final Pattern TOPIC = Pattern.compile("(?!synod\\.)[A-Za-z0-9][A-Za-z0-9._:-]{0,199}");
    private static final int LONGEST_TYPE = 200;
    private static final int LONGEST_KEY = 500;
    private static final int LARGEST_DATA = 256 * 1024;
    private static final int DEEPEST = 400;

    private static final JsonFactory PLAIN = JsonFactory.builder().disable(CANONICALIZE_PROPERTY_NAMES).build();
    private static final JsonFactory STRICT = PLAIN.rebuild()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build())
            .build();

    /** Whether applications can publish to a topic of this name. Such a name is safe in SQL. */
    static boolean isTopic(String name) {
        return TOPIC.matcher(name).matches();
    }

    /** @throws IllegalArgumentException if Synod would refuse the event */
    static OutboxEvent of(String topic, Publication publication, ApplicationJson json) {
        require(isTopic(topic), "an event's topic must have 1 to 200 of the characters A-Z a-z 0-9 . _ : -, begin with"
                + " a letter or digit, and not with 'synod.'");
        var type = publication.type();
        require(!type.isEmpty() && type.length() <= LONGEST_TYPE && isText(type)
                        && type.chars().noneMatch(Character::isISOControl),
                "an event's type must have 1 to " + LONGEST_TYPE + " characters, and no control characters");
        require(publication.key().stream().allMatch(key -> key.length() <= LONGEST_KEY && isText(key)),
                "an event's key must have at most " + LONGEST_KEY + " characters, and no unpaired surrogate");
        try {
            var data = publication.data();
            return new OutboxEvent(type, publication.key(), data == null ? "null" : checked(json.write(data)));
        } catch (IllegalArgumentException | JacksonException unfit) {
            var why = unfit instanceof JacksonException quoting ? quoting.getOriginalMessage() : unfit.getMessage();
            throw new IllegalArgumentException(
                    "the data of " + type + " in " + topic + " cannot be published: " + why, unfit);
        }
    }

    /** Copies the JSON as Synod does, so that it has the size that Synod measures. */
    private static String checked(String json) {
        var copy = new StringWriter(json.length());
        try (var in = STRICT.createParser(ObjectReadContext.empty(), json);
                var out = PLAIN.createGenerator(ObjectWriteContext.empty(), copy)) {
            do {
                require(in.nextToken() != null, "it is no JSON value");
                copyToken(in, out);
            } while (!in.streamReadContext().inRoot());
            require(in.nextToken() == null, "it is more than one JSON value");
        }
        var data = copy.toString();
        require(isText(data), "it contains an unpaired surrogate");
        require(bytes(data) <= LARGEST_DATA,
                "it has more than " + LARGEST_DATA + " bytes. Store it elsewhere and publish a reference to it");
        return data;
    }

    private static void copyToken(JsonParser in, JsonGenerator out) {
        if (in.currentToken().isNumeric()) {
            in.getDecimalValue(); // refuses numbers that are out of range
            out.writeNumber(in.getString());
        } else {
            out.copyCurrentEvent(in);
        }
    }

    private static boolean isText(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (Character.isSurrogate(text.charAt(at))) {
                return StandardCharsets.UTF_8.newEncoder().canEncode(text);
            }
        }
        return true;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** At least its size in a request. A character of the type or the key may become an escape of six. */
    int size() {
        return 32 + 6 * (type.length() + key.orElse("").length()) + bytes(data);
    }

    BatchRequest.Item item() {
        return BatchRequest.Item.of(type, key, new RawValue(data));
    }

    /** The events as a JSON array. */
    static String text(List<OutboxEvent> events) {
        var text = new StringWriter();
        try (var out = PLAIN.createGenerator(ObjectWriteContext.empty(), text)) {
            out.writeStartArray();
            for (var event : events) {
                out.writeStartObject().writeStringProperty("type", event.type);
                event.key.ifPresent(key -> out.writeStringProperty("key", key));
                out.writeName("data").writeRawValue(event.data).writeEndObject();
            }
            out.writeEndArray();
        }
        return text.toString();
    }

    /** Reads what {@link #text} has written. The data keeps each character: Synod compares it in a repetition. */
    static List<OutboxEvent> parse(String text) {
        var events = new ArrayList<OutboxEvent>();
        try (var in = PLAIN.createParser(ObjectReadContext.empty(), text.toCharArray())) {
            in.nextToken();
            while (in.nextToken() == JsonToken.START_OBJECT) {
                in.nextName();
                var type = in.nextStringValue();
                Optional<String> key = Optional.empty();
                if ("key".equals(in.nextName())) {
                    key = Optional.of(in.nextStringValue());
                    in.nextName();
                }
                in.nextToken();
                int begin = (int) in.currentTokenLocation().getCharOffset();
                in.skipChildren().nextToken();
                events.add(new OutboxEvent(
                        type, key, text.substring(begin, (int) in.currentTokenLocation().getCharOffset())));
            }
        }
        return events;
    }
}
