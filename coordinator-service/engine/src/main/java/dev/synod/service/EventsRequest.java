package dev.synod.service;

import dev.synod.api.InstantText;
import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.name.TopicName;
import java.util.Optional;
import java.util.function.Function;

/**
 * The query parameters of a request that reads a topic.
 *
 * @param after only events after this sequence; if empty, starts with the oldest stored event
 * @param waitAtMost how long to wait for an event if there is none
 * @param before only events that happened before the event with this id
 */
public record EventsRequest(
        Optional<String> after,
        Optional<String> limit,
        Optional<String> waitAtMost,
        Optional<String> type,
        Optional<String> key,
        Optional<String> process,
        Optional<String> from,
        Optional<String> until,
        Optional<String> before) {

    /** Reads the parameters by their names. */
    public static EventsRequest of(Function<String, Optional<String>> query) {
        return new EventsRequest(
                query.apply("after"),
                query.apply("limit"),
                query.apply("wait"),
                query.apply("type"),
                query.apply("key"),
                query.apply("process"),
                query.apply("from"),
                query.apply("until"),
                query.apply("before"));
    }

    /** Creates a request for all events after a sequence. */
    public static EventsRequest after(Optional<String> sequence, Optional<String> limit, Optional<String> wait) {
        return new EventsRequest(
                sequence,
                limit,
                wait,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Parses the parameters. Returns empty if the topic's name is wrong. */
    Optional<EventSelection> read(RequestValidation fields, String topic, CausalContext known) {
        var name = fields.read("topic", topic, TopicName::new);
        var sequence = fields.number("after", after, 0);
        int most = PageRequest.limit(fields, limit);
        var filter = new EventFilter(
                Optional.empty(),
                type,
                key,
                process,
                from.flatMap(text -> fields.read("from", text, InstantText::parse)),
                until.flatMap(text -> fields.read("until", text, InstantText::parse)),
                Optional.empty());
        return name.map(its -> new EventSelection(its, sequence, most, filter, known));
    }
}
