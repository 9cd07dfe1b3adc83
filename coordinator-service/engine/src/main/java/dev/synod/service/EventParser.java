package dev.synod.service;

import dev.synod.api.event.PublishRequest;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses the events that a request publishes. */
final class EventParser {

    private final EventJson json;

    EventParser(EventJson json) {
        this.json = json;
    }

    /** The parsed events, without their topic. */
    record Parsed(SessionId session, List<EventDraft> drafts, PublishedEvents events) {

        Command to(TopicName topic) {
            return new Command.Publish(session, topic, drafts, events.key(), events.keys());
        }
    }

    /**
     * Parses the events. Returns empty if it recorded an error.
     *
     * @throws InvalidRequestException if the request has too many events, or one with too much data
     */
    Optional<Parsed> parse(PublishedEvents events, RequestValidation fields) {
        int count = events.events().size();
        if (count > Command.MOST_DRAFTS) {
            throw new InvalidRequestException(Problems.tooLarge(
                    "One request can publish at most " + Command.MOST_DRAFTS + " events. Send several requests.",
                    Command.MOST_DRAFTS));
        }
        if (count == 0) {
            fields.reject("body", "must have 1 to " + Command.MOST_DRAFTS + " events");
        }
        Optional<SessionId> session = Optional.empty();
        List<EventDraft> drafts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            PublishRequest event = events.events().get(i);
            if (event == null) {
                fields.reject("[" + i + "]", "must be an object");
                continue;
            }
            String field = events.form().field(i, "session");
            var named = fields.readRequired(field, event.session(), SessionId::parse);
            if (session.isPresent() && named.isPresent() && !named.equals(session)) {
                fields.reject(field, "must be the same for all events of a request");
            }
            session = session.or(() -> named);
            draft(events.form(), i, event, fields).ifPresent(drafts::add);
        }
        if (EventDraft.causes(drafts) > Command.MOST_CAUSES) {
            fields.reject("body", "must have at most " + Command.MOST_CAUSES + " causes in all events together");
        }
        return fields.isValid() ? session.map(its -> new Parsed(its, drafts, events)) : Optional.empty();
    }

    private Optional<EventDraft> draft(
            PublishedEvents.Form form, int index, PublishRequest event, RequestValidation fields) {
        String field = form.field(index, "type");
        String type = event.type().orElse("");
        if (type.isEmpty() || EventDraft.hasControlCharacter(type)) {
            fields.reject(
                    field, "is required: 1 to " + EventDraft.LONGEST_TYPE + " characters, no control characters");
        }
        fields.utf16Text(field, type, EventDraft.LONGEST_TYPE);
        event.key().ifPresent(key -> fields.utf16Text(form.field(index, "key"), key, EventDraft.LONGEST_KEY));
        var content = content(form.field(index, "data"), event.data(), fields);
        var causes = causes(form.field(index, "causes"), event.causes().orElse(List.of()), fields);
        return fields.isValid()
                ? content.map(data -> new EventDraft(type, event.key(), data, causes))
                : Optional.empty();
    }

    private Optional<EventContent.Json> content(String field, @Nullable Object data, RequestValidation fields) {
        if (data instanceof String text) {
            fields.text(field, text, Integer.MAX_VALUE); // Jackson would write half a surrogate pair as an escape
        }
        byte[] bytes;
        try {
            bytes = json.write(data);
        } catch (IllegalArgumentException unwritable) {
            fields.reject(field, "must be JSON in UTF-8, without duplicate keys, and nested at most "
                    + EventJson.DEEPEST + " deep");
            return Optional.empty();
        }
        if (bytes.length > EventContent.Json.LONGEST) {
            throw new InvalidRequestException(Problems.tooLarge(
                    "The data of an event has more than " + EventContent.Json.LONGEST
                            + " bytes. Store it elsewhere and publish a reference to it.",
                    EventContent.Json.LONGEST));
        }
        return Optional.of(new EventContent.Json(bytes));
    }

    private static List<EventId> causes(String field, List<@Nullable String> given, RequestValidation fields) {
        if (given.size() > EventDraft.MOST_CAUSES) {
            fields.reject(field, "must have at most " + EventDraft.MOST_CAUSES + " entries");
            return List.of();
        }
        List<EventId> causes = new ArrayList<>(given.size());
        for (String cause : given) {
            fields.readRequired(field, Optional.ofNullable(cause), EventId::parse).ifPresent(causes::add);
        }
        return causes;
    }
}
