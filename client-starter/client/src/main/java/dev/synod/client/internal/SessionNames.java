package dev.synod.client.internal;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.api.UseNamesRequest;
import dev.synod.client.Runs;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Tells the cluster what this process means by its names: whose jobs, elections and ShedLock locks they are, and which
 * schedule a job has. The cluster refuses that while a live session means something else.
 *
 * <p>Each name costs one request in each session. Spec: {@code Names.tla}.
 */
public final class SessionNames {

    /** Of each kind. Further names are not compared: a program that makes them from ids must not fill the cluster. */
    private static final int MOST = 1_000;

    /** After this time, a declaration that the cluster has refused is tried again. */
    static final Duration ASKS_AGAIN = Duration.ofSeconds(5);

    /** After this time, one is tried again that does not wait for a deployment, but for an operator. */
    private static final Duration ASKS_AGAIN_RARELY = Duration.ofMinutes(1);

    /** So many of the longest names and values fit into a request. */
    private static final int MOST_IN_REQUEST = 500;

    private static final Logger LOG = LoggerFactory.getLogger(SessionNames.class);
    private static final String NOT_UPGRADED = "The Synod cluster is older than this starter: upgrade all its nodes,"
            + " and then run synod upgrade --finish.";

    private final SynodClient client;
    private final SessionKeeper keeper;
    private final Naming naming;
    private final AtomicBoolean isBegun = new AtomicBoolean();

    /** The jobs that are not compared, because they belong to an election. */
    private final Set<String> ofLeaders = ConcurrentHashMap.newKeySet();

    /** What is known of each name, by its kind and its name in the cluster. */
    private final Map<Kind, Map<String, Status>> known = new EnumMap<>(Kind.class);

    /** The last session in which a request has succeeded, which shows that the cluster has the feature level. */
    private Optional<ActiveSession> answered = Optional.empty();

    /** When each refused declaration is tried again, as {@link Timers#nanos}. */
    private final Map<Use, Long> askedAgainAt = new ConcurrentHashMap<>();

    public SessionNames(SynodClient client, SessionKeeper keeper, Naming naming) {
        this.client = client;
        this.keeper = keeper;
        this.naming = naming;
    }

    private enum Kind {
        JOB,
        ELECTION,
        LOCK,
        SCHEDULE,
        UNSCHEDULED,
        TURNED_OFF,
        CUMULATIVE,
        PUNCTUAL;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param written the name as the application's code has it */
    private record Use(Kind kind, String written, String name, String value) {}

    /**
     * A name as this process has last wanted it.
     *
     * @param session in which the cluster has granted it
     * @param refusal the cluster's last answer, if that was no
     */
    private record Status(Use use, Optional<ActiveSession> session, Optional<String> refusal) {}

    public Naming naming() {
        return naming;
    }

    /** Notes the jobs and elections that are known before their first use. */
    public synchronized void expect(Collection<String> jobs, Collection<String> elections) {
        Stream.concat(jobs.stream().flatMap(this::ofJob), elections.stream().flatMap(this::ofElection))
                .filter(this::isWithinLimit)
                .forEach(use -> note(new Status(use, Optional.empty(), Optional.empty())));
    }

    /** Notes the jobs in which leaders record their firings. Their elections are compared, or shared, for them. */
    public void leaveToElections(Collection<String> jobs) {
        ofLeaders.addAll(jobs);
    }

    /**
     * Asks for the expected names now, if there is a session.
     *
     * @throws SynodException.Refused with {@code NAME_IN_USE} or {@code NOT_UPGRADED}; other failures are left to the
     *     first use of each name
     */
    public void check() {
        try {
            keeper.living().ifPresent(this::askForAll);
        } catch (SynodException failed) {
            if (failed instanceof SynodException.Refused refused && isFinal(refused)) {
                throw refused;
            }
            LOG.debug("the names are compared at their first use: {}", failed.getMessage());
        }
    }

    private static boolean isFinal(SynodException.Refused refused) {
        return refused.type() == ProblemType.NAME_IN_USE || refused.type() == ProblemType.NOT_UPGRADED;
    }

    /** Asks again in each new session. Otherwise the name of a nightly job would be free for hours after an outage. */
    public void keep() {
        if (isBegun.compareAndSet(false, true)) {
            keeper.onOpened(() -> {
                try {
                    check();
                } catch (SynodException.Refused refused) {
                    LOG.error(refused.problem().detail());
                }
            });
        }
    }

    private void askForAll(ActiveSession active) {
        List<Use> uses;
        synchronized (this) {
            uses = known.values().stream()
                    .flatMap(ofKind -> ofKind.values().stream())
                    .filter(status -> status.refusal().isEmpty() && !isGranted(status.use(), active))
                    .map(Status::use)
                    .toList();
            if (uses.isEmpty() && answered.equals(Optional.of(active))) {
                return;
            }
        }
        ask(active, uses);
    }

    /** Comes before each claim. The schedule comes last: that of another application must not get in first. */
    void useJob(ActiveSession active, String job, Optional<String> schedule) {
        ofJob(job).forEach(use -> use(active, use));
        schedule.ifPresent(text -> use(active, new Use(Kind.SCHEDULE, job, naming.job(job), text)));
    }

    /**
     * Says that this process can run these jobs, now and in each later session. The cluster then knows which firings
     * are missing, and whether a process could have run them. A refusal is left to the job's claims.
     *
     * @return false if a schedule waits for the end of the sessions that have another
     */
    boolean declare(ActiveSession active, List<Runs.Watch> watches) {
        var jobs = watches.stream().filter(watch -> watch.role() != Runs.Role.CALLS_ONLY).toList();
        declareMissing(active, jobs.stream().flatMap(watch -> ofJob(watch.job().job())).toList());
        var declarations = jobs.stream()
                .filter(watch -> ofJob(watch.job().job()).noneMatch(use -> isMissing(use, active)))
                .flatMap(this::declarations)
                .toList();
        declareMissing(active, declarations);
        synchronized (this) {
            return declarations.stream().noneMatch(use -> status(use).flatMap(Status::refusal).isPresent());
        }
    }

    private Stream<Use> declarations(Runs.Watch watch) {
        var job = watch.job().job();
        Function<Kind, Use> plain = kind -> new Use(kind, job, naming.job(job), "-");
        var schedule = watch.job().schedule().filter(text -> watch.role() == Runs.Role.SCHEDULED);
        if (schedule.isEmpty()) {
            return Stream.of(plain.apply(watch.role() == Runs.Role.TURNED_OFF ? Kind.TURNED_OFF : Kind.UNSCHEDULED));
        }
        return Stream.of(
                        watch.job().catchUp().filter("last"::equals).map(last -> plain.apply(Kind.CUMULATIVE)),
                        schedule.filter(text -> text.contains("every ")).map(rate -> plain.apply(Kind.PUNCTUAL)),
                        schedule.map(text -> new Use(Kind.SCHEDULE, job, naming.job(job), text)))
                .flatMap(Optional::stream);
    }

    private synchronized boolean isMissing(Use use, ActiveSession active) {
        return !isGranted(use, active) && isWithinLimit(use);
    }

    private void declareMissing(ActiveSession active, List<Use> wanted) {
        long now = active.timers().nanos();
        var uses = new ArrayList<Use>();
        for (Use use : wanted) {
            if (askedAgainAt.getOrDefault(use, now) - now <= 0 && begin(active, use)) {
                uses.add(use);
            }
        }
        for (int from = 0; from < uses.size(); from += MOST_IN_REQUEST) {
            declareEach(active, uses.subList(from, Math.min(uses.size(), from + MOST_IN_REQUEST)));
        }
    }

    /** A refusal names one use, and a missing right fails the whole request. So it asks for each half again. */
    private void declareEach(ActiveSession active, List<Use> uses) {
        try {
            ask(active, uses);
            uses.forEach(askedAgainAt::remove);
        } catch (SynodException.Refused refused) {
            boolean isInUse = refused.type() == ProblemType.NAME_IN_USE;
            // The cluster decides each use by itself, so those whose deployment is over are in force.
            boolean areWaiting = isInUse
                    && uses.stream().allMatch(use -> use.kind() == Kind.SCHEDULE && askedAgainAt.containsKey(use));
            if (uses.size() > 1 && !areWaiting) {
                declareEach(active, uses.subList(0, uses.size() / 2));
                declareEach(active, uses.subList(uses.size() / 2, uses.size()));
                return;
            }
            if (uses.size() == 1) {
                LOG.debug("Synod has not taken the job {}: {}", uses.get(0).written(), refused.getMessage());
                tell(uses.get(0), refused);
            }
            long again = active.timers().nanos() + (isInUse ? ASKS_AGAIN : ASKS_AGAIN_RARELY).toNanos();
            uses.forEach(use -> askedAgainAt.put(use, again));
        }
    }

    /** Comes before each candidate. */
    void useElection(ActiveSession active, String election) {
        ofElection(election).forEach(use -> use(active, use));
    }

    /**
     * Comes before each acquisition of a lock that stands for a job.
     *
     * @param written the job's name in the application's code
     * @param lock the lock's name in the cluster
     * @throws SynodException.Refused with {@code NAME_IN_USE} if another application uses the lock
     * @throws SynodException.Unavailable if there is no session
     */
    public void useLock(String written, String lock) {
        ofApplication(Kind.LOCK, written, lock).forEach(use -> {
            keeper.awaitFirstAnswer();
            use(keeper.require(Duration.ZERO), use);
        });
    }

    private Stream<Use> ofJob(String job) {
        return ofLeaders.contains(job) ? Stream.empty() : ofApplication(Kind.JOB, job, naming.job(job));
    }

    private Stream<Use> ofElection(String election) {
        return ofApplication(Kind.ELECTION, election, naming.election(election));
    }

    private Stream<Use> ofApplication(Kind kind, String written, String name) {
        return naming.application().stream()
                .filter(application -> !naming.isShared(written) && !naming.isShared(name))
                .map(application -> new Use(kind, written, name, application));
    }

    private void use(ActiveSession active, Use use) {
        if (!begin(active, use)) {
            return;
        }
        try {
            ask(active, List.of(use));
        } catch (SynodException.Refused refused) {
            tell(use, refused);
            throw refused;
        }
    }

    /** Returns whether the cluster must be asked. */
    private synchronized boolean begin(ActiveSession active, Use use) {
        if (!isMissing(use, active)) {
            return false;
        }
        // The cluster gives up the earlier value even if it refuses this one, or if its answer is lost.
        note(new Status(use, Optional.empty(), status(use).flatMap(Status::refusal)));
        return true;
    }

    private void tell(Use use, SynodException.Refused refused) {
        var detail = refused.problem().detail();
        // A leader runs its jobs whatever schedule the others have.
        if (isFinal(refused) && noteRefusal(use, detail) && !ofLeaders.contains(use.written())) {
            LOG.atLevel(use.kind() == Kind.SCHEDULE ? Level.WARN : Level.ERROR).log(detail);
        }
    }

    /** Returns whether it is news. */
    private synchronized boolean noteRefusal(Use use, String detail) {
        var before = status(use).flatMap(Status::refusal);
        note(new Status(use, Optional.empty(), Optional.of(detail)));
        return !before.equals(Optional.of(detail));
    }

    private void ask(ActiveSession active, List<Use> uses) {
        var body = new ArrayList<UseNamesRequest.@Nullable Use>();
        uses.forEach(use -> body.add(new UseNamesRequest.Use(
                Optional.of(use.kind().text()), Optional.of(use.name()), Optional.of(use.value()))));
        try {
            client.useNames(active.session(), new UseNamesRequest(Optional.of(body)));
        } catch (SynodException.UnknownOutcome lost) { // what the caller wants to do with the name has not happened
            throw new SynodException.Unavailable(String.valueOf(lost.getMessage()), lost);
        } catch (SynodException.Refused refused) {
            if (SessionKeeper.hasEnded(refused)) {
                keeper.ended(active);
                throw new SynodException.Unavailable("this process has lost its session", refused);
            }
            throw explained(refused, uses);
        }
        synchronized (this) {
            answered = Optional.of(active);
            uses.forEach(use -> note(new Status(use, answered, Optional.empty())));
        }
    }

    /** Adds the remedy in the terms of the application. */
    private static SynodException.Refused explained(SynodException.Refused refused, List<Use> uses) {
        var problem = refused.problem();
        return switch (refused.type()) {
            // A node of release 0.1.0 does not know the path.
            case NOT_UPGRADED, NOT_FOUND -> notUpgraded();
            case NAME_IN_USE -> uses.stream()
                    .filter(use -> use.kind().text().equals(problem.fields().get("kind"))
                            && use.name().equals(problem.fields().get("name")))
                    .findFirst()
                    .map(use -> refusal(refused.type(), problem.detail() + " " + remedy(use), problem.fields()))
                    .orElse(refused);
            default -> refused;
        };
    }

    static SynodException.Refused notUpgraded() {
        return refusal(ProblemType.NOT_UPGRADED, NOT_UPGRADED, Map.of());
    }

    private static SynodException.Refused refusal(ProblemType type, String detail, Map<String, Object> fields) {
        return new SynodException.Refused(type, Problem.of(type, detail, fields));
    }

    private static String remedy(Use use) {
        if (use.kind() == Kind.SCHEDULE) {
            return "This process skips its firings until all such sessions have ended. Unless a deployment is changing"
                    + " the schedule, give all instances the same one, and set the zone in @Scheduled.";
        }
        var apart = use.kind() == Kind.ELECTION && use.written().startsWith(Naming.LISTENER)
                ? "Give the listener another name."
                : "Choose another name, or set synod.client.namespace while no instance of " + use.value()
                        + " runs without it.";
        return apart + " If both must share it, as when one application is renamed, add " + use.written()
                + " to synod.client.shared-names.";
    }

    private Optional<Status> status(Use use) {
        return Optional.ofNullable(ofKind(use).get(use.name()));
    }

    private boolean isGranted(Use use, ActiveSession active) {
        return status(use)
                .filter(status -> status.use().value().equals(use.value()))
                .flatMap(Status::session)
                .equals(Optional.of(active));
    }

    private boolean isWithinLimit(Use use) {
        return ofKind(use).size() < MOST || status(use).isPresent();
    }

    private void note(Status status) {
        ofKind(status.use()).put(status.use().name(), status);
    }

    private Map<String, Status> ofKind(Use use) {
        return known.computeIfAbsent(use.kind(), kind -> new LinkedHashMap<>());
    }
}
