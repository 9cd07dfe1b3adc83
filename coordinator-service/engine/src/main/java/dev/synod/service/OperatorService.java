package dev.synod.service;

import dev.synod.api.AbortRequest;
import dev.synod.api.Cluster;
import dev.synod.api.PauseRequest;
import dev.synod.api.StartRunRequest;
import dev.synod.api.TransferLeadRequest;
import dev.synod.api.event.ClusterChanges;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.DeliveryRequest;
import dev.synod.api.event.EventPage;
import dev.synod.api.operator.ApplicationWork;
import dev.synod.api.operator.OperatorRequest;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.Position;
import dev.synod.service.explanation.JobClock;
import dev.synod.service.explanation.Viewer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Answers the requests of operators, for a server and for an application that has the engine. */
public final class OperatorService {

    /** The name of the caller if an instance knows no callers. */
    public static final String ANYBODY = "anonymous";

    private static final int FIRST_CHANGES = 30;
    private static final int LATER_CHANGES = 10;
    private static final int LONGEST_USER = 200;

    private final NodeClient node;
    private final JobClock clock;
    private final EventService events;
    private final ProblemService problems;
    private final Supplier<Cluster> cluster;
    private final LockService locks;
    private final SessionService sessions;
    private final ElectionService elections;
    private final PartitionService partitions;
    private final JobService jobs;
    private final RunService runs;
    private final HungCallService hung;
    private final ExplanationService explanations;
    private final DeadLetterService letters;

    /** @param cluster as this instance sees it now */
    public OperatorService(
            NodeClient node, JobClock clock, EventService events, ProblemService problems, Supplier<Cluster> cluster) {
        this.node = node;
        this.clock = clock;
        this.events = events;
        this.problems = problems;
        this.cluster = cluster;
        locks = new LockService(node);
        sessions = new SessionService(node);
        elections = new ElectionService(node);
        partitions = new PartitionService(node);
        jobs = new JobService(node, clock);
        runs = new RunService(node, clock);
        hung = new HungCallService(node, clock);
        explanations = new ExplanationService(node, clock);
        letters = new DeadLetterService(node, events, sessions);
    }

    /**
     * Who sends a request. Its right to the route has been checked.
     *
     * @param access which other names an answer may have
     */
    public record Sender(String caller, Viewer.ReadAccess access) {

        /** For an instance that knows no callers. */
        public static final Sender UNKNOWN = new Sender(ANYBODY, Viewer.ReadAccess.ALL);
    }

    /** Returns a record of the API, or {@link Result.Done}. */
    public Result<?> serve(OperatorRequest request, Sender sender, RequestContext context) {
        var fields = new RequestValidation();
        request.user().ifPresent(user -> fields.text("user", user, LONGEST_USER));
        fields.check();
        return new Call(request, sender, context).serve();
    }

    /**
     * Returns the cluster, and the newest changes after a position. While this instance cannot read the state, there
     * are no changes, and the cluster says why.
     */
    private Result<ClusterChanges> clusterWithChanges(Optional<String> afterPosition, RequestContext context) {
        var fields = new RequestValidation();
        var after = fields.number("afterPosition", afterPosition, 0).map(Position::new);
        fields.check();
        var seen = cluster.get();
        var found = seen.database().flatMap(Cluster.Database::obstacle).isEmpty()
                        && changes(after, context) instanceof Result.Ok<List<StampedEvent>> read
                ? read.body()
                : List.<StampedEvent>of();
        return new Result.Ok<>(new ClusterChanges(seen, events.mapper().events(found)), node.applied());
    }

    /** Returns the newest changes after a position; more of them for a client that has seen none. */
    public Result<List<StampedEvent>> changes(Optional<Position> after, RequestContext context) {
        return events.changes(after.orElse(Position.ZERO), after.isEmpty() ? FIRST_CHANGES : LATER_CHANGES, context);
    }

    private final class Call {

        private final OperatorRequest request;
        private final Sender sender;
        private final RequestContext context;

        /** The first variable of the path. */
        private final String name;

        Call(OperatorRequest request, Sender sender, RequestContext context) {
            this.request = request;
            this.sender = sender;
            this.context = context;
            name = request.variables().stream().findFirst().orElse("");
        }

        Result<?> serve() {
            var access = sender.access();
            return switch (request.route()) {
                case CLUSTER -> new Result.Ok<>(cluster.get(), node.applied());
                case CHANGES -> clusterWithChanges(query("afterPosition"), context);
                case PROBLEMS -> problems.problems(access, context);
                case CHECKUP -> problems.checkup(application(), access, context);
                case WORK -> work();
                case WAITS -> explanations.waits(query("session"), query("limit"), access, context);
                case LOCKS -> locks.locks(page(), context);
                case LOCK -> locks.lock(name, context).await();
                case WHY_LOCK -> explanations.lock(name, access, context);
                case BREAK_LOCK -> locks.breakLock(name, query("fencingToken"), reason(), context);
                case SESSIONS -> sessions.sessions(page(), context);
                case SESSION -> sessions.session(name, context);
                case END_SESSION -> sessions.close(name, namingUser());
                case ELECTIONS -> elections.elections(page(), query("keys"), context);
                case ELECTION -> elections.election(name, query("afterPosition"), query("wait"), context);
                case WHY_ELECTION -> explanations.election(name, access, context);
                case TRANSFER_LEAD -> elections.transfer(name, body(TransferLeadRequest.class), by(), context);
                case GROUPS -> partitions.groups(page(), context);
                case GROUP -> partitions.group(name, query("afterVersion"), query("wait"), context);
                case WHY_GROUP -> explanations.partitions(name, access, context);
                case JOBS -> jobs.jobs(page(), context);
                case JOB -> jobs.job(name, context);
                case FIRINGS -> jobs.firings(name, query("limit"), query("before"), context);
                case RUNS -> runs.runs(name, query("limit"), query("before"), context);
                case WHY_JOB -> explanations.job(name, query("firing"), access, context);
                case RUN_JOB -> jobs.request(
                        name, body(StartRunRequest.class), new JobService.Sender(by(), request.idempotencyKey()),
                        context);
                case CANCEL_RUN -> jobs.cancel(name, second(), by(), context);
                case PAUSE_JOB -> runs.pause(name, body(PauseRequest.class), by(), context);
                case RESUME_JOB -> runs.resume(name, by(), context);
                case ABORT_JOB -> hung.abort(name, body(AbortRequest.class), by(), context);
                case DELETE_JOB -> runs.delete(name, context);
                case TOPICS -> events.topics(page(), context);
                case EVENTS -> events.read(name, EventsRequest.of(request::parameter), context)
                        .map(batch -> new EventPage(events.mapper().events(batch.events()), batch.next()));
                case EVENT -> events.event(name, context).map(events.mapper()::event);
                case ALL_CURSORS -> events.allCursors(page(), context);
                case CURSORS -> events.cursors(name, context);
                case CURSOR -> events.cursor(cursor(), context);
                case MOVE_CURSOR -> events.putCursor(cursor(), body(CursorRequest.class), query("rewind"), context);
                case DELETE_CURSOR -> events.forgetCursor(cursor(), context);
                case DEAD_LETTERS -> letters.list(name, query("after"), query("limit"), context);
                case DELIVER_LETTERS -> letters.deliver(name, body(DeliveryRequest.class), by(), context);
                case DROP_LETTER -> letters.drop(name, second(), reason(), context);
            };
        }

        private Result<ApplicationWork> work() {
            return node.show(
                    RequestContext.Consistency.LOCAL,
                    state -> ApplicationScope.Facts.of(state, application()),
                    (facts, position) -> new Result.Ok<>(
                            new ApplicationScope(facts.foreign(), sender.access()).work(facts, jobs, clock), position),
                    context);
        }

        private String application() {
            return query("application").orElse("");
        }

        private Optional<String> query(String parameter) {
            return request.parameter(parameter);
        }

        private String second() {
            return request.variables().get(1);
        }

        private <T> T body(Class<T> type) {
            return type.cast(request.body().orElseThrow());
        }

        private PageRequest page() {
            return new PageRequest(query("prefix"), query("limit"), query("after"), query("search"), query("sort"));
        }

        private EventService.CursorName cursor() {
            return new EventService.CursorName(name, second());
        }

        /** An application may name any user, so the history names the caller too. */
        private String by() {
            return request.user()
                    .map(user -> sender.caller().equals(ANYBODY) ? user : user + " via " + sender.caller())
                    .orElse(sender.caller());
        }

        private OperatorReason reason() {
            return new OperatorReason(by(), query("reason"));
        }

        /** At a server, the requester's name decides whose session it is. So the user is a part of the reason. */
        private RequestContext namingUser() {
            if (request.user().isEmpty() && query("reason").isEmpty()) {
                return context;
            }
            var fields = new RequestValidation();
            reason().check(fields);
            fields.check();
            var known = context.requester().orElse(new Requester(by(), Optional.empty(), (session, owner) -> true));
            var reason = request.user()
                    .filter(user -> context.requester().isPresent())
                    .map(user -> query("reason").map(text -> text + " (" + user + ")").orElse(user))
                    .or(() -> query("reason"));
            return new RequestContext(
                    context.known(),
                    context.consistency(),
                    context.waiter(),
                    context.topics(),
                    Optional.of(new Requester(known.name(), reason, known.sessions())));
        }
    }
}
