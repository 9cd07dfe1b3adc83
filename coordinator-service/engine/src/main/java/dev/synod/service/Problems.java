package dev.synod.service;

import dev.synod.api.DurationText;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Outcome.LocksUnavailable.Occupied;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.service.explanation.CursorProblems;
import dev.synod.service.explanation.NameProblems;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Creates the problems of the API. Each says what is wrong and what the client can do next. */
public final class Problems {

    private Problems() {}

    /** Returns the problem for a refused command. The switch is exhaustive, so each new outcome must be added here. */
    static Problem of(Outcome outcome) {
        return switch (outcome) {
            case Outcome.LockUnavailable(var holders, int queueLength, var withheld) ->
                    lockUnavailable(holders, queueLength, withheld);
            case Outcome.LocksUnavailable(var locks) -> locksUnavailable(locks);
            case Outcome.Conflict(var detail, var permits) -> Problem.of(
                    ProblemType.HOLD_CONFLICT,
                    detail,
                    permits.map(inUse -> Map.<String, Object>of("permits", inUse)).orElseGet(Map::of));
            case Outcome.HoldReleased released -> holdReleased();
            case Outcome.NoSuchSession(var session) -> noSuchSession(session.toString());
            case Outcome.SessionEnded(var session, var ended) -> sessionEnded(session, Optional.of(ended));
            case Outcome.SessionOfBackup(var session) -> sessionOfBackup(session);
            case Outcome.SessionForgotten(var session) -> sessionEnded(session, Optional.empty());
            case Outcome.NotOwner(var session, var owner) -> notOwner(session, owner);
            case Outcome.StaleToken(var current) -> staleToken(current);
            case Outcome.KeyReused(var key) -> of(
                    ProblemType.IDEMPOTENCY_KEY_REUSED,
                    "The Idempotency-Key " + key + " was used with another body. Use a new key for a new request.");
            case Outcome.QuotaReached(var what) -> of(ProblemType.TOO_MANY_REQUESTS, what);
            case Outcome.NoSuchCandidate none ->
                    of(ProblemType.NO_SUCH_CANDIDATE, "This election has no such candidate.");
            case Outcome.AlreadyClaimed(var run) -> alreadyClaimed(run);
            case Outcome.JobPaused(var pause) -> jobPaused(pause);
            case Outcome.NoSuchRun none -> noSuchRun();
            case Outcome.NameInUse(var conflict) -> nameInUse(conflict);
            case Outcome.NoSuchEvent(var event) -> noSuchEvent(event.toString());
            case Outcome.InvalidContext(var detail) -> invalid(CausalContext.HEADER, detail);
            case Outcome.KeyForgotten(var key) -> of(
                    ProblemType.KEY_FORGOTTEN,
                    "The Idempotency-Key " + key + " is too old: its first result is no longer stored. Nothing was "
                            + "published now. Look in the topic whether the events are there.");
            case Outcome.PublishedBefore(long sequence) -> publishedBefore(sequence);
            case Outcome.NumberReused(long number) -> numberReused(number);
            case Outcome.NumberPassed(long number, long last) -> numberPassed(number, last);
            case Outcome.TopicFull(var cursor) -> topicFull(cursor);
            case Outcome.NoSuchCursor none -> noSuchCursor();
            case Outcome.BacklogFull(var what) -> of(ProblemType.OVERLOADED, what);
            case Outcome.BeyondLast(long last) ->
                    invalid("sequence", "must be at most " + last + ", the sequence of the topic's last event");
            case Outcome.SessionOpened success -> throw noProblem(success);
            case Outcome.Done success -> throw noProblem(success);
            case Outcome.Held success -> throw noProblem(success);
            case Outcome.Waits success -> throw noProblem(success);
            case Outcome.Entered success -> throw noProblem(success);
            case Outcome.KeysReported success -> throw noProblem(success);
            case Outcome.Transferred success -> throw noProblem(success);
            case Outcome.ManyHeld success -> throw noProblem(success);
            case Outcome.ManyWaits success -> throw noProblem(success);
            case Outcome.RunFound success -> throw noProblem(success);
            case Outcome.RunRequested success -> throw noProblem(success);
            case Outcome.Published success -> throw noProblem(success);
            case Outcome.BatchStored success -> throw noProblem(success);
            case Outcome.CursorStands success -> throw noProblem(success);
        };
    }

    private static IllegalStateException noProblem(Outcome success) {
        return new IllegalStateException("expected the outcome of a refused command, not " + success);
    }

    public static Problem of(ProblemType type, String detail) {
        return Problem.of(type, detail, Map.of());
    }

    private static Problem lockUnavailable(List<HoldView> holders, int queueLength, Optional<Duration> withheld) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("holders", holders.stream().map(ApiMapper::hold).toList());
        fields.put("queueLength", queueLength);
        withheld.ifPresent(delay -> fields.put("withheld", DurationText.format(delay)));
        return Problem.of(
                ProblemType.LOCK_UNAVAILABLE,
                withheld.isPresent()
                        ? "The session of a holder of the lock expired, and the lock delay is not over. Try again"
                                + " later, or set or raise the field wait in the body."
                        : "The lock is not free. Try again later, or set or raise the field wait in the body.",
                fields);
    }

    /** As for one lock, with the first holders of the locks, the longest queue, and the longest lock delay left. */
    static Problem locksUnavailable(List<Occupied> locks) {
        return lockUnavailable(
                locks.stream().flatMap(lock -> lock.holders().stream()).limit(Outcome.MOST_HOLDERS).toList(),
                locks.stream().mapToInt(Occupied::queueLength).max().orElse(0),
                locks.stream().flatMap(lock -> lock.withheld().stream()).max(Duration::compareTo));
    }

    static Problem holdReleased() {
        return of(
                ProblemType.HOLD_RELEASED,
                "This hold was already released or broken, or left the queue, in this session. Use a new hold id.");
    }

    /** The problem if a request is about something in a session that its caller did not open. */
    static Problem notOwner(SessionId session, Optional<String> owner) {
        var right = (owner.isPresent() ? "sessions:force:" : "sessions:open:") + session.process();
        return Problem.of(
                ProblemType.FORBIDDEN,
                "Session " + session + " belongs to " + owner.map(name -> "caller " + name).orElse("no known caller")
                        + ". To use it, you need the right " + right + ".",
                Map.of("right", right));
    }

    static Problem staleToken(Optional<FencingToken> current) {
        return Problem.of(
                ProblemType.STALE_FENCING_TOKEN,
                "The fencing token is not current. The client that uses it must stop writing.",
                Map.of("currentFencingToken", current.map(FencingToken::number)));
    }

    /** The problem as an operator who breaks a lock must read it: a stale token is not the operator's own. */
    static Problem ofBreak(Problem problem) {
        return problem.type().equals(ProblemType.STALE_FENCING_TOKEN.urn())
                ? Problem.of(
                        ProblemType.STALE_FENCING_TOKEN,
                        "The lock was not broken: no holder has this fencing token. If its current holders must lose"
                                + " it, send the request again with the currentFencingToken.",
                        problem.fields())
                : problem;
    }

    static Problem noSuchSession(String session) {
        return of(ProblemType.NO_SUCH_SESSION, "Session " + session + " does not exist. Open a new one.");
    }

    /** @param ended the position at which it ended; empty if that is no longer stored */
    static Problem sessionEnded(SessionId session, Optional<Position> ended) {
        return sessionEnded("Session " + session, ended);
    }

    static Problem sessionOfBackup(SessionId session) {
        return Problem.of(
                ProblemType.SESSION_EXPIRED,
                "Session " + session + " is from the backup that this cluster was restored from. Its holds are void,"
                        + " but stay taken for one time to live. Open a new session, and use new names for holds.",
                Map.of("endedPosition", Optional.empty()));
    }

    /** The problem if the session that belonged to one hold only has ended. */
    static Problem ownSessionEnded(Position ended) {
        return sessionEnded("This hold's own session", Optional.of(ended));
    }

    private static Problem sessionEnded(String which, Optional<Position> ended) {
        return Problem.of(
                ProblemType.SESSION_EXPIRED,
                which + " has ended, and all its holds are released. Open a new one.",
                Map.of("endedPosition", ended.map(Position::number)));
    }

    private static Problem alreadyClaimed(Optional<RunView> run) {
        return Problem.of(
                ProblemType.ALREADY_CLAIMED,
                run.isPresent()
                        ? "The run in the field run is claimed or finished, or has no attempts left. If it is for"
                                + " another firing, the two must not overlap."
                        : "The cluster has forgotten a run of this or a later firing, so this one may have been run"
                                + " already. If that happens to every firing, a client with a wrong clock has claimed"
                                + " one in the future: give the job another name.",
                Map.of("run", run.map(ApiMapper::run)));
    }

    /** The refusal of a claim for a task that runs once, if its job was deleted after its success. */
    static Problem hasRunOnce() {
        return Problem.of(
                ProblemType.ALREADY_CLAIMED,
                "The run of this firing has succeeded, and is no longer stored.",
                Map.of("run", Optional.empty(), "succeeded", true));
    }

    /** Words the refusal of a claim as that of a deletion, and keeps its run. */
    static Problem jobRuns(Problem claimed) {
        return Problem.of(
                ProblemType.ALREADY_CLAIMED,
                "The run in the field run is claimed. Pause the job, and delete it when that run has ended.",
                claimed.fields());
    }

    /** The refusal of a request for a run. */
    static Problem notRequested(Outcome outcome) {
        return switch (outcome) {
            case Outcome.NoSuchRun none -> noSuchJob();
            case Outcome.AlreadyClaimed(var run) -> Problem.of(
                    ProblemType.ALREADY_CLAIMED,
                    run.map(Problems::whyNotAgain)
                            .orElse("The runs of that time are no longer stored, so this firing may have succeeded."),
                    Map.of("run", run.map(ApiMapper::run)));
            case Outcome other -> of(other);
        };
    }

    private static String whyNotAgain(RunView run) {
        if (run.endedAt().isEmpty()) {
            return "This firing is running now, at " + run.runner() + ".";
        }
        return run.attempt() < RunView.MOST_ATTEMPTS
                ? "This firing has succeeded. Use force to run it again all the same."
                : "This firing has begun " + RunView.MOST_ATTEMPTS + " times, which is the limit.";
    }

    static Problem noSuchJob() {
        return of(ProblemType.NOT_FOUND, "The cluster knows no such job: no instance has declared it or run it.");
    }

    private static Problem jobPaused(PauseView pause) {
        return Problem.of(
                ProblemType.JOB_PAUSED,
                pause.by() + " has paused the job: " + pause.reason(),
                Map.of("reason", pause.reason(), "by", pause.by(), "pausedPosition", pause.position().number()));
    }

    private static Problem nameInUse(NameUse.Conflict conflict) {
        var first = conflict.first();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", first.use().kind().name().toLowerCase(Locale.ROOT));
        fields.put("name", first.use().name());
        fields.put("value", first.use().value());
        fields.put("session", first.session().toString());
        return Problem.of(ProblemType.NAME_IN_USE, NameProblems.describe(conflict), fields);
    }

    static Problem noSuchRun() {
        return of(ProblemType.NO_SUCH_RUN, "This job has no run for that firing.");
    }

    static Problem noSuchEvent(String event) {
        return of(ProblemType.NO_SUCH_EVENT, "There is no event " + event + ", or it is no longer stored.");
    }

    private static Problem publishedBefore(long sequence) {
        return Problem.of(
                ProblemType.KEY_FORGOTTEN,
                "An earlier request has published these events, from sequence " + sequence + " on. They are no longer"
                        + " stored, so this answer cannot show them. Do not publish them again.",
                Map.of("sequence", sequence));
    }

    private static Problem numberReused(long number) {
        return of(
                ProblemType.IDEMPOTENCY_KEY_REUSED,
                "The number " + number + " was used for other events, or with another mark. Nothing was published"
                        + " now. Use a higher number. If the source's database was restored or copied, use another"
                        + " source.");
    }

    private static Problem numberPassed(long number, long last) {
        return Problem.of(
                ProblemType.KEY_FORGOTTEN,
                "The number " + number + " is too old: a request with the number " + last + " has followed it. Nothing"
                        + " was published now.",
                Map.of("lastNumber", last));
    }

    private static Problem topicFull(CursorView cursor) {
        return Problem.of(
                ProblemType.TOO_MANY_REQUESTS,
                CursorProblems.describeFull(cursor) + " Try again later. " + CursorProblems.remedy(cursor),
                new TreeMap<>(Map.of("topic", cursor.topic().text(), "consumer", cursor.consumer().text())));
    }

    static Problem noSuchCursor() {
        return of(ProblemType.NO_SUCH_CONSUMER, "That consumer has no cursor in this topic.");
    }

    static Problem trimmed(long first) {
        return Problem.of(
                ProblemType.TRIMMED,
                "Events before sequence " + first + " are no longer stored. Continue from that sequence.",
                Map.of("firstSequence", first));
    }

    static Problem archiveUnavailable() {
        return of(
                ProblemType.OVERLOADED,
                "These events are in the archive, which this instance cannot read now. Try again later.");
    }

    static Problem tooLarge(String detail, int limit) {
        return Problem.of(ProblemType.TOO_LARGE, detail, Map.of("limit", limit));
    }

    /** The problem of a request whose error only the replicated state could detect. */
    static Problem invalid(String field, String message) {
        return InvalidRequestException.problem(List.of(new Problem.FieldError(field, message)));
    }
}
