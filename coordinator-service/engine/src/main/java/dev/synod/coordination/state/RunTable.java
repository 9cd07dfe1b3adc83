package dev.synod.coordination.state;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.AbandonRun;
import dev.synod.coordination.Command.ClaimRun;
import dev.synod.coordination.Command.DeleteJob;
import dev.synod.coordination.Command.FinishRun;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.PauseJob;
import dev.synod.coordination.Command.ResumeJob;
import dev.synod.coordination.Counting;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.JobView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.Rules;
import dev.synod.coordination.RunView;
import dev.synod.coordination.ScheduleView;
import dev.synod.coordination.StateInvariant;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.event.Creators;
import dev.synod.coordination.event.FormerNames;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.invariant.InvariantViolation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stores the runs of jobs. Each firing of a job runs once in the whole cluster.
 *
 * <p>Only the newest runs of each job are stored, and only the jobs that ran last. A claim for a firing that is not
 * newer than the newest forgotten one is refused, even if that firing never ran: a run may be skipped, but never runs
 * twice.
 *
 * <p>Forgetting the name of a task that runs once would refuse all such tasks for good, since they have one firing. So
 * from level 12 on these names stay, and new ones are refused when there are too many.
 *
 * <p>Spec: {@code Runs.tla}.
 */
final class RunTable {

    /**
     * The part of the state's memory that runs may take, one in so many. Beyond it, each new run replaces an old one:
     * of the job with most runs, and below level 13 of its own job.
     */
    private static final int SHARES_OF_RUNS = 8;

    /** With fewer stored runs, a failed or missed firing may be forgotten before anybody sees it. */
    private static final int FEW_RUNS = 20;

    /** How many deleted jobs may be remembered for a task that runs once. Nothing frees their memory, about 3 MB. */
    static final int MOST_ONCE = 10_000;

    /** How many requests and retries of one job may wait. */
    private static final int MOST_WAITING = 100;

    private final Quotas quotas;
    private final SessionTable sessions;
    private final NavigableMap<String, JobEntry> jobs = new TreeMap<>();
    /** The runs that each session has claimed, in the order in which they are abandoned when it ends. */
    private final Map<SessionId, Set<RunKey>> claimed = new LinkedHashMap<>();
    /** About how many bytes the runs take. */
    private long bytes;

    private final JobPauses pauses;
    private final JobSchedules schedules;
    private final RunRequests requests;

    /** The newest firings of deleted jobs. */
    private final FormerNames<Instant> former;

    private final Creators creators;

    RunTable(Quotas quotas, SessionTable sessions, NameTable names) {
        this.quotas = quotas;
        this.sessions = sessions;
        former = new FormerNames<>(quotas.formerNames(), sessions.meter());
        creators = new Creators(sessions.meter());
        pauses = new JobPauses(sessions.meter());
        schedules = new JobSchedules(quotas.runs().jobs(), names, sessions.meter());
        requests = new RunRequests(sessions.meter());
    }

    /** Identifies a run in the whole state. */
    record RunKey(JobName job, Instant firing) implements Comparable<RunKey> {

        @Override
        public int compareTo(RunKey other) {
            int byJob = job.compareTo(other.job);
            return byJob != 0 ? byJob : firing.compareTo(other.firing);
        }

        static RunKey of(RunView run) {
            return new RunKey(run.job(), run.firing());
        }
    }

    Optional<JobEntry> find(JobName job) {
        return Optional.ofNullable(jobs.get(job.text()));
    }

    Optional<RunView> find(JobName job, Instant firing) {
        return find(job).flatMap(entry -> entry.find(firing));
    }

    /** Returns the runs before a firing, newest first. */
    List<RunView> before(JobName job, Optional<Instant> firing, int limit) {
        return find(job).map(entry -> entry.before(firing, limit)).orElseGet(List::of);
    }

    List<RunView> repeatable(JobName job, int limit) {
        return find(job)
                .filter(entry -> pauses.find(job).isEmpty())
                .map(entry -> entry.repeatable(limit))
                .orElseGet(List::of);
    }

    Supplier<Outcome> apply(Command.OfJob command, Transition transition) {
        return switch (command) {
            case ClaimRun claim -> claim(claim, transition);
            case FinishRun finish -> finish(finish, transition);
            case AbandonRun abandon -> of(abandon(abandon, transition));
            case DeleteJob delete -> delete(delete, transition);
            case PauseJob pause -> turn(pause.job(), () -> pauses.pause(pause, transition), transition);
            case ResumeJob resume -> turn(resume.job(), () -> pauses.resume(resume, transition), transition);
            case Command.OfRequest again -> {
                int mostWaiting = Math.min(MOST_WAITING, quotas.runs().runs() - 1);
                yield of(new RepeatedRuns(this, requests, sessions, mostWaiting).apply(again, transition));
            }
        };
    }

    /** Remembers the time of a pause that ends or is replaced. */
    private Supplier<Outcome> turn(JobName job, Supplier<Outcome> change, Transition transition) {
        Optional<PauseView> before = pauses.find(job);
        Outcome outcome = change.get();
        before.filter(pause -> !pauses.find(job).equals(before)).ifPresent(pause ->
                schedules.add(job, new ScheduleView.Gap(ScheduleView.Cause.PAUSED, pause.at(), transition.at())));
        return of(outcome);
    }

    /** Takes over what the open sessions have declared of a job. */
    void follow(JobName job, Transition transition) {
        schedules.follow(job, transition).filter(unused -> find(unused).isEmpty()).ifPresent(requests::cancel);
    }

    /**
     * A backup does not know what has run since, so no firing counts as missed, and no request as open. After a sealed
     * log, nothing has run.
     */
    void clusterBegins() {
        if (!schedules.unseal()) {
            schedules.clear();
            requests.cancelAll();
        }
    }

    private static Supplier<Outcome> of(Outcome outcome) {
        return () -> outcome;
    }

    Supplier<Outcome> claim(ClaimRun asked, Transition transition) {
        Optional<SessionEntry> session = sessions.find(asked.session());
        if (session.isEmpty()) {
            return () -> sessions.notOpen(asked.session());
        }
        transition.concern(session.get());
        Optional<RunView> run = find(asked.job(), asked.firing());
        Optional<PauseView> pause = pauses.find(asked.job());
        if (pause.isPresent() && run.filter(known -> isOwn(asked, known)).isEmpty()) {
            return of(new Outcome.JobPaused(pause.get()));
        }
        return of(run.map(known -> again(asked, known, transition)).orElseGet(() -> create(asked, transition)));
    }

    /** Begins the attempt that a request asks for. The firing has no run that is claimed. */
    Outcome claimFor(RequestView request, ClaimRun asked, Transition transition) {
        Optional<RunView> run = find(asked.job(), asked.firing());
        Optional<Outcome> refusal = pauses.find(asked.job()).<Outcome>map(Outcome.JobPaused::new)
                .or(() -> run.isPresent() ? refusal(asked) : makeRoom(asked, transition));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        int before = run.map(RunView::attempt).orElse(0);
        requests.put(request);
        return begin(asked, before + 1, Math.min(RunView.MOST_ATTEMPTS, before + asked.maxAttempts()), transition);
    }

    /** Returns whether the run is what an earlier claim of this session got. */
    private static boolean isOwn(ClaimRun asked, RunView run) {
        return run.session().equals(asked.session()) && excludesOthers(run.state());
    }

    /** Returns why a run that may be claimed cannot begin now. */
    private Optional<Outcome> refusal(ClaimRun asked) {
        Optional<RunView> inTheWay = asked.overlap() == Command.Overlap.REFUSED
                ? find(asked.job()).flatMap(JobEntry::firstClaimed)
                : Optional.empty();
        return inTheWay.isPresent() ? Optional.of(new Outcome.AlreadyClaimed(inTheWay)) : bound(asked);
    }

    private Optional<Outcome> bound(ClaimRun asked) {
        int claims = claims(asked.session());
        long more = EntrySizes.claim(asked.runner(), asked.session())
                + EntrySizes.job(asked.job());
        return sessions.ownedReached(new Owner.InSession(asked.session()), session -> claims + 1, "claimed runs")
                .or(() -> sessions.meter().refusal(more));
    }

    private Outcome again(ClaimRun asked, RunView run, Transition transition) {
        if (isOwn(asked, run)) {
            return new Outcome.RunFound(run);
        }
        return switch (run.state()) {
            case RunView.State.Abandoned abandoned when run.attempt() < run.maxAttempts() ->
                refusal(asked).orElseGet(() -> begin(asked, run.attempt() + 1, run.maxAttempts(), transition));
            case RunView.State.Claimed claim -> new Outcome.AlreadyClaimed(Optional.of(run));
            case RunView.State.Finished finished -> new Outcome.AlreadyClaimed(Optional.of(run));
            case RunView.State.Abandoned abandoned -> new Outcome.AlreadyClaimed(Optional.of(run));
        };
    }

    /** Returns whether a firing that has no stored run may have had one. */
    boolean mayHaveForgotten(JobName job, Instant firing) {
        return find(job).map(entry -> entry.mayHaveForgotten(firing))
                .orElseGet(() -> former.of(job.text()).filter(newest -> !firing.isAfter(newest)).isPresent());
    }

    private Outcome create(ClaimRun asked, Transition transition) {
        if (mayHaveForgotten(asked.job(), asked.firing())) {
            return new Outcome.AlreadyClaimed(Optional.empty());
        }
        return makeRoom(asked, transition).orElseGet(() -> begin(asked, 1, asked.maxAttempts(), transition));
    }

    /** Makes room for the first run of a firing, or returns why it cannot begin. */
    private Optional<Outcome> makeRoom(ClaimRun asked, Transition transition) {
        Optional<JobEntry> job = find(asked.job());
        var refusal = refusal(asked).or(() -> job.isEmpty() ? admit(asked, transition.at()) : Optional.empty());
        if (refusal.isPresent()) {
            return refusal;
        }
        boolean full = job.filter(entry -> entry.size() >= quotas.runs().runs()).isPresent();
        boolean makesRoom = full || haveTheirShare();
        Optional<JobEntry> larger = makesRoom && !full && sessions.meter().rules().includes(Rules.LEVEL_13)
                ? largest().filter(other -> other.size() > job.map(JobEntry::size).orElse(0) + 1)
                : Optional.empty();
        Optional<RunView> oldest = larger.flatMap(this::forgetOldest)
                .or(() -> job.filter(entry -> makesRoom).flatMap(this::forgetOldest));
        oldest.ifPresent(run -> {
            grow(-size(run));
            requests.forget(RunKey.of(run));
        });
        if (full && oldest.isEmpty()) {
            return Optional.of(new Outcome.QuotaReached("limit reached: " + quotas.runs().runs() + " runs of job "
                    + asked.job() + " in progress. Wait until one has ended, or fire the job less often."));
        }
        return Optional.empty();
    }

    private boolean haveTheirShare() {
        return bytes + requests.counted() > sessions.meter().limit() / SHARES_OF_RUNS;
    }

    /** Of several, it returns the first by name. Runs in progress do not count, since they cannot be forgotten. */
    private Optional<JobEntry> largest() {
        return jobs.values().stream().max(Comparator.comparingInt(JobEntry::ended));
    }

    private Optional<RunView> forgetOldest(JobEntry job) {
        return job.forgetOldest(run -> requests.waiting(run.job(), run.firing()).isPresent());
    }

    /** Returns the jobs that lose their runs early, only because the level is below 13. */
    List<JobName> starved() {
        if (!haveTheirShare() || sessions.meter().rules().includes(Rules.LEVEL_13)) {
            return List.of();
        }
        int few = Math.min(FEW_RUNS, largest().map(JobEntry::size).orElse(0) / 2);
        return jobs.values().stream()
                .filter(job -> job.size() < few && job.forgottenThrough().isPresent())
                .map(JobEntry::name)
                .toList();
    }

    Outcome begin(ClaimRun asked, int attempt, int maxAttempts, Transition transition) {
        JobEntry job = find(asked.job())
                .orElseGet(() -> put(new JobEntry(asked.job(), former.take(asked.job().text()))));
        Optional<RunView> before = job.find(asked.firing());
        Optional<RequestView> request = requests.take(asked.job(), asked.firing());
        StateInvariant.ONE_RUN.check(
                before.filter(run -> request.isPresent() ? JobEntry.isClaimed(run) : excludesOthers(run.state()))
                        .isEmpty(),
                () -> asked + " beside " + before);
        if (request.isPresent() || (before.isPresent() && schedules.has(asked.job()))) {
            requests.begun(new RunKey(job.name(), asked.firing()), request, before);
        }
        var run = new RunView(
                job.name(),
                asked.firing(),
                new RunView.State.Claimed(),
                asked.runner(),
                sessions.find(asked.session()).orElseThrow().id(),
                attempt,
                maxAttempts,
                transition.position(),
                transition.at(),
                before.map(last -> last.round() + (last.hasSucceeded() ? 1 : 0)).orElse(0));
        put(run, job);
        noteClaimed(run);
        tell("run.claimed", run, transition);
        return new Outcome.RunFound(run);
    }

    private Supplier<Outcome> delete(DeleteJob asked, Transition transition) {
        Optional<JobEntry> job = find(asked.job());
        Optional<RunView> claim = job.flatMap(JobEntry::firstClaimed);
        if (claim.isPresent()) {
            return () -> new Outcome.AlreadyClaimed(claim);
        }
        job.ifPresent(this::delete);
        requests.cancel(asked.job());
        schedules.remove(asked.job());
        follow(asked.job(), transition); // it begins again if instances still have it
        return Outcome.Done::new;
    }

    /** Finds a place for a new job, and notes its creator. Returns the refusal if there is no place. */
    private Optional<Outcome> admit(ClaimRun asked, Instant now) {
        if (spared().filter(once -> once.equals(asked.firing()) && former.hasUpTo(once, MOST_ONCE)).isPresent()) {
            return Optional.of(new Outcome.QuotaReached("limit reached: " + MOST_ONCE + " tasks that run once, whose"
                    + " names the cluster keeps for good. Record in your own database whether this one has run."));
        }
        Optional<String> caller = sessions.find(asked.session()).flatMap(SessionEntry::caller);
        var refusal = new JobPlaces(quotas.runs().jobs(), jobs.values(), creators, now).makeRoom(caller, this::delete);
        if (refusal.isEmpty()) {
            creators.created(asked.job().text(), caller);
        }
        return refusal;
    }

    private void delete(JobEntry job) {
        jobs.remove(job.name().text());
        creators.removed(job.name().text());
        requests.forget(job.name());
        sessions.meter().work(job.size());
        sessions.meter().shrink(EntrySizes.job(job.name()));
        grow(-job.all().stream().mapToLong(this::size).sum());
        former.remember(job.name().text(), mark(job), spared());
    }

    /** Only a task that has succeeded leaves the mark {@link RunView#ONCE}, so that this mark tells of its success. */
    private Instant mark(JobEntry job) {
        Instant newest = job.newestFiring();
        boolean hasSucceeded = job.find(newest).filter(RunView::hasSucceeded).isPresent();
        return spared().filter(newest::equals).isPresent() && !hasSucceeded ? newest.plusNanos(1) : newest;
    }

    /** Returns the mark up to which deleted jobs are never forgotten. */
    private Optional<Instant> spared() {
        return sessions.meter().rules() == Rules.LEVEL_11 ? Optional.empty() : Optional.of(RunView.ONCE);
    }

    /** Forgets a deleted job whose newest firing is not after {@code now}. Returns whether there was one. */
    boolean forgetFormer(Instant now) {
        return former.forgetLowest(spared(), now);
    }

    private JobEntry put(JobEntry job) {
        jobs.put(job.name().text(), job);
        sessions.meter().grow(EntrySizes.job(job.name()));
        return job;
    }

    private void put(RunView run, JobEntry job) {
        job.find(run.firing()).ifPresent(before -> grow(-size(before)));
        job.put(run);
        grow(size(run));
    }

    long size(RunView run) {
        return EntrySizes.run(run);
    }

    private void grow(long more) {
        bytes += more;
        sessions.meter().grow(more);
    }

    private void noteClaimed(RunView run) {
        claimed.computeIfAbsent(run.session(), session -> new TreeSet<>()).add(RunKey.of(run));
    }

    private static boolean excludesOthers(RunView.State state) {
        return switch (state) {
            case RunView.State.Claimed claim -> true;
            case RunView.State.Finished finished -> true;
            case RunView.State.Abandoned abandoned -> false;
        };
    }

    Supplier<Outcome> finish(FinishRun asked, Transition transition) {
        sessionOf(asked.job(), asked.firing(), asked.token()).ifPresent(transition::concern);
        Outcome outcome = find(asked.job(), asked.firing())
                .map(run -> finish(asked, run, transition))
                .orElseGet(Outcome.NoSuchRun::new);
        return () -> outcome;
    }

    private Outcome finish(FinishRun asked, RunView run, Transition transition) {
        boolean stale = !asked.token().equals(run.token());
        return switch (run.state()) {
            case RunView.State.Abandoned abandoned -> new Outcome.StaleToken(Optional.empty());
            case RunView.State.Claimed claim when stale -> new Outcome.StaleToken(Optional.of(run.token()));
            case RunView.State.Finished finished when stale -> new Outcome.StaleToken(Optional.of(run.token()));
            case RunView.State.Finished finished ->
                finished.verdict() == asked.verdict()
                        ? new Outcome.RunFound(run)
                        : new Outcome.AlreadyClaimed(Optional.of(run));
            case RunView.State.Claimed claim -> {
                unclaim(run);
                var detail = sessions.meter().withholds(Counting.sizeOf(asked.detail()))
                        ? Optional.<String>empty()
                        : asked.detail();
                RunView finished = put(run, new RunView.State.Finished(
                        asked.verdict(), detail, transition.position(), transition.at()));
                tell("run.finished", finished, transition);
                yield new Outcome.RunFound(finished);
            }
        };
    }

    private Outcome abandon(AbandonRun asked, Transition transition) {
        sessionOf(asked.job(), asked.firing(), asked.token()).ifPresent(transition::concern);
        return find(asked.job(), asked.firing())
                .map(run -> abandon(asked.token(), run, transition))
                .orElseGet(Outcome.NoSuchRun::new);
    }

    private Outcome abandon(FencingToken token, RunView run, Transition transition) {
        boolean stale = !token.equals(run.token());
        return switch (run.state()) {
            case RunView.State.Abandoned abandoned ->
                stale ? new Outcome.StaleToken(Optional.empty()) : new Outcome.RunFound(run);
            case RunView.State.Finished finished ->
                stale ? new Outcome.StaleToken(Optional.of(run.token())) : new Outcome.AlreadyClaimed(Optional.of(run));
            case RunView.State.Claimed claim when stale -> new Outcome.StaleToken(Optional.of(run.token()));
            case RunView.State.Claimed claim -> {
                unclaim(run);
                RunView abandoned = put(run, new RunView.State.Abandoned(transition.position(), transition.at()));
                tell("run.abandoned", abandoned, transition);
                yield new Outcome.RunFound(abandoned);
            }
        };
    }

    /** Returns the session of the run, if the run is in progress and the token is current. */
    Optional<SessionEntry> sessionOf(JobName job, Instant firing, FencingToken token) {
        return find(job, firing)
                .filter(run -> run.state() instanceof RunView.State.Claimed && run.token().equals(token))
                .flatMap(run -> sessions.find(run.session()));
    }

    private void tell(String type, RunView run, Transition transition) {
        ClusterEvents.run(type, run, sessions.find(run.session()).orElseThrow(), transition);
    }

    private void unclaim(RunView run) {
        Set<RunKey> ofSession = claimed.getOrDefault(run.session(), Set.of());
        ofSession.remove(RunKey.of(run));
        if (ofSession.isEmpty()) {
            claimed.remove(run.session());
        }
    }

    private RunView put(RunView run, RunView.State state) {
        var changed = new RunView(
                run.job(),
                run.firing(),
                state,
                run.runner(),
                run.session(),
                run.attempt(),
                run.maxAttempts(),
                run.claimed(),
                run.claimedAt(),
                run.round());
        put(changed, find(run.job()).orElseThrow());
        return changed;
    }

    /** Abandons the runs of a session that has ended. */
    void sessionEnded(SessionEntry session, Transition transition) {
        Set<RunKey> left = claimed.remove(session.id());
        if (left != null) {
            sessions.meter().work(left.size());
            for (RunKey key : left) {
                RunView run = find(key.job(), key.firing()).orElseThrow();
                RunView abandoned = put(run, new RunView.State.Abandoned(transition.position(), transition.at()));
                ClusterEvents.run("run.abandoned", abandoned, session, transition);
            }
        }
    }

    List<JobName> running() {
        return claimed.values().stream().flatMap(Set::stream).map(RunKey::job).distinct().sorted().toList();
    }

    /** Returns how many runs a session has claimed and not finished. */
    int claims(SessionId session) {
        return claimed.getOrDefault(session, Set.of()).size();
    }

    Iterable<JobEntry> all() {
        return jobs.values();
    }

    FormerNames<Instant> former() {
        return former;
    }

    Creators creators() {
        return creators;
    }

    /** Returns the names of all jobs in order. */
    Set<String> names() {
        return jobs.keySet();
    }

    int count() {
        return jobs.size();
    }

    JobPauses pauses() {
        return pauses;
    }

    JobSchedules schedules() {
        return schedules;
    }

    List<StateSection> sections() {
        return List.of(schedules, requests);
    }

    /** Returns a job with its newest {@code limit} runs before a firing. */
    JobHistory history(JobName job, Optional<Instant> firing, int limit) {
        List<RunView> runs = before(job, firing, limit);
        var schedule = schedules.find(job);
        var marked = new MarkedGaps(this, requests);
        return new JobHistory(
                seen(job),
                schedule.map(known -> marked.addTo(known, job)),
                schedule.flatMap(known -> marked.before(known, job)),
                schedules.instances(job),
                schedules.isPunctual(job),
                find(job).map(JobEntry::forgottenThrough).orElseGet(() -> former.of(job.text())),
                runs,
                find(job).map(JobEntry::inProgress).orElseGet(List::of),
                requests.attempts(runs),
                find(job).flatMap(JobEntry::lastSuccess),
                requests.waiting(job),
                changed(job));
    }

    /** See {@link JobHistory#changed}. The end of a pause changes no run, but must count as a change. */
    Position changed(JobName job) {
        return Stream.of(
                        find(job).map(JobEntry::changed).stream(),
                        Stream.ofNullable(schedules.all().get(job.text())).map(ScheduleView::position),
                        requests.waiting(job).stream().map(RequestView::position))
                .flatMap(positions -> positions)
                .max(Comparator.naturalOrder())
                .filter(newest -> pauses.find(job).isEmpty())
                .orElse(Position.ZERO);
    }

    boolean hasWaiting(JobName job) {
        return !requests.waiting(job).isEmpty();
    }

    /** Returns the jobs with a request, a retry or an abandoned run that waits; some of them more than once. */
    List<JobName> awaited() {
        var awaited = new ArrayList<>(requests.jobs());
        for (JobEntry job : jobs.values()) {
            if (job.hasRepeatable()) {
                awaited.add(job.name());
            }
        }
        return awaited;
    }

    private JobView seen(JobName job) {
        return find(job).map(entry -> entry.seen(pauses.find(job)))
                .orElseGet(() -> new JobView(job, 0, Optional.empty(), pauses.find(job)));
    }

    /** Lists the jobs that have stored runs, a schedule or a pause. */
    List<JobView> page(Pages.Range range) {
        return Stream.<NavigableMap<String, ?>>of(jobs, schedules.all(), pauses.all())
                .flatMap(byName -> Pages.names(byName, range))
                .distinct()
                .sorted()
                .limit(range.limit())
                .map(name -> seen(new JobName(name)))
                .toList();
    }

    /** Checks the runs for contradictions. */
    void check(Position applied) {
        int underWay = 0;
        for (JobEntry job : jobs.values()) {
            for (RunView run : job.all()) {
                check(run, applied);
                underWay += run.state() instanceof RunView.State.Claimed ? 1 : 0;
            }
            StateChecker.checkPast(job.changed(), applied, () -> "job " + job.name());
        }
        pauses.check(applied);
        requests.check(this);
        StateChecker.check(creators.isWithin(names()), "only a job that exists has a creator", names()::toString);
        int ofSessions = claimed.values().stream().mapToInt(Set::size).sum();
        int seen = underWay;
        StateInvariant.ONE_RUN.check(underWay == ofSessions, () -> seen + " runs under way, of sessions " + claimed);
    }

    private void check(RunView run, Position applied) {
        Position last = JobEntry.lastChange(run);
        boolean inOrder = !run.session().opened().isAfter(run.claimed())
                && !run.claimed().isAfter(last)
                && !last.isAfter(applied);
        boolean counted = run.attempt() >= 1 && run.attempt() <= run.maxAttempts() && run.maxAttempts() <= 1_000;
        if (!inOrder || !counted) {
            throw new InvariantViolation("a run is claimed before it ends, and not too often; seen: " + run);
        }
        boolean under = run.state() instanceof RunView.State.Claimed;
        boolean ofSession = claimed.getOrDefault(run.session(), Set.of()).contains(RunKey.of(run))
                && sessions.find(run.session()).isPresent();
        StateInvariant.ONE_RUN.check(under == ofSession, run::toString);
    }

    void write(Writer out) {
        out.number(jobs.size());
        jobs.values().forEach(job -> job.write(out));
        former.write(out, Writer::instant);
        pauses.write(out);
    }

    /** Reads the jobs into an empty table. */
    void read(Reader in) {
        int count = in.count();
        for (int i = 0; i < count; i++) {
            JobEntry job = JobEntry.read(in);
            if (!jobs.isEmpty() && jobs.lastKey().compareTo(job.name().text()) >= 0) {
                throw Reader.malformed("job " + job.name() + " is not in the order of names");
            }
            put(job);
            job.all().forEach(run -> grow(size(run)));
            job.all().stream().filter(run -> run.state() instanceof RunView.State.Claimed).forEach(this::noteClaimed);
        }
        former.read(in, Reader::instant);
        pauses.read(in);
    }
}
