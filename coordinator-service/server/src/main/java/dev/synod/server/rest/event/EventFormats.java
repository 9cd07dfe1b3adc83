package dev.synod.server.rest.event;

import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.EventPage;
import dev.synod.api.event.Neighbours;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.event.EventSize;
import dev.synod.coordination.name.EventId;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.Reply;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.service.EventBatch;
import dev.synod.service.EventMapper;
import dev.synod.service.EventService;
import dev.synod.service.RequestValidation;
import dev.synod.service.Result;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Writes events in the format that the client accepts. Only requests that accept one of these come here. */
@Component
class EventFormats {

    private final JsonMapper json;
    private final EventMapper events;

    EventFormats(JsonMapper json, EventService service) {
        this.json = json;
        events = service.mapper();
    }

    private enum Format {
        JSON,
        CLOUD_EVENTS,
        SHIVIZ;

        private static Format named(String format) {
            return switch (format) {
                case "json" -> JSON;
                case "cloudevents" -> CLOUD_EVENTS;
                case "shiviz" -> SHIVIZ;
                default -> throw new IllegalArgumentException("must be json, cloudevents or shiviz");
            };
        }

        /**
         * The format with the highest quality value in {@code Accept}; of equal ones, the first in the header. But text
         * comes after JSON: Spring's RestTemplate names it first if its caller wants the answer as a string.
         */
        private static Format accepted(RestRequest request) {
            String accept = request.header("Accept");
            if (accept == null) {
                return JSON;
            }
            List<MediaType> favourites = MediaType.parseMediaTypes(accept).stream()
                    .sorted(Comparator.comparingDouble(MediaType::getQualityValue).reversed())
                    .toList();
            for (MediaType type : favourites) {
                if (type.includes(MediaType.APPLICATION_JSON)) {
                    return JSON;
                }
                if (type.includes(MediaType.parseMediaType(MediaTypes.CLOUD_EVENTS))
                        || type.includes(MediaType.parseMediaType(MediaTypes.CLOUD_EVENT))) {
                    return CLOUD_EVENTS;
                }
                if (type.includes(MediaType.TEXT_PLAIN)) {
                    boolean isJsonAsGood = favourites.stream()
                            .filter(MediaType.APPLICATION_JSON::equalsTypeAndSubtype)
                            .anyMatch(other -> other.getQualityValue() >= type.getQualityValue());
                    return isJsonAsGood ? JSON : SHIVIZ;
                }
            }
            return JSON;
        }
    }

    /** Writes a page of events. */
    Function<Result.Ok<EventBatch>, Reply> ofMany(RestRequest request) {
        return switch (format(request)) {
            case JSON -> found -> formatted(found, MediaTypes.JSON, client -> json.writeValue(
                    client, new EventPage(events.events(found.body().events()), found.body().next())));
            case CLOUD_EVENTS -> found -> formatted(found, MediaTypes.CLOUD_EVENTS, client -> json.writeValue(
                    client, found.body().events().stream().map(this::cloudEvent).iterator()));
            case SHIVIZ -> found -> formatted(found, "text/plain;charset=utf-8", client -> {
                for (var event : found.body().events()) {
                    client.write(ShiViz.text(event));
                }
            });
        };
    }

    private static Reply formatted(Result.Ok<EventBatch> found, String type, Reply.Stream body) {
        return new Reply.Formatted(body, EventSize.ofAll(found.body().events()), type, found.position(), found.known());
    }

    /** Writes the causes or the effects of an event. */
    Reply neighbours(Result.Ok<List<StampedEvent>> found) {
        return new Reply.Formatted(
                client -> json.writeValue(client, new Neighbours(events.events(found.body()))),
                EventSize.ofAll(found.body()),
                MediaTypes.JSON,
                found.position(),
                found.known());
    }

    private static Format format(RestRequest request) {
        var named = ApiParameter.FORMAT.in(request);
        if (named.isEmpty()) {
            return Format.accepted(request);
        }
        var fields = new RequestValidation();
        var format = fields.read(ApiParameter.FORMAT.text(), named.get(), Format::named);
        fields.check();
        return format.orElseThrow();
    }

    /** Writes one event. */
    Function<Result.Ok<StampedEvent>, Reply> ofOne(RestRequest request) {
        return Format.accepted(request) == Format.CLOUD_EVENTS
                ? found -> new Reply.Formatted(
                        client -> json.writeValue(client, cloudEvent(found.body())),
                        found.body().dataBytes(),
                        MediaTypes.CLOUD_EVENT,
                        found.position(),
                        found.known())
                : found -> new Reply.Plain(
                        new Result.Ok<>(events.event(found.body()), found.position(), found.known()));
    }

    private Map<String, @Nullable Object> cloudEvent(StampedEvent event) {
        return CloudEvent.of(event, events.data(event));
    }

    /**
     * An event in the JSON format of CloudEvents 1.0.
     *
     * <p>Numbers are written as text: an Integer of CloudEvents has 32 bits, too few for positions and Lamport times.
     */
    static final class CloudEvent {

        private CloudEvent() {}

        static Map<String, @Nullable Object> of(StampedEvent event, @Nullable Object data) {
            Map<String, @Nullable Object> attributes = new LinkedHashMap<>();
            attributes.put("specversion", "1.0");
            attributes.put("id", event.id().toString());
            attributes.put("source", "/v1/topics/" + event.topic());
            attributes.put("type", event.type());
            event.key().filter(key -> !key.isEmpty()).ifPresent(key -> attributes.put("subject", key));
            attributes.put("time", event.publishedAt().toString());
            attributes.put("datacontenttype", MediaTypes.JSON);
            attributes.put("lamport", event.stamp().lamport().toString());
            attributes.put("vclock", event.stamp().vector().toString());
            attributes.put("sequence", "%020d".formatted(event.sequence()));
            attributes.put("position", event.position().toString());
            if (!event.causes().isEmpty()) {
                attributes.put(
                        "causationid",
                        event.causes().stream().map(EventId::toString).collect(Collectors.joining(",")));
            }
            attributes.put("data", data);
            return attributes;
        }
    }

    /**
     * Events as a log for ShiViz, two lines each. It fits ShiViz's default expression: {@code (?<host>\S*)
     * (?<clock>{.*})}, and on the next line {@code (?<event>.*)}. ShiViz knows no floors, so they are left out.
     */
    static final class ShiViz {

        private ShiViz() {}

        static byte[] text(StampedEvent event) {
            StringBuilder text = new StringBuilder();
            text.append(event.stamp().process()).append(" {");
            event.stamp().vector().without(VectorClock.FLOOR).forEach((process, count) -> text
                    .append(text.charAt(text.length() - 1) == '{' ? "" : ", ")
                    .append('"')
                    .append(process)
                    .append("\":")
                    .append(count));
            text.append("}\n").append(event.topic()).append('/').append(event.sequence()).append(' ');
            text.append(oneLine(event.type()));
            event.key().ifPresent(key -> text.append(' ').append(oneLine(key)));
            text.append('\n');
            return text.toString().getBytes(StandardCharsets.UTF_8);
        }

        private static String oneLine(String text) {
            return text.replaceAll("[\\p{Cc}\\u2028-\\u202e\\u2066-\\u2069]", " ");
        }
    }
}
