package dev.synod.server.rest.http;

import dev.synod.api.clock.CausalContext;
import java.util.Optional;

/** The parameters of the API, with their descriptions in the OpenAPI document. */
public enum ApiParameter {
    CONSISTENCY(
            Place.QUERY,
            "consistency",
            "linearizable",
            "`linearizable` (default), or `local`: the state that this instance has learned, without a quorum."),
    LOCAL_CONSISTENCY(
            Place.QUERY,
            "consistency",
            "local",
            "`local` (default): the state that this instance has learned, without a quorum; or `linearizable`."),
    FIRING(
            Place.QUERY, "firing", "2026-01-01T12:00:00Z", "The instant at which the job was due, in UTC."),
    PREFIX(Place.QUERY, "prefix", "billing", "Only names with this prefix."),
    LIMIT(Place.QUERY, "limit", "100", "Maximum number of results: 1 to 1,000, default 100."),
    AFTER(Place.QUERY, "after", "ledger", "Only results after this one: `next` of the previous answer."),
    SEARCH(Place.QUERY, "search", "ledger", "Only names that contain this text, in capital or small letters."),
    SORT(
            Place.QUERY,
            "sort",
            "name",
            "`name` (default), or an order that has only one page. Locks: `held`, the longest held first, or "
                    + "`waiting`, the longest queue first. Elections: `changed`, the newest leader first. "
                    + "Sessions: `opened`, the newest first, or `holds`, the one with most locks first. "
                    + "Jobs: `run`, the newest run first. Topics: `events`, the one with most events first."),
    BEFORE(
            Place.QUERY,
            "before",
            "2026-01-01T12:00:00Z",
            "Only firings before this one: `next` of the previous answer."),
    WAITING_SESSION(Place.QUERY, "session", "billing-0@1042", "Only the waits of this session."),
    CATCH_UP(
            Place.QUERY,
            "catchUp",
            "6h",
            "Which firings without a run are due: `recent`, `last`, or those within this time. Default: none."),
    FENCING_TOKEN(Place.QUERY, "fencingToken", "1077", "The fencing token of the hold."),
    KEEP_FOR(
            Place.QUERY,
            "keepFor",
            "23h",
            "For a hold with an end time: keeps the lock taken until so long after the grant, but never beyond that"
                    + " end time."),
    REASON(Place.QUERY, "reason", "its holder hangs", "The reason, for people to read: at most 256 characters."),
    USER(
            Place.QUERY,
            "user",
            "alice",
            "The person for whom the caller asks, at most 200 characters. The history names both."),
    APPLICATION(Place.QUERY, "application", "billing", "The application's name, as its sessions declare it."),
    KEYS(Place.QUERY, "keys", "false", "`false` leaves out the elections of the keys of partitions."),
    CHANGED_AFTER(
            Place.QUERY, "afterPosition", "1042", "Only changes after this position: that of the newest one so far."),
    AFTER_POSITION(
            Place.QUERY,
            "afterPosition",
            "1042",
            "Waits only for a change after this position: `position` of the previous answer."),
    AFTER_VERSION(
            Place.QUERY,
            "afterVersion",
            "5c1e90af",
            "Waits only while the group has this version: `version` of the previous answer."),
    WAIT(
            Place.QUERY,
            "wait",
            "30s",
            "How long to wait for a change: at most `60s`, default `0s`."),
    IDEMPOTENCY_KEY(
            Place.HEADER,
            RequestContexts.IDEMPOTENCY_KEY,
            "5f2c-1",
            "Identifies the request: a retry with the same key gets the first answer. 1 to 200 visible characters."),
    KEY_SCOPE(
            Place.QUERY,
            "keyScope",
            "session",
            "To what the Idempotency-Key belongs: `session` (default), or `topic`, so that any session can repeat the"
                    + " request. A key is remembered for an hour, or less if memory is short."),
    LANE(
            Place.QUERY,
            "lane",
            "0",
            "0 to 63, with `number` and instead of an Idempotency-Key. Send one request at a time in a lane: the"
                    + " session remembers the last one of each."),
    NUMBER(
            Place.QUERY,
            "number",
            "17",
            "From 1, and above the last number of the `lane`. The same number gets the first answer; a lower one is"
                    + " refused."),
    LAST_EVENT_ID(
            Place.HEADER,
            RequestContexts.LAST_EVENT_ID,
            "1042",
            "The id of the newest event that the client has seen: only later ones are sent."),
    AFTER_SEQUENCE(
            Place.QUERY,
            "after",
            "412",
            "Only events after this sequence: `next` of the previous answer. 0 is before the first event."),
    TYPE(Place.QUERY, "type", "order.placed", "Only events of this type."),
    KEY(Place.QUERY, "key", "order-7", "Only events with this key."),
    PROCESS(Place.QUERY, "process", "billing-0@1042", "Only events of this session; `synod` for the cluster's own."),
    FROM(Place.QUERY, "from", "2026-01-01T12:00:00Z", "Only events published at this time or later, by wall clock."),
    UNTIL(Place.QUERY, "until", "2026-01-01T13:00:00Z", "Only events published before this time."),
    BEFORE_EVENT(
            Place.QUERY,
            "before",
            "billing-0@1042:17",
            "Only events that happened before this one, by its stamp: its possible causes."),
    FORMAT(Place.QUERY, "format", "json", "`json`, `cloudevents` or `shiviz`; has precedence over the header Accept."),
    REWIND(Place.QUERY, "rewind", "true", "`true` also moves the cursor back; otherwise a lower value is ignored."),
    SYNOD_CONTEXT(
            Place.HEADER,
            CausalContext.HEADER,
            "lamport=45;billing-0@1042=17,web-1@988=3",
            "The causal context of the caller: the newest one that it has received. The session learns it first."),
    SYNOD_SESSION(
            Place.HEADER,
            RequestContexts.SYNOD_SESSION,
            "billing-0@1042",
            "The session that publishes, if the body is CloudEvents.");

    /** Where a parameter is in a request. */
    public enum Place {
        QUERY,
        HEADER
    }

    private final Place place;
    private final String text;
    private final String example;
    private final String description;

    ApiParameter(Place place, String text, String example, String description) {
        this.place = place;
        this.text = text;
        this.example = example;
        this.description = description;
    }

    public Place place() {
        return place;
    }

    /** The name in a request. */
    public String text() {
        return text;
    }

    public String example() {
        return example;
    }

    public String description() {
        return description;
    }

    /** The value of a query parameter in {@code request}. */
    public Optional<String> in(RestRequest request) {
        return request.parameter(text);
    }
}
