package dev.synod.api.operator;

import dev.synod.api.AbortRequest;
import dev.synod.api.PauseRequest;
import dev.synod.api.StartRunRequest;
import dev.synod.api.TransferLeadRequest;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.DeliveryRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests that show the state or repair it. None gives its sender a session or a lock, or waits for a change. */
public enum OperatorRoute {
    CLUSTER("GET /v1/cluster"),
    CHANGES("GET /v1/cluster/changes?afterPosition"),
    PROBLEMS("GET /v1/problems"),
    CHECKUP("GET /v1/checkup?application"),
    WORK("GET /v1/work?application"),
    WAITS("GET /v1/waits?session&limit&consistency"),

    LOCKS("GET /v1/locks?prefix&search&sort&limit&after&consistency"),
    LOCK("GET /v1/locks/{lock}?consistency"),
    WHY_LOCK("GET /v1/locks/{lock}/explanation?consistency"),
    BREAK_LOCK("DELETE /v1/locks/{lock}?fencingToken&reason"),

    SESSIONS("GET /v1/sessions?prefix&search&sort&limit&after&consistency"),
    SESSION("GET /v1/sessions/{session}?consistency"),
    END_SESSION("DELETE /v1/sessions/{session}?reason"),

    ELECTIONS("GET /v1/elections?prefix&search&sort&limit&after&keys&consistency"),
    ELECTION("GET /v1/elections/{election}?consistency"),
    WHY_ELECTION("GET /v1/elections/{election}/explanation?consistency"),
    TRANSFER_LEAD("POST /v1/elections/{election}/transfer", TransferLeadRequest.class),

    GROUPS("GET /v1/partitions?prefix&search&sort&limit&after&consistency"),
    GROUP("GET /v1/partitions/{group}?consistency"),
    WHY_GROUP("GET /v1/partitions/{group}/explanation?consistency"),

    JOBS("GET /v1/jobs?prefix&search&sort&limit&after&consistency"),
    JOB("GET /v1/jobs/{job}?consistency"),
    FIRINGS("GET /v1/jobs/{job}/firings?limit&before&consistency"),
    RUNS("GET /v1/jobs/{job}/runs?limit&before&consistency"),
    WHY_JOB("GET /v1/jobs/{job}/explanation?firing&consistency"),
    RUN_JOB("POST /v1/jobs/{job}/run-requests", StartRunRequest.class),
    CANCEL_RUN("DELETE /v1/jobs/{job}/run-requests/{firing}"),
    PAUSE_JOB("PUT /v1/jobs/{job}/pause", PauseRequest.class),
    RESUME_JOB("DELETE /v1/jobs/{job}/pause"),
    ABORT_JOB("POST /v1/jobs/{job}/abort", AbortRequest.class),
    DELETE_JOB("DELETE /v1/jobs/{job}"),

    TOPICS("GET /v1/topics?prefix&search&sort&limit&after&consistency"),
    EVENTS("GET /v1/topics/{topic}/events?after&limit&type&key&process&from&until&before&consistency"),
    EVENT("GET /v1/events/{id}?consistency"),

    ALL_CURSORS("GET /v1/consumers?prefix&search&limit&after&consistency"),
    CURSORS("GET /v1/topics/{topic}/consumers?consistency"),
    CURSOR("GET /v1/topics/{topic}/consumers/{consumer}?consistency"),
    MOVE_CURSOR("PUT /v1/topics/{topic}/consumers/{consumer}?rewind", CursorRequest.class),
    DELETE_CURSOR("DELETE /v1/topics/{topic}/consumers/{consumer}"),

    DEAD_LETTERS("GET /v1/topics/{topic}/dead-letters?after&limit&consistency"),
    DELIVER_LETTERS("POST /v1/topics/{topic}/dead-letters/deliveries", DeliveryRequest.class),
    DROP_LETTER("DELETE /v1/topics/{topic}/dead-letters/{sequence}?reason");

    private final String method;
    private final String path;
    private final String query;

    @SuppressWarnings("ImmutableEnumChecker") // a class does not change
    private final Optional<Class<?>> body;

    OperatorRoute(String line) {
        this(line, null);
    }

    OperatorRoute(String line, @Nullable Class<?> body) {
        var parts = line.split("[ ?]", -1);
        method = parts[0];
        path = parts[1];
        query = parts.length > 2 ? parts[2] : "";
        this.body = Optional.ofNullable(body);
    }

    public String method() {
        return method;
    }

    /** With its variables in braces. */
    public String path() {
        return path;
    }

    /** The names of the variables in its path, in their order. */
    public List<String> variables() {
        return Stream.of(path.split("/", -1))
                .filter(segment -> segment.startsWith("{"))
                .map(segment -> segment.substring(1, segment.length() - 1))
                .toList();
    }

    /** The names of its query parameters. A server takes more for some routes. */
    public List<String> parameters() {
        return query.isEmpty() ? List.of() : List.of(query.split("&", -1));
    }

    /** The record that its request has as JSON. */
    public Optional<Class<?>> body() {
        return body;
    }

    public boolean isRead() {
        return method.equals("GET");
    }

    /** Whether the history names who has asked for it. Then a server takes the query parameter {@code user}. */
    public boolean namesUser() {
        return !isRead() && this != MOVE_CURSOR && this != DELETE_CURSOR && this != DELETE_JOB;
    }
}
