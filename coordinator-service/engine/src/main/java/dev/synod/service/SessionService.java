package dev.synod.service;

import dev.synod.api.OpenSessionRequest;
import dev.synod.api.Session;
import dev.synod.api.SessionPage;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.SessionMetadata;
import dev.synod.coordination.SessionView;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.RequestValidation.DurationLimits;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sessions. An open session shows that a client process is alive. */
public final class SessionService {

    private static final Listing<SessionView> SESSIONS = new Listing<>(
            (state, search) -> state::sessions,
            session -> session.id().toString(),
            Map.of("opened", Comparator.comparing(SessionService::opened).reversed(),
                    "holds", Comparator.comparingInt(session -> -session.holds().size())));

    private final NodeClient node;

    public SessionService(NodeClient node) {
        this.node = node;
    }

    /**
     * Opens a session.
     *
     * @param idempotencyKey a repeated request with the same key returns the same session
     */
    public Result<Session> open(OpenSessionRequest body, Optional<String> idempotencyKey, RequestContext request) {
        RequestValidation.checkIdempotencyKey(idempotencyKey);
        var fields = new RequestValidation();
        var command = read("", body, idempotencyKey, fields);
        fields.check();
        return node.command(
                command.orElseThrow(),
                outcome -> outcome instanceof Outcome.SessionOpened(var session)
                        ? Optional.of(withoutHolds(ApiMapper.session(session)))
                        : Optional.empty(),
                request);
    }

    /**
     * Reads a request to open a session.
     *
     * @param place the path to the fields if they are not at the top of the body, such as {@code open.}
     */
    static Optional<Command.OpenSession> read(
            String place, OpenSessionRequest body, Optional<String> key, RequestValidation fields) {
        var process = body.process().isEmpty()
                ? fields.readRequired(place + "process", body.process(), ProcessName::new)
                : fields.readNew(place + "process", body.process().get(), ProcessName::new);
        var ttl = fields.duration(place + "ttl", body.ttl(), DurationLimits.TTL);
        var metadata = body.metadata().map(given -> metadata(place + "metadata", given, fields)).orElse(Map.of());
        return fields.isValid()
                ? process.map(name -> new Command.OpenSession(name, ttl, metadata, key))
                : Optional.empty();
    }

    private static Map<String, String> metadata(
            String field, Map<String, @Nullable String> given, RequestValidation fields) {
        if (given.size() > SessionMetadata.MOST_ENTRIES) {
            fields.reject(field, "must have at most " + SessionMetadata.MOST_ENTRIES + " entries");
        }
        Map<String, String> metadata = new LinkedHashMap<>();
        given.forEach((key, value) -> {
            fields.text(field, key, SessionMetadata.LONGEST_TEXT);
            if (value == null) {
                fields.reject(field + "." + key, "must be a string");
            } else {
                fields.text(field + "." + key, value, SessionMetadata.LONGEST_TEXT);
                metadata.put(key, value);
            }
        });
        return metadata;
    }

    /** A retry gets the same answer as the first request, even if the session has holds by now. */
    private static Session withoutHolds(Session now) {
        return new Session(
                now.id(),
                now.process(),
                now.ttl(),
                now.metadata(),
                now.openedPosition(),
                now.openedAt(),
                List.of(),
                List.of());
    }

    /** Lists the open sessions, by id. */
    public Result<SessionPage> sessions(PageRequest listing, RequestContext request) {
        return SESSIONS.answer(
                listing, node, request, listed -> new SessionPage(listed.map(ApiMapper::session), listed.next()));
    }

    private static Position opened(SessionView session) {
        return session.id().opened();
    }

    public Result<Session> session(String session, RequestContext request) {
        var fields = new RequestValidation();
        var consistency = request.consistency(fields);
        fields.check();
        var id = id(session);
        return node.show(
                consistency,
                state -> Lookup.of(state, id),
                (found, position) -> result(found, session, position),
                request);
    }

    /** Renews a session. Its time to live starts again, counted from when this request was sent. */
    public Deferred<Result<Session>> keepAlive(String session, RequestContext request) {
        return renew(id(session), request)
                .map(answer -> node.result(answer, request, (found, position) -> found.isOfAnother(request)
                        ? new Result.Failed<>(Problems.notOwner(found.id().orElseThrow(), found.caller()), position)
                        : result(found, session, position)));
    }

    private Deferred<Answer<Lookup>> renew(Optional<SessionId> id, RequestContext request) {
        Function<CoordinationState, Lookup> look = state -> Lookup.of(state, id);
        if (id.isEmpty()) {
            return node.read(Consistency.LOCAL, look, found -> false, request);
        }
        if (request.requester().isEmpty()) {
            return node.keepAlive(id.get(), look, Lookup::isShort, request);
        }
        // The node renews any session, so its caller must be known first. Usually this node's state has it.
        return node.read(Consistency.LOCAL, look, Lookup::isShort, request)
                .then(local -> isOpen(local)
                        ? new Deferred.Ready<>(local)
                        : node.read(Consistency.LINEARIZABLE, look, Lookup::isShort, request))
                .then(found -> mayRenew(found, request)
                        ? node.keepAlive(id.get(), look, Lookup::isShort, request)
                        : new Deferred.Ready<>(found));
    }

    private static boolean mayRenew(Answer<Lookup> found, RequestContext request) {
        return isOpen(found) && found instanceof Answer.Done<Lookup> done && !done.value().isOfAnother(request);
    }

    private static boolean isOpen(Answer<Lookup> answer) {
        return answer instanceof Answer.Done<Lookup> done && done.value().session().isPresent();
    }

    /** Closes a session and releases all its holds. Succeeds too if the session no longer exists. */
    public Result<Result.Done> close(String session, RequestContext request) {
        var id = id(session);
        if (id.isEmpty()) {
            return node.show(Consistency.LOCAL, state -> id, (none, position) -> Result.done(position), request);
        }
        return node.command(
                new Command.CloseSession(id.get()),
                outcome -> isGone(outcome) ? Optional.of(Result.Done.DONE) : Optional.empty(),
                request);
    }

    private static boolean isGone(Outcome outcome) {
        return outcome instanceof Outcome.Done
                || outcome instanceof Outcome.NoSuchSession
                || outcome instanceof Outcome.SessionEnded
                || outcome instanceof Outcome.SessionForgotten;
    }

    /** Returns empty for a malformed id. The cluster never gave it to a client, so no session has it. */
    private static Optional<SessionId> id(String text) {
        try {
            return Optional.of(SessionId.parse(text));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /**
     * What the state knows of a session id.
     *
     * @param caller the caller that opened the session
     * @param ended where the session ended, if that is stored
     * @param hasEnded whether it has ended, or may have ended so long ago that it is no longer stored
     * @param isOfBackup whether it is open only because the cluster was restored with it
     */
    private record Lookup(
            Optional<SessionId> id,
            Optional<SessionView> session,
            Optional<String> caller,
            Optional<Position> ended,
            boolean hasEnded,
            boolean isOfBackup) {

        static Lookup of(CoordinationState state, Optional<SessionId> id) {
            var ended = id.flatMap(state::ended);
            return new Lookup(
                    id,
                    id.flatMap(state::session),
                    id.flatMap(state::caller),
                    ended,
                    ended.isPresent() || id.filter(state::isForgotten).isPresent(),
                    id.filter(state::isOfBackup).isPresent());
        }

        boolean isShort() {
            return session.filter(open -> open.holds().size() + open.candidacies().size() <= NodeClient.FEW)
                    .isPresent();
        }

        /** Whether the session is open, and the requester may not use it. */
        boolean isOfAnother(RequestContext request) {
            return session.isPresent()
                    && request.requester().filter(by -> !by.mayUse(id.orElseThrow(), caller)).isPresent();
        }
    }

    private static Result<Session> result(Lookup found, String named, Position position) {
        if (found.isOfBackup()) {
            return new Result.Failed<>(Problems.sessionOfBackup(found.id().orElseThrow()), position);
        }
        if (found.session().isPresent()) {
            return new Result.Ok<>(ApiMapper.session(found.session().get()), position);
        }
        return new Result.Failed<>(
                found.hasEnded()
                        ? Problems.sessionEnded(found.id().orElseThrow(), found.ended())
                        : Problems.noSuchSession(named),
                position);
    }
}
