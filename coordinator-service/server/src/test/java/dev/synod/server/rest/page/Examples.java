package dev.synod.server.rest.page;

import dev.synod.api.AbortRequest;
import dev.synod.api.AbortedCalls;
import dev.synod.api.AddMemberRequest;
import dev.synod.api.Candidate;
import dev.synod.api.CandidateRequest;
import dev.synod.api.ClaimRequest;
import dev.synod.api.Cluster;
import dev.synod.api.CommandAnswers;
import dev.synod.api.CommandsRequest;
import dev.synod.api.DueRun;
import dev.synod.api.DueRuns;
import dev.synod.api.Election;
import dev.synod.api.ElectionPage;
import dev.synod.api.EmptyRequest;
import dev.synod.api.Explanation;
import dev.synod.api.FinishedUpgrade;
import dev.synod.api.Firing;
import dev.synod.api.FiringPage;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.HungCallsRequest;
import dev.synod.api.Job;
import dev.synod.api.JobNews;
import dev.synod.api.JobPage;
import dev.synod.api.JobPause;
import dev.synod.api.KeyFirings;
import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.Lock;
import dev.synod.api.LockPage;
import dev.synod.api.LongestWaits;
import dev.synod.api.Members;
import dev.synod.api.MultiHold;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroupPage;
import dev.synod.api.PauseRequest;
import dev.synod.api.Problem;
import dev.synod.api.ProblemList;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.api.RunPage;
import dev.synod.api.RunRequest;
import dev.synod.api.Session;
import dev.synod.api.SessionPage;
import dev.synod.api.StartRunRequest;
import dev.synod.api.Subject;
import dev.synod.api.TransferLeadRequest;
import dev.synod.api.TransferPresidencyRequest;
import dev.synod.api.UseNamesRequest;
import dev.synod.api.Vacancy;
import dev.synod.api.Waits;
import dev.synod.api.WatchJobsRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.Relation;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.BatchReceipt;
import dev.synod.api.event.BatchRequest;
import dev.synod.api.event.ClusterChanges;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorList;
import dev.synod.api.event.CursorPage;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.DeliveryRequest;
import dev.synod.api.event.Event;
import dev.synod.api.event.EventPage;
import dev.synod.api.event.EventRelation;
import dev.synod.api.event.Neighbours;
import dev.synod.api.event.PublishRequest;
import dev.synod.api.event.SettledLetters;
import dev.synod.api.event.Topic;
import dev.synod.api.event.TopicPage;
import dev.synod.api.operator.ApplicationWork;
import dev.synod.api.operator.Checkup;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One example of each record, as records: what the page shows is what the API writes. */
final class Examples {

    private static final Instant AT = Instant.parse("2026-01-01T12:00:00Z");
    private static final Instant KEY_FIRING = Instant.parse("2026-01-01T02:00:00Z");
    private static final String BILLING = "billing-0@1042";

    private static final Session SESSION = new Session(
            BILLING,
            "billing-0",
            "10s",
            Map.of("zone", "a"),
            1042,
            AT,
            List.of(new Session.HeldLock("ledger", "a1")),
            List.of(new Session.Candidacy("reports", "billing-0")));

    private static final Hold HELD = new Hold(
            "ledger",
            "a1",
            BILLING,
            "exclusive",
            Hold.State.held,
            Optional.of(1077L),
            Optional.of(1077L),
            Optional.of(AT),
            Optional.empty(),
            Optional.of(CausalContext.parse("lamport=45;" + BILLING + "=17")),
            Optional.empty(),
            Optional.empty());

    private static final MultiHold MANY = new MultiHold(
            "a1",
            BILLING,
            List.of(
                    new MultiHold.Share("audit", "shared", Optional.empty()),
                    new MultiHold.Share("ledger", "exclusive", Optional.empty())),
            Hold.State.held,
            Optional.of(1077L),
            Optional.of(1077L),
            Optional.of(AT),
            Optional.empty(),
            Optional.of(CausalContext.parse("lamport=45;" + BILLING + "=17")));

    private static final Run RUN = new Run(
            "reports",
            AT,
            Run.State.claimed,
            "billing-0",
            BILLING,
            1,
            3,
            1077,
            1077,
            AT,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    private static final JobPause PAUSE = new JobPause(RUN.job(), "no paper", "anna", 1090, AT);

    private static final Job JOB = new Job(
            RUN.job(), 7, Optional.of(RUN), Optional.of(PAUSE), Optional.of("cron 0 0 12 * * * in UTC"),
            Optional.of(AT.plusSeconds(86_400)), 2, Optional.empty(), 0, Optional.of(AT.minusSeconds(86_390)), 0);

    private static final Firing MISSED = new Firing(
            AT, Firing.State.missed, Optional.empty(), List.of(), Optional.of(Firing.Cause.no_instance),
            Optional.empty(), Optional.empty(), false);

    private static final RunRequest REQUEST = new RunRequest(
            RUN.job(), AT, 1095, AT.plusSeconds(600), AT.plusSeconds(600), 0, false, Optional.of("anna"),
            Optional.of("the bank is back"));

    private static final DueRun DUE = new DueRun(AT, DueRun.Kind.requested, Optional.of(1095L), 0, Optional.empty());

    private static final Lock LOCK = new Lock(
            "ledger",
            Optional.of("exclusive"),
            Optional.of(1077L),
            List.of(HELD),
            List.of(new Lock.Waiting("b1", "web-1@988", "exclusive", 1)));

    private static final Candidate LEADER = new Candidate(
            "reports", "billing-0", BILLING, "http://10.0.0.7:8080", 0, Candidate.State.leader, Optional.of(1080L),
            Optional.of(CausalContext.parse("lamport=45;" + BILLING + "=17")));

    private static final Candidate FOLLOWER = new Candidate(
            "reports",
            "billing-1",
            "billing-1@1050",
            "http://10.0.0.8:8080",
            0,
            Candidate.State.candidate,
            Optional.empty(),
            Optional.empty());

    private static final Cursor CURSOR = new Cursor(
            "orders", "billing", 812, 0, true, Optional.of(Cursor.Store.cluster), 1077, Optional.empty(), 0, 3_355_443,
            0, Optional.empty(), Optional.empty());

    private static final Event EVENT = new Event(
            BILLING + ":17",
            "orders",
            812,
            "order.placed",
            Optional.of("order-7"),
            Map.of("total", 12),
            2310,
            List.of("web-1@988:3"),
            new CausalStamp(
                    BILLING, new LamportClock(45), VectorClock.from(Map.of(BILLING, 17L, "web-1@988", 3L))),
            AT);

    private static final Election ELECTION =
            new Election("reports", Optional.of(1080L), Optional.of(LEADER), List.of(LEADER, FOLLOWER), 1080);

    private static final Map<Class<?>, Record> ALL = Map.ofEntries(
            Map.entry(Session.class, SESSION),
            Map.entry(SessionPage.class, new SessionPage(List.of(SESSION), Optional.of(BILLING))),
            Map.entry(Hold.class, HELD),
            Map.entry(MultiHold.class, MANY),
            Map.entry(MultiHoldRequest.class, manyHoldRequest()),
            Map.entry(Run.class, RUN),
            Map.entry(Vacancy.class, new Vacancy(1080, Optional.of(AT))),
            Map.entry(RunPage.class, new RunPage(List.of(RUN), Optional.of(AT))),
            Map.entry(Job.class, JOB),
            Map.entry(JobPage.class, new JobPage(List.of(JOB), Optional.empty())),
            Map.entry(FiringPage.class, new FiringPage(List.of(MISSED), Optional.empty())),
            Map.entry(DueRuns.class, new DueRuns(List.of(DUE), 1095)),
            Map.entry(JobNews.class, new JobNews(List.of(new JobNews.OfJob(
                    RUN.job(), List.of(DUE), List.of(new JobNews.Abort(1077, false, "anna")), 4_711)))),
            Map.entry(WatchJobsRequest.class, new WatchJobsRequest(Optional.of(List.of(new WatchJobsRequest.Watch(
                    Optional.of(RUN.job()), Optional.of("all"), Optional.of("recent"), Optional.of(0L)))))),
            Map.entry(HungCallsRequest.class, new HungCallsRequest(Optional.of(List.of(new HungCallsRequest.Call(
                    Optional.of("inbox"),
                    Optional.of(7L),
                    Optional.of("the call for the key acme"),
                    Optional.of(600_000L),
                    Optional.of(false)))))),
            Map.entry(AbortRequest.class, new AbortRequest(Optional.of(false))),
            Map.entry(AbortedCalls.class, new AbortedCalls(List.of(
                    new AbortedCalls.Call(BILLING, 1077, "the run for " + AT)))),
            Map.entry(RunRequest.class, REQUEST),
            Map.entry(
                    StartRunRequest.class,
                    new StartRunRequest(Optional.of(AT.toString()), Optional.of(false), REQUEST.reason())),
            Map.entry(JobPause.class, PAUSE),
            Map.entry(Checkup.class, new Checkup(problems().problems(), List.of(new Checkup.Gauge(
                    "synod_job_failed",
                    "1 if a recent run has failed for good or has no result",
                    List.of(new Checkup.Series(Map.of("name", "reports"), 1_000)))))),
            Map.entry(ApplicationWork.class, new ApplicationWork(
                    List.of(new ApplicationWork.JobWithFirings(JOB, List.of(MISSED))), List.of(), List.of())),
            Map.entry(
                    DeliveryRequest.class, new DeliveryRequest(Optional.of(7L), Optional.empty(), REQUEST.reason())),
            Map.entry(SettledLetters.class, new SettledLetters(1)),
            Map.entry(
                    UseNamesRequest.class,
                    new UseNamesRequest(Optional.of(List.of(new UseNamesRequest.Use(
                            Optional.of("job"), Optional.of("cleanup"), Optional.of("billing")))))),
            Map.entry(PauseRequest.class, new PauseRequest(Optional.of(PAUSE.reason()))),
            Map.entry(
                    ClaimRequest.class,
                    new ClaimRequest(
                            Optional.of(BILLING), Optional.of("billing-0"), Optional.of(3), Optional.of(false))),
            Map.entry(
                    OutcomeRequest.class,
                    new OutcomeRequest(Optional.of(1077L), Optional.of("succeeded"), Optional.of("812 rows"))),
            Map.entry(
                    Waits.class,
                    new Waits(
                            List.of(new Waits.Wait("web-1@988", "ledger", "b1", List.of(BILLING))), List.of())),
            Map.entry(
                    LongestWaits.class,
                    new LongestWaits(
                            List.of(new LongestWaits.TimedWait(
                                    "ledger", "b1", "web-1@988", 1, 1, AT, true, 1,
                                    Optional.of(BILLING), Optional.of(AT))),
                            1)),
            Map.entry(Explanation.class, explanation()),
            Map.entry(ProblemList.class, problems()),
            Map.entry(Lock.class, LOCK),
            Map.entry(LockPage.class, new LockPage(List.of(LOCK), Optional.of("ledger"))),
            Map.entry(Candidate.class, LEADER),
            Map.entry(Election.class, ELECTION),
            Map.entry(ElectionPage.class, new ElectionPage(List.of(ELECTION), Optional.empty())),
            Map.entry(KeyFiringsRequest.class, keyFiringsRequest()),
            Map.entry(KeyFirings.class, new KeyFirings(List.of(new KeyFirings.KeyFiring("acme", KEY_FIRING, true)))),
            Map.entry(PartitionGroup.class, partitionGroup()),
            Map.entry(
                    PartitionGroupPage.class,
                    new PartitionGroupPage(
                            List.of(PartitionGroupPage.GroupSummary.of(partitionGroup())), Optional.empty())),
            Map.entry(Event.class, EVENT),
            Map.entry(EventPage.class, new EventPage(List.of(EVENT), 812)),
            Map.entry(CursorList.class, new CursorList(List.of(CURSOR))),
            Map.entry(CursorPage.class, new CursorPage(List.of(CURSOR), Optional.of("orders"))),
            Map.entry(BatchRequest.class, batchRequest()),
            Map.entry(BatchReceipt.class, new BatchReceipt(813, 813, false)),
            Map.entry(TopicPage.class, new TopicPage(List.of(new Topic("orders", 400, 413, 812)), Optional.empty())),
            Map.entry(PublishRequest.class, publishRequest()),
            Map.entry(Neighbours.class, new Neighbours(List.of(EVENT))),
            Map.entry(EventRelation.class, new EventRelation(Relation.CONCURRENT)),
            Map.entry(Cursor.class, CURSOR),
            Map.entry(CursorRequest.class, new CursorRequest(Optional.of(812L))),
            Map.entry(Cluster.class, cluster()),
            Map.entry(ClusterChanges.class, new ClusterChanges(cluster(), List.of(EVENT))),
            Map.entry(FinishedUpgrade.class, new FinishedUpgrade(2, List.of(1_000_017))),
            Map.entry(Members.class, members()),
            Map.entry(
                    AddMemberRequest.class,
                    new AddMemberRequest(Optional.of(4), Optional.of("10.0.0.4:7172"), Optional.of("a new zone"))),
            Map.entry(
                    OpenSessionRequest.class,
                    new OpenSessionRequest(
                            Optional.of("billing-0"), Optional.of("10s"), Optional.of(Map.of("zone", "a")))),
            Map.entry(HoldRequest.class, holdRequest()),
            Map.entry(CommandsRequest.class, commandsRequest()),
            Map.entry(CommandAnswers.class, commandAnswers()),
            Map.entry(CandidateRequest.class, candidateRequest()),
            Map.entry(
                    TransferLeadRequest.class,
                    new TransferLeadRequest(Optional.of("billing-1"), Optional.of("billing-0 is drained"))),
            Map.entry(
                    TransferPresidencyRequest.class,
                    new TransferPresidencyRequest(Optional.of(2), Optional.of("node 1 gets a new disk"))),
            Map.entry(EmptyRequest.class, new EmptyRequest()));

    private Examples() {}

    /** The example of a body. */
    static Optional<Record> of(Class<?> body) {
        return Optional.ofNullable(ALL.get(body));
    }

    private static CommandsRequest commandsRequest() {
        Optional<String> none = Optional.empty();
        return new CommandsRequest(Optional.of(List.of(
                new CommandsRequest.Item(
                        Optional.of("DELETE"), Optional.of("/v1/locks/audit/holds/a0"), none, none, none, null),
                new CommandsRequest.Item(
                        Optional.of("PUT"),
                        Optional.of("/v1/locks/ledger/holds/a1"),
                        none,
                        none,
                        none,
                        Map.of("session", BILLING)))));
    }

    private static CommandAnswers commandAnswers() {
        return new CommandAnswers(List.of(
                new CommandAnswers.Item(204, Optional.of(1076L), Optional.empty(), Optional.empty(), null),
                new CommandAnswers.Item(200, Optional.of(1077L), Optional.empty(), Optional.empty(), HELD)));
    }

    /** The example of a problem: with the fields that its type has. */
    static Problem of(ProblemType type) {
        return Problem.of(type, "What went wrong here, and what to do.", fields(type));
    }

    private static Map<String, Object> fields(ProblemType type) {
        return switch (type) {
            case INVALID_REQUEST -> Map.of(
                    "errors", List.of(new Problem.FieldError("ttl", "must be 1s to 24h, not 100ms")));
            case LOCK_UNAVAILABLE -> new TreeMap<>(Map.of("holders", List.of(HELD), "queueLength", 1));
            case HOLD_CONFLICT -> Map.of("permits", 3);
            case SESSION_EXPIRED -> Map.of("endedPosition", 1090);
            case STALE_FENCING_TOKEN -> Map.of("currentFencingToken", 1077);
            case ALREADY_CLAIMED -> Map.of("run", RUN);
            case JOB_PAUSED -> new TreeMap<>(Map.of(
                    "reason", PAUSE.reason(), "by", PAUSE.by(), "pausedPosition", PAUSE.pausedPosition()));
            case NAME_IN_USE -> new TreeMap<>(
                    Map.of("kind", "job", "name", "cleanup", "value", "billing", "session", BILLING));
            case TRIMMED -> Map.of("firstSequence", 413);
            case TOO_LARGE -> Map.of("limit", 1_048_576);
            case FORBIDDEN -> Map.of("right", "locks:acquire:ledger");
            case UNAUTHENTICATED,
                    NOT_FOUND,
                    MEMBER_CHANGE_REFUSED,
                    NOT_UPGRADED,
                    NOT_SERVING,
                    NO_SUCH_SESSION,
                    NO_SUCH_EVENT,
                    NO_SUCH_HOLD,
                    NO_SUCH_CANDIDATE,
                    NO_SUCH_RUN,
                    NO_SUCH_CONSUMER,
                    NO_SUCH_MEMBER,
                    METHOD_NOT_ALLOWED,
                    NOT_ACCEPTABLE,
                    IDEMPOTENCY_KEY_REUSED,
                    HOLD_RELEASED,
                    KEY_FORGOTTEN,
                    UNSUPPORTED_MEDIA_TYPE,
                    TOO_MANY_REQUESTS,
                    INTERNAL,
                    NO_QUORUM,
                    OVERLOADED,
                    UNKNOWN_OUTCOME,
                    NOT_CAUGHT_UP -> Map.of();
        };
    }

    private static PartitionGroup partitionGroup() {
        var offer = new PartitionGroup.KeyOffer(1, "9f86d081884c7d65");
        var claim = new PartitionGroup.KeyClaim(
                "acme", "3b1f07c2-1", Optional.of(1077L), Optional.empty(), Optional.empty());
        var instance = new PartitionGroup.Participant("billing-0@1042", Optional.of(offer), List.of(claim));
        return new PartitionGroup("tenants", "5c1e90af", List.of(instance));
    }

    private static KeyFiringsRequest keyFiringsRequest() {
        var report = new KeyFiringsRequest.KeyReport(
                Optional.of("acme"), Optional.of(1077L), Optional.of(KEY_FIRING.toString()), Optional.of("due"),
                Optional.empty(), Optional.empty());
        return new KeyFiringsRequest(
                Optional.of(BILLING), Optional.of("cron 0 0 2 * * * in UTC"), Optional.of(List.of(report)));
    }

    private static BatchRequest batchRequest() {
        var one = publishRequest();
        var item = new BatchRequest.Item(one.type(), one.key(), one.data());
        var id = new BatchRequest.Id("outbox-7f3a", 17, "c41d09");
        return BatchRequest.of(one.session().orElseThrow(), id, List.of(item));
    }

    private static PublishRequest publishRequest() {
        return new PublishRequest(
                Optional.of(BILLING),
                Optional.of("order.placed"),
                Optional.of("order-7"),
                Map.of("total", 12),
                Optional.of(List.of("web-1@988:3")));
    }

    private static HoldRequest holdRequest() {
        return new HoldRequest(
                Optional.of(BILLING),
                Optional.empty(),
                Optional.empty(),
                Optional.of("exclusive"),
                Optional.empty(),
                Optional.of("0s"),
                Optional.of("5s"),
                Optional.of(false));
    }

    private static MultiHoldRequest manyHoldRequest() {
        return new MultiHoldRequest(
                Optional.of(BILLING),
                Optional.empty(),
                Optional.empty(),
                Optional.of(List.of(
                        new MultiHoldRequest.Share(Optional.of("ledger"), Optional.empty(), Optional.empty()),
                        new MultiHoldRequest.Share(Optional.of("audit"), Optional.of("shared"), Optional.empty()))),
                Optional.of("0s"),
                Optional.of("5s"),
                Optional.of(false));
    }

    private static CandidateRequest candidateRequest() {
        return new CandidateRequest(
                Optional.of(BILLING),
                Optional.empty(),
                Optional.empty(),
                Optional.of("http://10.0.0.7:8080"),
                Optional.of(0));
    }

    private static Explanation explanation() {
        return new Explanation(
                Subject.Kind.lock,
                LOCK.lock(),
                BILLING + " has held it for 3 minutes. 1 other waits.",
                List.of(new Explanation.Reason(
                        "held",
                        BILLING + " has held it since 12:00:00 UTC, as hold a1 with fencing token 1077.",
                        Optional.of("Wait until it is released, or take it from its holder: synod locks break ledger"
                                + " --reason '...'"),
                        Optional.of(new Subject(Subject.Kind.session, BILLING)))));
    }

    private static ProblemList problems() {
        return new ProblemList(List.of(new ProblemList.Item(
                "job-paused",
                ProblemList.Severity.warning,
                "Job reports has been paused for 3 minutes, by anna: no paper.",
                Optional.of("synod resume reports"),
                Optional.of(new Subject(Subject.Kind.job, "reports")))));
    }

    private static Members members() {
        return new Members(
                List.of(
                        new Members.Member(1, "10.0.0.1:7172", "voter", "presiding"),
                        new Members.Member(4, "10.0.0.4:7172", "observer", "catching-up")),
                List.of(new Members.Change(4, "add", "catching-up")));
    }

    private static Cluster cluster() {
        var president = new Cluster.Member(
                1, "10.0.0.1:7172", "voter", "presiding", 1090, Optional.of(1090L), Optional.of(0L),
                Optional.of("0.2.0"), Optional.of(2));
        var follower = new Cluster.Member(
                2, "10.0.0.2:7172", "voter", "following", 1090, Optional.empty(), Optional.of(12L),
                Optional.of("0.1.0"), Optional.of(1));
        return new Cluster(
                "synod",
                1,
                Optional.of(1),
                new Cluster.Ballot(7, 1),
                List.of(president, follower),
                1090,
                1090,
                1,
                0,
                1,
                new Cluster.Memory(1_300_000, 67_108_864),
                Optional.empty());
    }
}
