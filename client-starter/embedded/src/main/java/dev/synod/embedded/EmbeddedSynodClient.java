package dev.synod.embedded;

import static tools.jackson.core.TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES;

import dev.synod.api.AbortRequest;
import dev.synod.api.AbortedCalls;
import dev.synod.api.Candidate;
import dev.synod.api.CandidateRequest;
import dev.synod.api.ClaimRequest;
import dev.synod.api.DueRuns;
import dev.synod.api.DurationText;
import dev.synod.api.Election;
import dev.synod.api.FiringPage;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.HungCallsRequest;
import dev.synod.api.Job;
import dev.synod.api.JobNews;
import dev.synod.api.KeyFirings;
import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.MultiHold;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.PartitionGroup;
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.api.RunRequest;
import dev.synod.api.Session;
import dev.synod.api.StartRunRequest;
import dev.synod.api.TransferLeadRequest;
import dev.synod.api.UseNamesRequest;
import dev.synod.api.Vacancy;
import dev.synod.api.WatchJobsRequest;
import dev.synod.api.clock.FirstPositions;
import dev.synod.api.clock.Relation;
import dev.synod.api.event.BatchReceipt;
import dev.synod.api.event.BatchRequest;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.Event;
import dev.synod.api.event.EventRelation;
import dev.synod.api.event.PublishRequest;
import dev.synod.api.operator.OperatorAnswer;
import dev.synod.api.operator.OperatorRequest;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Batcher;
import dev.synod.client.internal.DaemonExecutor;
import dev.synod.client.internal.json.ApiRecords;
import dev.synod.client.internal.json.PlainJson;
import dev.synod.node.port.Coordinator;
import dev.synod.service.Deferred;
import dev.synod.service.ElectionService;
import dev.synod.service.EventJson;
import dev.synod.service.EventService;
import dev.synod.service.EventService.CursorName;
import dev.synod.service.EventsRequest;
import dev.synod.service.HungCallService;
import dev.synod.service.InvalidRequestException;
import dev.synod.service.JobService;
import dev.synod.service.LockService;
import dev.synod.service.NameService;
import dev.synod.service.NodeClient;
import dev.synod.service.OperatorService;
import dev.synod.service.PageRequest;
import dev.synod.service.PartitionService;
import dev.synod.service.ProblemService;
import dev.synod.service.PublishedEvents;
import dev.synod.service.RequestContext;
import dev.synod.service.Result;
import dev.synod.service.RunService;
import dev.synod.service.SessionService;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.support.CronExpression;
import tools.jackson.core.JacksonException;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/**
 * Sends requests to the engine in this process, without HTTP: to an {@link EmbeddedCluster}, or to any other.
 *
 * @hidden
 */
public final class EmbeddedSynodClient implements SynodClient {

    /** How long requests are repeated. {@code RestSynodClient} has the same times, and says why. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Duration OPENING = Duration.ofSeconds(2);
    private static final Duration OF_CURSOR = Duration.ofMillis(500);
    private static final Duration OF_BATCH = Duration.ofMillis(100);

    private static final int MOST_RELEASES = 64;

    private final ClusterConnection connection;
    private final Repetition repetition;
    private final List<Consumer<FirstPositions>> positions = new CopyOnWriteArrayList<>();
    private final SessionService sessions;
    private final NameService names;
    private final LockService locks;
    private final ElectionService elections;
    private final PartitionService partitions;
    private final RunService runs;
    private final JobService jobs;
    private final HungCallService hungCalls;
    private final EventService events;
    private final OperatorService operators;

    /** Releases that wait for a moment, so that the next acquire shares their row of the log. */
    private final Batcher<Supplier<Deferred<?>>, Deferred<?>> releases = new Batcher<>(
            all -> all.stream().<Deferred<?>>map(Supplier::get).toList(),
            Batcher.Limits.usual(release -> 1, MOST_RELEASES),
            DaemonExecutor.onDemand("synod-batch"));

    EmbeddedSynodClient(ClusterConnection connection, Repetition repetition) {
        this.connection = connection;
        this.repetition = repetition;
        var node = new NodeClient(connection.node());
        sessions = new SessionService(node);
        names = new NameService(node);
        locks = new LockService(node);
        elections = new ElectionService(node);
        partitions = new PartitionService(node);
        var clock = node.jobClock(connection::wall, text -> CronExpression.parse(text)::next);
        runs = new RunService(node, clock);
        jobs = new JobService(node, clock);
        hungCalls = new HungCallService(node, clock);
        events = new EventService(node, new ParsedEventJson(), Optional.empty());
        var host = EngineHost.of(connection.node());
        var problems = new ProblemService(node, clock, TreeMap::new, host.problems());
        operators = new OperatorService(node, clock, events, problems, host::cluster);
    }

    /**
     * Connects to a coordinator that runs by itself. Repeats requests that fail or lose their answers.
     *
     * @param hasEnded whether the coordinator answers no more requests
     */
    public static EmbeddedSynodClient over(Coordinator coordinator, BooleanSupplier hasEnded) {
        var drive = new EmbeddedCluster.Drive.Running(coordinator, () -> {});
        return new EmbeddedSynodClient(
                new ClusterConnection(drive, new CompletableFuture<>(), new AtomicInteger()), new Repetition(hasEnded));
    }

    @Override
    public void onFirstPositions(Consumer<FirstPositions> listener) {
        positions.add(listener);
    }

    /** Cuts the connection. Waiting requests lose their answers, and new ones fail. */
    public void cutOff() {
        connection.cut();
    }

    /** Restores the connection after {@link #cutOff}. */
    public void reconnect() {
        connection.mend();
    }

    private <T> T call(Function<RequestContext, Result<T>> request) {
        return call(PATIENCE, request);
    }

    private <T> T call(Duration patience, Function<RequestContext, Result<T>> request) {
        return repetition.settle(patience, Duration.ZERO, left -> once(request));
    }

    /** For a request that waits. If it is repeated, it is {@code shortened} to the rest of its wait. */
    private <R, T> T waiting(R request, Optional<String> wait, Function<Duration, R> shortened, Function<R, T> send) {
        var whole = parsed(wait);
        return repetition.settle(
                PATIENCE, whole, left -> send.apply(left.equals(whole) ? request : shortened.apply(left)));
    }

    private static Duration parsed(Optional<String> wait) {
        try {
            return wait.map(DurationText::parse).orElse(Duration.ZERO);
        } catch (IllegalArgumentException invalid) {
            return Duration.ZERO; // the service refuses the request, and says why
        }
    }

    private <T> T once(Function<RequestContext, Result<T>> request) {
        return CausalContextHolder.telling(() -> {
            var waiter = connection.request();
            Result<T> result;
            try {
                result = request.apply(new RequestContext(CausalContextHolder.current(), waiter));
            } catch (InvalidRequestException invalid) {
                throw exception(invalid.problem());
            }
            if (waiter.isLost()) {
                var why = Thread.currentThread().isInterrupted() ? "interrupted" : "the connection was lost";
                throw new SynodException.UnknownOutcome(why + " while waiting for an answer");
            }
            return switch (result) {
                case Result.Ok<T> ok -> {
                    var firsts = connection.node().firstPositions();
                    positions.forEach(listener -> listener.accept(firsts));
                    CausalContextHolder.answered(ok.known());
                    yield ok.body();
                }
                case Result.Failed<T> failed -> {
                    CausalContextHolder.answered(failed.known());
                    throw exception(failed.problem());
                }
            };
        });
    }

    /** As {@link #call}, for a request that changes nothing: if its answer is lost, nothing has happened. */
    private <T> T read(Function<RequestContext, Result<T>> request) {
        return read(PATIENCE, request);
    }

    /** A read that waits is not repeated: its caller asks again. */
    private <T> T poll(Duration wait, Function<RequestContext, Result<T>> request) {
        return read(wait.isZero() ? PATIENCE : Duration.ZERO, request);
    }

    private <T> T read(Duration patience, Function<RequestContext, Result<T>> request) {
        try {
            return call(patience, request);
        } catch (SynodException.UnknownOutcome lost) {
            throw new SynodException.Unavailable(String.valueOf(lost.getMessage()), lost);
        }
    }

    private static SynodException exception(Problem problem) {
        var type = ProblemType.of(problem.type()).orElse(ProblemType.INTERNAL);
        return switch (type) {
            case NO_QUORUM, OVERLOADED, NOT_SERVING, NOT_CAUGHT_UP -> new SynodException.Unavailable(problem.detail());
            case UNKNOWN_OUTCOME -> new SynodException.UnknownOutcome(problem.detail());
            default -> new SynodException.Refused(type, problem);
        };
    }

    // ---- sessions

    @Override
    public Session open(OpenSessionRequest request, String idempotencyKey) {
        return call(OPENING, context -> sessions.open(request, Optional.of(idempotencyKey), context));
    }

    @Override
    public Session keepAlive(String session) {
        return once(context -> sessions.keepAlive(session, context).await());
    }

    @Override
    public void close(String session) {
        call(context -> sessions.close(session, context));
    }

    // ---- locks

    @Override
    public void useNames(String session, UseNamesRequest request) {
        call(context -> names.use(session, request, context));
    }

    @Override
    public Hold acquire(String lock, String hold, HoldRequest request) {
        return waiting(request, request.waitAtMost(), request::withWait, asked -> once(context ->
                afterReleases(() -> locks.acquire(lock, hold, asked, context))));
    }

    private <T> T afterReleases(Supplier<Deferred<T>> request) {
        return connection.node().together(() -> {
            releases.flush();
            return request.get();
        }).await();
    }

    /** A cluster in memory releases at once, so that a test sees the lock free when the call has returned. */
    @Override
    public Optional<CompletableFuture<Boolean>> beginRelease(String lock, String hold) {
        if (repetition.equals(Repetition.NONE)) {
            return Optional.empty();
        }
        var context = new RequestContext(CausalContextHolder.current(), connection.request());
        return Optional.of(releases.tell(() -> locks.release(lock, hold, Optional.empty(), context))
                .thenCompose(EmbeddedSynodClient::succeeds));
    }

    /** A release has one step, which is short if it has succeeded. */
    private static CompletableFuture<Boolean> succeeds(Deferred<?> release) {
        return release instanceof Deferred.Step<?> step
                ? step.answer().thenApply(answer -> step.isShort().getAsBoolean() && step.await() instanceof Result.Ok)
                : CompletableFuture.completedFuture(false);
    }

    @Override
    public void release(String lock, String hold) {
        call(context -> locks.release(lock, hold, Optional.empty(), context).await());
    }

    @Override
    public void release(String lock, String hold, Duration keepFor) {
        var asked = new LockService.Shortening(Optional.empty(), DurationText.format(keepFor));
        call(context -> locks.shorten(lock, hold, asked, context).await());
    }

    @Override
    public MultiHold acquireAll(String hold, MultiHoldRequest request) {
        return waiting(
                request,
                request.waitAtMost(),
                request::withWait,
                asked -> once(context -> locks.acquireAll(hold, asked, context).await()));
    }

    @Override
    public void releaseAll(String hold) {
        call(context -> locks.releaseAll(hold, Optional.empty(), context).await());
    }

    @Override
    public boolean isCurrent(String lock, long fencingToken) {
        return succeedsUnless(
                ProblemType.STALE_FENCING_TOKEN,
                context -> locks.check(lock, Optional.of(String.valueOf(fencingToken)), context).await()).isPresent();
    }

    /** The answer; empty if the request is refused with this problem. */
    private <T> Optional<T> succeedsUnless(ProblemType expected, Function<RequestContext, Result<T>> request) {
        try {
            return Optional.of(read(request));
        } catch (SynodException.Refused refused) {
            if (refused.type() == expected) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    // ---- elections

    @Override
    public Candidate stand(String election, String candidate, CandidateRequest request) {
        return call(context -> elections.enter(election, candidate, request, context));
    }

    @Override
    public void withdraw(String election, String candidate) {
        call(context -> elections.withdraw(election, candidate, context));
    }

    @Override
    public Election election(String election, long position, Duration wait) {
        return poll(wait, context -> elections.election(
                election, Optional.of(String.valueOf(position)), Optional.of(DurationText.format(wait)), context));
    }

    @Override
    public KeyFirings reportKeys(String group, String method, KeyFiringsRequest request) {
        return call(context -> partitions.report(group, method, request, context));
    }

    @Override
    public PartitionGroup partitions(String group, String version, Duration wait) {
        return poll(wait, context ->
                partitions.group(group, Optional.of(version), Optional.of(DurationText.format(wait)), context));
    }

    @Override
    public void transferLead(String election, String to) {
        var request = new TransferLeadRequest(Optional.of(to), Optional.empty());
        call(context -> elections.transfer(election, request, "anonymous", context));
    }

    @Override
    public Vacancy vacancy(String election) {
        return read(context -> elections.vacancy(election, context));
    }

    // ---- runs

    @Override
    public DueRuns dueRuns(String job, Optional<String> catchUp, long position, Duration wait) {
        var asked = new JobService.Poll(
                catchUp, Optional.of(String.valueOf(position)), Optional.of(DurationText.format(wait)));
        return poll(wait, context -> jobs.due(job, asked, context));
    }

    @Override
    public JobNews jobNews(String session, WatchJobsRequest request, Duration wait) {
        var asked = new JobService.Watcher(session, Optional.of(DurationText.format(wait)), job -> true);
        return poll(wait, context -> jobs.news(asked, request, context));
    }

    @Override
    public void reportHung(String session, HungCallsRequest request) {
        call(context -> hungCalls.report(session, request, context));
    }

    @Override
    public RunRequest requestRun(String job, StartRunRequest request) {
        var sender = new JobService.Sender("anonymous", Optional.of(UUID.randomUUID().toString()));
        return call(context -> jobs.request(job, request, sender, context));
    }

    @Override
    public FiringPage firings(String job, Optional<Instant> before, int limit) {
        return read(context ->
                jobs.firings(job, Optional.of(String.valueOf(limit)), before.map(Instant::toString), context));
    }

    @Override
    public Optional<Job> job(String job) {
        return succeedsUnless(ProblemType.NOT_FOUND, context -> jobs.job(job, context));
    }

    @Override
    public List<Job> jobs(String prefix) {
        var page = new PageRequest(
                Optional.of(prefix), Optional.of("1000"), Optional.empty(), Optional.empty(), Optional.empty());
        return read(context -> jobs.jobs(page, context)).jobs();
    }

    @Override
    public Run claim(String job, Instant firing, ClaimRequest request) {
        return call(context -> runs.claim(job, firing.toString(), request, context));
    }

    @Override
    public Run finish(String job, Instant firing, OutcomeRequest request) {
        return call(context -> runs.finish(job, firing.toString(), request, context));
    }

    @Override
    public Optional<Run> run(String job, Instant firing) {
        return succeedsUnless(ProblemType.NO_SUCH_RUN, context -> runs.run(job, firing.toString(), context));
    }

    // ---- events

    @Override
    public List<Event> publish(String topic, List<PublishRequest> drafts, String idempotencyKey) {
        return publish(topic, published(drafts, Optional.of(idempotencyKey)));
    }

    @Override
    public List<Event> publishWithTopicKey(String topic, List<PublishRequest> drafts, String idempotencyKey) {
        return publish(topic, published(drafts, Optional.of(idempotencyKey)).withKeyOfTopic());
    }

    @Override
    public List<Event> publishInLane(String topic, List<PublishRequest> drafts, int lane, long number) {
        return publish(topic, published(drafts, Optional.empty()).inLane(lane, number));
    }

    private static PublishedEvents published(List<PublishRequest> drafts, Optional<String> key) {
        return new PublishedEvents(PublishedEvents.Form.ARRAY, List.copyOf(drafts), key, List.of());
    }

    private List<Event> publish(String topic, PublishedEvents published) {
        return call(context -> events.publish(topic, published, context).await());
    }

    @Override
    public BatchReceipt publishBatch(String topic, BatchRequest batch) {
        return call(OF_BATCH, context -> events.publishBatch(topic, batch, context).await());
    }

    @Override
    public List<Event> events(String topic, long after, int limit, Duration wait) {
        var wanted = EventsRequest.after(
                Optional.of(String.valueOf(after)),
                Optional.of(String.valueOf(limit)),
                Optional.of(DurationText.format(wait)));
        return events.mapper().events(poll(wait, context -> events.read(topic, wanted, context)).events());
    }

    @Override
    public Optional<Event> firstWithKey(String topic, long after, String key) {
        Optional<String> any = Optional.empty();
        var wanted = new EventsRequest(
                Optional.of(String.valueOf(after)), Optional.of("1"), any, any, Optional.of(key), any, any, any, any);
        return events.mapper().events(read(context -> events.read(topic, wanted, context)).events()).stream()
                .findFirst();
    }

    @Override
    public Optional<Cursor> cursor(String topic, String consumer) {
        return succeedsUnless(
                ProblemType.NO_SUCH_CONSUMER, context -> events.cursor(new CursorName(topic, consumer), context));
    }

    @Override
    public List<Cursor> cursors(String topic) {
        return read(context -> events.cursors(topic, context)).consumers();
    }

    @Override
    public Cursor putCursor(String topic, String consumer, CursorRequest body, boolean rewind) {
        var back = Optional.of(String.valueOf(rewind));
        return call(OF_CURSOR, context -> events.putCursor(new CursorName(topic, consumer), body, back, context));
    }

    /** Deletes a cursor, as an operator does. */
    public void deleteCursor(String topic, String consumer) {
        call(context -> events.forgetCursor(new CursorName(topic, consumer), context));
    }

    /** Deletes a topic, as an operator does. */
    public void deleteTopic(String topic) {
        call(context -> events.deleteTopic(topic, context));
    }

    /** Interrupts the runs and hung calls of a job, as {@code synod jobs abort} does. */
    public AbortedCalls abort(String job, AbortRequest request) {
        return call(context -> hungCalls.abort(job, request, "test", context));
    }

    @Override
    public OperatorAnswer operate(OperatorRequest request) {
        Function<RequestContext, Result<OperatorAnswer>> asked = context -> answer(operators.serve(
                request,
                OperatorService.Sender.UNKNOWN,
                new RequestContext(
                        context.known(),
                        request.parameter("consistency"),
                        context.waiter(),
                        context.topics(),
                        context.requester())));
        return request.route().isRead() ? read(Duration.ZERO, asked) : once(asked);
    }

    private static <T> Result<OperatorAnswer> answer(Result<T> result) {
        long position = result instanceof Result.Ok<T> ok ? ok.position().number() : 0;
        return result.map(body -> new OperatorAnswer(
                Optional.of(body).filter(Predicate.not(Result.Done.DONE::equals)).map(ApiRecords::answer), position));
    }

    @Override
    public Relation relation(String event, String other) {
        EventRelation found = read(context -> events.relation(event, other, context));
        return found.relation();
    }

    /** Converts the data of events to what a client of the REST API gets from JSON: maps, lists, texts and numbers. */
    static final class ParsedEventJson implements EventJson {

        /** Refuses what the REST API refuses. */
        private final JsonFactory strict = JsonFactory.builder()
                .disable(CANONICALIZE_PROPERTY_NAMES)
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build())
                .build();

        @Override
        public byte[] write(@Nullable Object data) {
            try {
                // As the REST client does. Jackson's own bytes are not UTF-8 if a raw value has unpaired surrogates.
                byte[] json = PlainJson.write(data).getBytes(StandardCharsets.UTF_8);
                try (var parser = strict.createParser(ObjectReadContext.empty(), json)) {
                    parser.nextToken();
                    parser.skipChildren();
                }
                return json;
            } catch (JacksonException unwritable) {
                throw new IllegalArgumentException(unwritable);
            }
        }

        @Override
        public @Nullable Object read(byte[] json) {
            return PlainJson.read(new String(json, StandardCharsets.UTF_8));
        }

        @Override
        public Object show(Object data) {
            return Objects.requireNonNull(PlainJson.read(PlainJson.write(ApiRecords.answer(data))));
        }
    }
}
