package dev.synod.service;

import dev.synod.api.event.BatchRequest;
import dev.synod.api.event.PublishRequest;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.PublishId;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.SourceName;
import dev.synod.coordination.name.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Parses the events that a request publishes. */
final class EventParser {

    private static final int LONGEST_MARK = 200;

    private final EventJson json;

    EventParser(EventJson json) {
        this.json = json;
    }

    /** The parsed events, without their topic. */
    record Parsed(SessionId session, List<EventDraft> drafts, PublishedEvents events, Optional<PublishId> id) {

        Command to(TopicName topic) {
            return id.isPresent()
                    ? new Command.PublishOnce(new Command.Publish(session, topic, drafts, Optional.empty()), id.get())
                    : new Command.Publish(session, topic, drafts, events.key(), events.keys());
        }
    }

    /**
     * Parses the events. Returns empty if it recorded an error.
     *
     * @throws InvalidRequestException if the request has too many events, or one with too much data
     */
    Optional<Parsed> parse(PublishedEvents events, RequestValidation fields) {
        int count = events.events().size();
        checkCount("body", count, fields);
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
        Optional<PublishId> id = id(events, fields);
        return fields.isValid() ? session.map(its -> new Parsed(its, drafts, events, id)) : Optional.empty();
    }

    /** The same for a source's batch. Returns the command for a topic. */
    Optional<Function<TopicName, Command>> parse(BatchRequest batch, RequestValidation fields) {
        var items = batch.events().orElse(List.of());
        checkCount("events", items.size(), fields);
        var session = fields.readRequired("session", batch.session(), SessionId::parse);
        var source = fields.readRequired("source", batch.source(), SourceName::new);
        long number = batch.number().orElse(0L);
        if (number < 1) {
            fields.reject("number", "is required: 1 or more");
        }
        String mark = batch.mark().orElse("");
        if (mark.isEmpty()) {
            fields.reject("mark", "is required: 1 to " + LONGEST_MARK + " characters");
        }
        fields.text("mark", mark, LONGEST_MARK);
        List<EventDraft> drafts = new ArrayList<>(items.size());
        for (int i = 0; i < items.size(); i++) {
            BatchRequest.Item item = items.get(i);
            if (item == null) {
                fields.reject("events[" + i + "]", "must be an object");
            } else {
                var event = new PublishRequest(batch.session(), item.type(), item.key(), item.data(), Optional.empty());
                draft(PublishedEvents.Form.BATCH, i, event, fields).ifPresent(drafts::add);
            }
        }
        return fields.isValid()
                ? Optional.of(topic -> new Command.PublishOnce(
                        new Command.Publish(session.orElseThrow(), topic, drafts, Optional.empty()),
                        new PublishId.OfSource(source.orElseThrow(), number, mark)))
                : Optional.empty();
    }

    private static void checkCount(String field, int count, RequestValidation fields) {
        if (count > Command.MOST_DRAFTS) {
            throw new InvalidRequestException(Problems.tooLarge(
                    "One request can publish at most " + Command.MOST_DRAFTS + " events. Send several requests.",
                    Command.MOST_DRAFTS));
        }
        if (count == 0) {
            fields.reject(field, "must have 1 to " + Command.MOST_DRAFTS + " events");
        }
    }

    /** Returns what identifies the request, unless that is a key of its session, or nothing. */
    private static Optional<PublishId> id(PublishedEvents events, RequestValidation fields) {
        var given = events.parameters();
        if (given.lane().isPresent() || given.number().isPresent()) {
            return inLane(events, fields);
        }
        if (given.keyScope().isPresent() && events.key().isEmpty()) {
            fields.reject("keyScope", "is allowed only with an Idempotency-Key");
        }
        String scope = given.keyScope().orElse("session");
        if (!scope.equals("session") && !scope.equals("topic")) {
            fields.reject("keyScope", "must be session or topic");
        }
        return scope.equals("topic") ? events.key().map(PublishId.KeyOfTopic::new) : Optional.empty();
    }

    private static Optional<PublishId> inLane(PublishedEvents events, RequestValidation fields) {
        var given = events.parameters();
        if (given.lane().isEmpty() || given.number().isEmpty()) {
            fields.reject(given.lane().isEmpty() ? "lane" : "number", "is required: give both lane and number");
        }
        if (events.key().isPresent() || !events.keys().isEmpty() || given.keyScope().isPresent()) {
            fields.reject("lane", "is not allowed with an Idempotency-Key or keyScope");
        }
        var lane = fields.number("lane", given.lane(), 0);
        if (lane.orElse(0L) >= PublishId.LANES) {
            fields.reject("lane", "must be at most " + (PublishId.LANES - 1));
        }
        var number = fields.number("number", given.number(), 1);
        return fields.isValid()
                ? Optional.of(new PublishId.InLane(lane.orElseThrow().intValue(), number.orElseThrow()))
                : Optional.empty();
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
