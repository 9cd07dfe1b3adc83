package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.synod.api.CandidateRequest;
import dev.synod.api.ClaimRequest;
import dev.synod.api.Explanation;
import dev.synod.api.Explanation.Reason;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.ProblemList;
import dev.synod.api.Run;
import dev.synod.api.UseNamesRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.NodeRelease;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import dev.synod.service.ElectionService;
import dev.synod.service.ExplanationService;
import dev.synod.service.JobService;
import dev.synod.service.LockService;
import dev.synod.service.NameService;
import dev.synod.service.NodeClient;
import dev.synod.service.ProblemService;
import dev.synod.service.RequestContext;
import dev.synod.service.Result;
import dev.synod.service.RunService;
import dev.synod.service.SessionService;
import dev.synod.service.explanation.Viewer.ReadAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Those who use a cluster of three nodes, and the one who asks it why. Time stands still until it is advanced. */
final class People {

    private static final Optional<String> NONE = Optional.empty();

    private final Table table = new Table(3);
    private final RequestContext request = new RequestContext(CausalContext.EMPTY, new TableWaiter(table, () -> {}));

    private NodeRelease release = new NodeRelease("1.0", FeatureLevel.NEWEST);

    People() {
        table.advance(Duration.ofSeconds(2));
    }

    Table table() {
        return table;
    }

    RequestContext request() {
        return request;
    }

    Instant now() {
        return Instant.EPOCH.plusNanos(nanos());
    }

    private long nanos() {
        return table.all().getFirst().status().lastTurnNanos();
    }

    void advance(Duration time) {
        table.advance(time);
    }

    private NodeClient client() {
        return new NodeClient(table.president());
    }

    LockService locks() {
        return new LockService(client());
    }

    ElectionService elections() {
        return new ElectionService(client());
    }

    RunService runs() {
        return new RunService(client(), this::now);
    }

    JobService jobs() {
        return new JobService(client(), JobClocks.of(this::now));
    }

    SessionService sessions() {
        return new SessionService(client());
    }

    <T> T done(Result<T> result) {
        return result instanceof Result.Ok<T> ok ? ok.body() : fail(result.toString());
    }

    // ---- what they do

    /** A process that stays. */
    String session(String process) {
        return session(process, "1h");
    }

    String session(String process, String ttl) {
        var open = new OpenSessionRequest(Optional.of(process), Optional.of(ttl), Optional.empty());
        return done(sessions().open(open, NONE, request)).id();
    }

    /** Asks for a lock, and stays in its queue. */
    Hold ask(String lock, String session, String mode) {
        return ask(lock, session, mode, "0s");
    }

    Hold ask(String lock, String session, String mode, String lockDelay) {
        var permits = mode.equals("permit") ? Optional.of(2) : Optional.<Integer>empty();
        var body = new HoldRequest(
                Optional.of(session), NONE, NONE, Optional.of(mode), permits, Optional.of(lockDelay), NONE,
                Optional.of(true));
        return done(locks().acquire(lock, "of-" + process(session), body, request).await());
    }

    /** As a second thread of the session does. */
    void askAgain(String lock, String session) {
        var body = new HoldRequest(
                Optional.of(session), NONE, NONE, NONE, Optional.empty(), NONE, NONE, Optional.of(true));
        done(locks().acquire(lock, "second-of-" + process(session), body, request).await());
    }

    void askForAll(String session, String... names) {
        var shares = Stream.of(names)
                .map(lock -> new MultiHoldRequest.Share(Optional.of(lock), NONE, Optional.empty()))
                .toList();
        done(locks().acquireAll("all", new MultiHoldRequest(
                Optional.of(session), NONE, NONE, Optional.of(shares), NONE, NONE, Optional.of(true)), request)
                .await());
    }

    private static String process(String session) {
        return session.substring(0, session.indexOf('@'));
    }

    void stand(String election, String session, int priority) {
        var body = new CandidateRequest(Optional.of(session), NONE, NONE, Optional.of(""), Optional.of(priority));
        done(elections().enter(election, process(session), body, request));
    }

    void declare(String job, String schedule, String session) {
        var use = new UseNamesRequest.Use(Optional.of("schedule"), Optional.of(job), Optional.of(schedule));
        var unused = new NameService(client()).use(session, new UseNamesRequest(Optional.of(List.of(use))), request);
    }

    Run claim(String job, Instant firing, String session) {
        var body = new ClaimRequest(Optional.of(session), NONE, Optional.of(2));
        return done(runs().claim(job, firing.toString(), body, request));
    }

    void finish(Run run, String outcome, String detail) {
        var body = new OutcomeRequest(Optional.of(run.fencingToken()), Optional.of(outcome), Optional.of(detail));
        done(runs().finish(run.job(), run.firing().toString(), body, request));
    }

    // ---- what they ask

    ExplanationService explanations(Node node) {
        return new ExplanationService(new NodeClient(node), JobClocks.of(this::now));
    }

    void endAsOperator(String session) {
        var closing = new Command.CloseSession(SessionId.parse(session));
        var forced = new Command.ByCaller("anna", NONE, Optional.of(closing.session()), closing);
        table.wait(table.president().submit(forced, Duration.ofSeconds(1)));
    }

    Explanation whyLock(String lock) {
        return done(explanations(table.president()).lock(lock, ReadAccess.ALL, request));
    }

    Explanation whyElection(String election) {
        return done(explanations(table.president()).election(election, ReadAccess.ALL, request));
    }

    Explanation whyJob(String job, Optional<Instant> firing) {
        return done(explanations(table.president())
                .job(job, firing.map(Instant::toString), ReadAccess.ALL, request));
    }

    List<ProblemList.Item> problems(Node node, ReadAccess access) {
        var service = new ProblemService(new NodeClient(node), JobClocks.of(this::now), this::connected, List.of());
        return done(service.problems(access, request)).problems();
    }

    private SortedMap<NodeId, NodeRelease> connected() {
        var releases = new TreeMap<NodeId, NodeRelease>();
        table.all().forEach(node -> releases.put(node.status().self(), release));
        return releases;
    }

    /** From now on, each node says that it runs this release. */
    void upgrade(NodeRelease newest) {
        release = newest;
    }

    static List<String> codes(Explanation explained) {
        return explained.reasons().stream().map(Reason::code).toList();
    }

    static Reason reason(Explanation explained, String code) {
        var found = explained.reasons().stream().filter(reason -> reason.code().equals(code)).toList();
        assertThat(found).as(code + " in " + explained).hasSize(1);
        return found.getFirst();
    }
}
