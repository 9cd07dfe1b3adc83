package dev.synod.client.rest;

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
import dev.synod.api.JobPage;
import dev.synod.api.KeyFirings;
import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.MultiHold;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.PartitionGroup;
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
import dev.synod.api.event.CursorList;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.Event;
import dev.synod.api.event.EventPage;
import dev.synod.api.event.EventRelation;
import dev.synod.api.event.PublishRequest;
import dev.synod.api.operator.OperatorAnswer;
import dev.synod.api.operator.OperatorRequest;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.rest.ApiRequest.Method;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends requests to Synod's REST API: to the coordinators of one cluster, or to a sidecar.
 *
 * @hidden
 */
public final class RestSynodClient implements SynodClient, AutoCloseable {

    private static final Duration OPENING = Duration.ofSeconds(2);
    private static final Duration MOVING = Duration.ofMillis(500);
    private static final Duration OF_BATCH = Duration.ofMillis(100);
    private static final Duration OF_OPERATOR = Duration.ofMillis(500);
    private static final int USUAL_PAGE = 100;
    private static final long PAGE_CHARACTERS = 2_000_000;

    /** An application may stop reading a topic while it is behind, so {@link #largerPages} needs a limit. */
    private static final int MOST_TOPICS = 1_000;

    private final Json json = new Json();
    private final RestSettings settings;
    private final Endpoints endpoints;
    private final HoldRequests holds;

    /** The next limit for each topic whose reader is behind. */
    private final Map<String, Integer> largerPages = new ConcurrentHashMap<>();

    public RestSynodClient(RestSettings settings) {
        this(settings, RequestWindow::standard);
    }

    RestSynodClient(RestSettings settings, Supplier<RequestWindow> windows) {
        this.settings = settings;
        endpoints = new Endpoints(settings, json, windows);
        holds = new HoldRequests(endpoints, json, settings);
    }

    /** Closes the idle connections. A later request makes a new one. */
    @Override
    public void close() {
        endpoints.close();
    }

    /** The state of each coordinator's circuit breaker, as of the last request to it. */
    public Map<URI, CircuitBreaker.State> breakerStates() {
        return endpoints.breakerStates();
    }

    @Override
    public void onFirstPositions(Consumer<FirstPositions> listener) {
        endpoints.onFirstPositions(listener);
    }

    /** Retries for a short time only, so that the application soon knows why it has no session. It then asks again. */
    @Override
    public Session open(OpenSessionRequest request, String idempotencyKey) {
        boolean isShort = settings.patience().compareTo(OPENING) < 0;
        Function<Duration, ApiRequest> within = timeout -> new ApiRequest(
                Method.POST,
                "/v1/sessions",
                List.of(),
                Optional.of(json.text(request)),
                Optional.of(idempotencyKey),
                Duration.ZERO,
                timeout,
                isShort ? settings.patience() : OPENING);
        // Without a session, no keep-alive finds out that the preferred coordinator has stalled.
        var first = settings.endpoints().size() > 1 ? settings.keepAliveTimeout() : settings.answerTimeout();
        var answer = endpoints.settle(within.apply(first), left -> within.apply(settings.answerTimeout()));
        return json.read(answer, Session.class);
    }

    /** Tries each coordinator once, without retries: the next keep-alive follows soon. */
    @Override
    public Session keepAlive(String session) {
        var request = new ApiRequest(
                Method.POST,
                ApiRequest.KEEP_ALIVE,
                List.of(session),
                Optional.empty(),
                Optional.empty(),
                Duration.ZERO,
                settings.keepAliveTimeout(),
                Duration.ZERO);
        var answer = endpoints.settle(request);
        endpoints.probeOthers(request);
        return json.read(answer, Session.class);
    }

    @Override
    public void close(String session) {
        delete("/v1/sessions/{session}", session);
    }

    @Override
    public void useNames(String session, UseNamesRequest request) {
        post("/v1/sessions/{session}/names", request, Optional.empty(), session);
    }

    @Override
    public Hold acquire(String lock, String hold, HoldRequest request) {
        return holds.acquire(lock, hold, request);
    }

    @Override
    public void release(String lock, String hold) {
        holds.release(lock, hold);
    }

    @Override
    public Optional<CompletableFuture<Boolean>> beginRelease(String lock, String hold) {
        return Optional.of(holds.beginRelease(lock, hold));
    }

    @Override
    public void release(String lock, String hold, Duration keepFor) {
        var path = "/v1/locks/{lock}/holds/{hold}?keepFor={keepFor}";
        command(bare(Method.DELETE, path, Duration.ZERO, lock, hold, DurationText.format(keepFor)));
    }

    @Override
    public MultiHold acquireAll(String hold, MultiHoldRequest request) {
        var path = "/v1/holds/{hold}";
        var answer = endpoints.settle(
                putRequest(path, request, wait(request.waitAtMost()), hold),
                left -> putRequest(path, request.withWait(left), left, hold));
        return json.read(answer, MultiHold.class);
    }

    @Override
    public void releaseAll(String hold) {
        delete("/v1/holds/{hold}", hold);
    }

    @Override
    public boolean isCurrent(String lock, long fencingToken) {
        try {
            get("/v1/locks/{lock}/check?fencingToken={token}", lock, fencingToken);
            return true;
        } catch (SynodException.Refused refused) {
            if (refused.type() == ProblemType.STALE_FENCING_TOKEN) {
                return false;
            }
            throw refused;
        }
    }

    @Override
    public Candidate stand(String election, String candidate, CandidateRequest request) {
        var path = "/v1/elections/{election}/candidates/{candidate}";
        return json.read(put(path, request, election, candidate), Candidate.class);
    }

    @Override
    public void withdraw(String election, String candidate) {
        delete("/v1/elections/{election}/candidates/{candidate}", election, candidate);
    }

    @Override
    public Election election(String election, long position, Duration wait) {
        var path = "/v1/elections/{election}?afterPosition={position}&wait={wait}";
        return json.read(poll(path, wait, election, position), Election.class);
    }

    @Override
    public void transferLead(String election, String to) {
        var body = new TransferLeadRequest(Optional.of(to), Optional.empty());
        post("/v1/elections/{election}/transfer", body, Optional.empty(), election);
    }

    @Override
    public KeyFirings reportKeys(String group, String method, KeyFiringsRequest request) {
        var path = "/v1/partitions/{group}/methods/{method}/firings";
        return json.read(post(path, request, Optional.empty(), group, method), KeyFirings.class);
    }

    @Override
    public PartitionGroup partitions(String group, String version, Duration wait) {
        var path = "/v1/partitions/{group}?afterVersion={version}&wait={wait}";
        return json.read(poll(path, wait, group, version), PartitionGroup.class);
    }

    @Override
    public Vacancy vacancy(String election) {
        return json.read(get("/v1/elections/{election}/vacancy", election), Vacancy.class);
    }

    @Override
    public DueRuns dueRuns(String job, Optional<String> catchUp, long position, Duration wait) {
        var path = "/v1/jobs/{job}/due-runs?afterPosition={position}&wait={wait}";
        Function<Duration, ApiRequest> request = left -> catchUp
                .map(which -> bare(
                        Method.GET, path + "&catchUp={catchUp}", left, job, position, DurationText.format(left), which))
                .orElseGet(() -> bare(Method.GET, path, left, job, position, DurationText.format(left)));
        return json.read(endpoints.settle(request.apply(wait), request), DueRuns.class);
    }

    @Override
    public JobNews jobNews(String session, WatchJobsRequest body, Duration wait) {
        var text = Optional.of(json.text(body));
        Function<Duration, ApiRequest> request = left -> new ApiRequest(
                Method.POST,
                ApiRequest.JOB_NEWS,
                List.of(session, DurationText.format(left)),
                text,
                Optional.empty(),
                left,
                settings.answerTimeout(),
                settings.patience());
        return json.read(endpoints.settle(request.apply(wait), request), JobNews.class);
    }

    @Override
    public void reportHung(String session, HungCallsRequest request) {
        put("/v1/sessions/{session}/hung-calls", request, session);
    }

    @Override
    public RunRequest requestRun(String job, StartRunRequest request) {
        var key = Optional.of(UUID.randomUUID().toString());
        return json.read(post("/v1/jobs/{job}/run-requests", request, key, job), RunRequest.class);
    }

    @Override
    public FiringPage firings(String job, Optional<Instant> before, int limit) {
        var path = "/v1/jobs/{job}/firings?limit={limit}";
        var answer = before.map(firing -> get(path + "&before={before}", job, limit, firing))
                .orElseGet(() -> get(path, job, limit));
        return json.read(answer, FiringPage.class);
    }

    @Override
    public Optional<Job> job(String job) {
        return unless(ProblemType.NOT_FOUND, Job.class, () -> get("/v1/jobs/{job}", job));
    }

    @Override
    public List<Job> jobs(String prefix) {
        return json.read(get("/v1/jobs?prefix={prefix}&limit=1000", prefix), JobPage.class).jobs();
    }

    @Override
    public Run claim(String job, Instant firing, ClaimRequest request) {
        return json.read(put("/v1/jobs/{job}/runs/{firing}", request, job, firing), Run.class);
    }

    @Override
    public Run finish(String job, Instant firing, OutcomeRequest request) {
        return json.read(
                post("/v1/jobs/{job}/runs/{firing}/outcome", request, Optional.empty(), job, firing), Run.class);
    }

    @Override
    public Optional<Run> run(String job, Instant firing) {
        return unless(ProblemType.NO_SUCH_RUN, Run.class, () -> get("/v1/jobs/{job}/runs/{firing}", job, firing));
    }

    @Override
    public List<Event> publish(String topic, List<PublishRequest> events, String idempotencyKey) {
        return published(postRequest("/v1/topics/{topic}/events", events, Optional.of(idempotencyKey), topic));
    }

    @Override
    public List<Event> publishWithTopicKey(String topic, List<PublishRequest> events, String idempotencyKey) {
        var path = "/v1/topics/{topic}/events?keyScope=topic";
        return published(postRequest(path, events, Optional.of(idempotencyKey), topic));
    }

    @Override
    public List<Event> publishInLane(String topic, List<PublishRequest> events, int lane, long number) {
        var path = "/v1/topics/{topic}/events?lane={lane}&number={number}";
        return published(postRequest(path, events, Optional.empty(), topic, lane, number));
    }

    private List<Event> published(ApiRequest request) {
        return List.of(json.read(command(request), Event[].class));
    }

    /** Retries for a short time only: the threads that wait for the batch have database connections. */
    @Override
    public BatchReceipt publishBatch(String topic, BatchRequest batch) {
        var request = postRequest("/v1/topics/{topic}/batches", batch, Optional.empty(), topic);
        return json.read(command(request.withPatienceAtMost(OF_BATCH)), BatchReceipt.class);
    }

    /** Asks for more than 100 events only after a page of small ones: an answer is in memory several times. */
    @Override
    public List<Event> events(String topic, long after, Duration wait) {
        var answer = pollEvents(topic, after, largerPages.getOrDefault(topic, USUAL_PAGE), wait);
        var events = json.read(answer, EventPage.class).events();
        if (events.size() < USUAL_PAGE) {
            largerPages.remove(topic);
        } else {
            long fitting = PAGE_CHARACTERS * events.size() / answer.body().length();
            if (largerPages.size() >= MOST_TOPICS) {
                largerPages.clear();
            }
            largerPages.put(topic, (int) Math.max(USUAL_PAGE, Math.min(LARGEST_PAGE, fitting)));
        }
        return events;
    }

    @Override
    public List<Event> events(String topic, long after, int limit, Duration wait) {
        return json.read(pollEvents(topic, after, limit, wait), EventPage.class).events();
    }

    private HttpAnswer pollEvents(String topic, long after, int limit, Duration wait) {
        return poll("/v1/topics/{topic}/events?after={after}&wait={wait}&limit=" + limit, wait, topic, after);
    }

    @Override
    public Optional<Event> firstWithKey(String topic, long after, String key) {
        var answer = get("/v1/topics/{topic}/events?after={after}&key={key}&limit=1", topic, after, key);
        return json.read(answer, EventPage.class).events().stream().findFirst();
    }

    @Override
    public List<Cursor> cursors(String topic) {
        return json.read(get("/v1/topics/{topic}/consumers", topic), CursorList.class).consumers();
    }

    @Override
    public Optional<Cursor> cursor(String topic, String consumer) {
        Supplier<HttpAnswer> request = () -> get("/v1/topics/{topic}/consumers/{consumer}", topic, consumer);
        return unless(ProblemType.NO_SUCH_CONSUMER, Cursor.class, request);
    }

    private <T> Optional<T> unless(ProblemType absent, Class<T> type, Supplier<HttpAnswer> request) {
        try {
            return Optional.of(json.read(request.get(), type));
        } catch (SynodException.Refused refused) {
            if (refused.type() == absent) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    /** Retries for a short time only: a later attempt could reach a restored cluster, and skip its events. */
    @Override
    public Cursor putCursor(String topic, String consumer, CursorRequest body, boolean rewind) {
        var path = "/v1/topics/{topic}/consumers/{consumer}" + (rewind ? "?rewind=true" : "");
        var request = putRequest(path, body, Duration.ZERO, topic, consumer);
        return json.read(endpoints.settle(request.withPatienceAtMost(MOVING)), Cursor.class);
    }

    @Override
    public Relation relation(String event, String other) {
        return json.read(get("/v1/events/{event}/relation/{other}", event, other), EventRelation.class).relation();
    }

    @Override
    public OperatorAnswer operate(OperatorRequest asked) {
        var route = asked.route();
        var query = new TreeMap<>(asked.query());
        query.keySet().retainAll(route.parameters());
        asked.user().filter(any -> route.namesUser()).ifPresent(user -> query.put("user", user));
        var path = new StringJoiner("&", route.path() + "?", "").setEmptyValue(route.path());
        query.keySet().forEach(name -> path.add(name + "={" + name + "}"));
        var variables = new ArrayList<Object>(asked.variables());
        variables.addAll(query.values());
        var request = new ApiRequest(
                Method.valueOf(route.method()),
                path.toString(),
                variables,
                asked.body().map(json::text),
                asked.idempotencyKey(),
                Duration.ZERO,
                settings.answerTimeout(),
                route.isRead() ? Duration.ZERO : OF_OPERATOR);
        var answer = endpoints.settle(request, left -> request, Endpoints.Route.AT_MOST_ONCE);
        var body = Optional.of(answer).filter(any -> !answer.body().isEmpty());
        return new OperatorAnswer(body.map(any -> json.read(answer, Object.class)), answer.position().orElseThrow());
    }

    private static Duration wait(Optional<String> text) {
        return text.map(DurationText::parse).orElse(Duration.ZERO);
    }

    /** Sends a request that may share its way with those of other threads. */
    private HttpAnswer command(ApiRequest request) {
        return endpoints.settle(request, left -> request, Endpoints.Route.TOGETHER);
    }

    private HttpAnswer get(String path, Object... variables) {
        return endpoints.settle(bare(Method.GET, path, Duration.ZERO, variables));
    }

    /** @param path has the variables name, after and wait, in this order */
    private HttpAnswer poll(String path, Duration wait, String name, Object after) {
        Function<Duration, ApiRequest> request =
                left -> bare(Method.GET, path, left, name, after, DurationText.format(left));
        return endpoints.settle(request.apply(wait), request);
    }

    private void delete(String path, Object... variables) {
        endpoints.settle(bare(Method.DELETE, path, Duration.ZERO, variables));
    }

    private HttpAnswer put(String path, Object body, Object... variables) {
        return endpoints.settle(putRequest(path, body, Duration.ZERO, variables));
    }

    private ApiRequest putRequest(String path, Object body, Duration wait, Object... variables) {
        return new ApiRequest(
                Method.PUT,
                path,
                List.of(variables),
                Optional.of(json.text(body)),
                Optional.empty(),
                wait,
                settings.answerTimeout(),
                settings.patience());
    }

    private HttpAnswer post(String path, Object body, Optional<String> key, Object... variables) {
        return endpoints.settle(postRequest(path, body, key, variables));
    }

    private ApiRequest postRequest(String path, Object body, Optional<String> key, Object... variables) {
        return new ApiRequest(
                Method.POST,
                path,
                List.of(variables),
                Optional.of(json.text(body)),
                key,
                Duration.ZERO,
                settings.answerTimeout(),
                settings.patience());
    }

    /** A request without a body. */
    private ApiRequest bare(Method method, String path, Duration wait, Object... variables) {
        return new ApiRequest(
                method,
                path,
                List.of(variables),
                Optional.empty(),
                Optional.empty(),
                wait,
                settings.answerTimeout(),
                settings.patience());
    }
}
