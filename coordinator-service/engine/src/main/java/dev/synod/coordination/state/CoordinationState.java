package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.CursorLags;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.JobView;
import dev.synod.coordination.KeyFiringView;
import dev.synod.coordination.LockView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.RunView;
import dev.synod.coordination.SessionView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.StateInvariant;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.TopicUsage;
import dev.synod.coordination.WaitGraph;
import dev.synod.coordination.WaitView;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.event.CursorTable;
import dev.synod.coordination.event.ProcessTable;
import dev.synod.coordination.event.TopicTable;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.invariant.InvariantViolation;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The replicated state. It applies commands in the order of their slots, with the same outcomes on every node.
 *
 * <p>Only {@link #apply}, {@link #setWallTime}, {@link #presidencyOpens}, {@link #presidencyOpened}, {@link
 * #rowWritten}, {@link #logSealed}, {@link #membersChanged}, {@link #raisePosition} and {@link #beginCluster} change
 * it, and only one thread uses it. Queries return immutable values.
 */
public final class CoordinationState {

    private final Quotas quotas;
    private final SessionTable sessions;
    private final LockTable locks;
    private final LockGrants grants;
    private final ElectionTable elections;
    private final MultiLocks atOnce;
    private final RunTable runs;
    private final EventPublisher publishing;
    private final ProcessTable processes;
    private final SessionViews views;
    private final Remnants remnants;
    private final NamedSessions named;
    private final NameTable names;
    private final KeyFiringTable keyFirings;
    private final List<StateSection> sections;
    private final TablesCodec codec;
    private Position applied = Position.ZERO;
    /** The wall-clock time of the last decree that had one. */
    private Instant wall = Instant.ofEpochSecond(0);
    /** Release 0.1.0 writes this in the version, and its nodes compare their digests with those of this one. */
    private boolean hasHadCommand;

    public CoordinationState() {
        this(Quotas.STANDARD);
    }

    public CoordinationState(Quotas quotas) {
        this.quotas = quotas;
        processes = new ProcessTable(quotas.events().context());
        sessions = new SessionTable(quotas, processes);
        locks = new LockTable(quotas, sessions);
        grants = new LockGrants(quotas, sessions, locks);
        elections = new ElectionTable(quotas, sessions);
        atOnce = new MultiLocks(quotas, sessions, locks);
        names = new NameTable(sessions);
        keyFirings = new KeyFiringTable(sessions, elections);
        runs = new RunTable(quotas, sessions, names);
        publishing = new EventPublisher(quotas.events(), sessions, processes, List.of(locks.left(), elections.left()));
        views = new SessionViews(locks);
        remnants = new Remnants(sessions.meter(), locks, elections, runs, publishing);
        named = new NamedSessions(sessions, locks, elections, runs);
        var ofLevel12 = Stream.of(
                        List.of(names, sessions.beginning(), locks.timed()), publishing.sections(), runs.sections())
                .<StateSection>flatMap(List::stream)
                .toList();
        List<StateSection> ofLevel13 = List.of(keyFirings);
        sections = Stream.concat(ofLevel12.stream(), ofLevel13.stream()).toList();
        codec = new TablesCodec(sessions, locks, elections, runs, publishing, ofLevel12, ofLevel13);
    }

    /** Applies a command by the newest rules. */
    public ApplyResult apply(Position position, Instant at, Command command) {
        return apply(position, at, command, Rules.NEWEST);
    }

    /**
     * Applies a command.
     *
     * @param position the command's position, after that of every earlier command; decrees without a command leave gaps
     * @param at wall-clock time of the decree; it decides only the end times of holds, and what is old enough to be
     *     forgotten
     */
    public ApplyResult apply(Position position, Instant at, Command command, Rules rules) {
        wall = at;
        Transition transition = begin(position);
        sessions.meter().follow(rules);
        hasHadCommand = true;
        long bar = publishing.bar();
        remnants.makeRoom(at);
        publishing.followBar(bar, transition);
        Supplier<Outcome> outcome = decide(command, transition);
        settle(transition);
        endDecree(transition);
        publishing.followBar(bar, transition);
        CausalContext context =
                transition.concerned().map(session -> processes.live(session.known())).orElse(CausalContext.EMPTY);
        return new ApplyResult(outcome.get(), transition.changes(), context, transition.held());
    }

    /** Sets the time of the events that follow without a command. */
    public void setWallTime(Instant at) {
        wall = at;
    }

    /**
     * Notes that a presidency opens at this time, before {@link #setWallTime}. No job could run without one.
     *
     * @param vacantSince when a president was last heard of, if that is known
     */
    public void presidencyOpens(Instant at, Optional<Instant> vacantSince) {
        runs.schedules().presidencyOpens(vacantSince.filter(wall::isBefore).orElse(wall), at);
    }

    /** Notes that a shared log ends here, so that nothing can have run after this state. */
    public void logSealed() {
        runs.schedules().seal();
        keyFirings.seal();
    }

    /** Notes the time of each row of a shared log, also of one that only renews sessions. */
    public void rowWritten(Instant at) {
        runs.schedules().rowWritten(at);
    }

    /** Publishes that a node has become president. */
    public List<StateChange> presidencyOpened(Position position, EventContent.OfPresident president) {
        Transition transition = begin(position);
        ClusterEvents.president(president, transition);
        endDecree(transition);
        return transition.changes();
    }

    /**
     * Publishes the change from the members {@code before} to the members {@code now}.
     *
     * @param before the earlier members, by id, and whether each was a voter. It has no addresses: those of the
     *     founding members are only in each node's settings, which must not influence the state
     * @param now sorted by id
     */
    public List<StateChange> membersChanged(
            Position position, Map<Integer, EventContent.Votes> before, List<EventContent.OfMember> now) {
        Transition transition = begin(position);
        ClusterEvents.members(before, now, transition);
        endDecree(transition);
        return transition.changes();
    }

    private void endDecree(Transition transition) {
        ClusterEvents.publish(transition, publishing.topics());
        publishing.topics().endDecree();
    }

    private Transition begin(Position position) {
        StateInvariant.TOKEN_GROWS.check(
                position.isAfter(applied), () -> "a decree at " + position + " after one at " + applied);
        applied = position;
        sessions.meter().begin();
        return new Transition(position, wall);
    }

    private Supplier<Outcome> decide(Command command, Transition transition) {
        Optional<Outcome> ofBackup = named.ofBackup(command, transition);
        if (ofBackup.isPresent()) {
            return ofBackup::get;
        }
        return switch (command) {
            case Command.OpenSession open -> sessions.open(open, transition, views);
            case Command.CloseSession(SessionId session) -> end(session, EndReason.CLOSED, transition);
            case Command.ExpireSession(SessionId session) -> end(session, EndReason.EXPIRED, transition);
            case Command.Acquire acquire -> locks.acquire(acquire, transition);
            case Command.Release release -> locks.release(release, transition);
            case Command.LeaveQueue leave -> locks.leaveQueue(leave, transition);
            case Command.BreakLock breaking -> locks.breakLock(breaking, transition);
            case Command.LiftDelay lift -> locks.liftDelay(lift, transition);
            case Command.OfTimedHold timed -> locks.timed().apply(timed, transition);
            case Command.EnterElection enter -> elections.enter(enter, transition);
            case Command.Withdraw withdraw -> elections.withdraw(withdraw, transition);
            case Command.TransferLead transfer -> elections.transfer(transfer, transition);
            case Command.AcquireMany acquire -> atOnce.acquire(acquire, transition);
            case Command.ReleaseMany release -> atOnce.release(release, transition);
            case Command.LeaveMany leave -> atOnce.leaveQueues(leave, transition);
            case Command.OfJob ofJob -> runs.apply(ofJob, transition);
            case Command.UseNames use -> {
                Outcome outcome = names.use(use, transition);
                use.uses().forEach(one -> one.declaredJob().ifPresent(job -> runs.follow(job, transition)));
                yield () -> outcome;
            }
            case Command.ReportKeys report -> {
                Outcome outcome = keyFirings.report(report, transition);
                yield () -> outcome;
            }
            case Command.Publish publish -> publishing.publish(publish, transition);
            case Command.PublishOnce once -> publishing.publish(once, transition);
            case Command.PutCursor put -> publishing.setCursor(new Command.SetCursor(put), transition);
            case Command.SetCursor set -> publishing.setCursor(set, transition);
            case Command.ForgetCursor forget -> publishing.forgetCursor(forget);
            case Command.ArchiveReached reached -> publishing.archiveReached(reached, transition);
            case Command.KeepEvents keep -> publishing.keepEvents(keep);
            case Command.DeleteTopic delete -> publishing.delete(delete, transition);
            case Command.SetMemoryLimit(long bytes) -> {
                sessions.meter().limit(bytes);
                yield Outcome.Done::new;
            }
            case Command.WithContext(CausalContext told, Command known) -> decideKnowing(told, known, transition);
            case Command.WithSession asked ->
                named.apply(asked, transition, opening -> decide(opening, transition));
            case Command.NoteAdminRequest(var request) -> ClusterEvents.adminRequest(request, transition);
            case Command.Forced forced -> {
                transition.force(forced.by(), forced.reason());
                yield decide(forced.command(), transition);
            }
            case Command.ByCaller asked -> decideFor(asked, transition);
        };
    }

    private Supplier<Outcome> decideFor(Command.ByCaller asked, Transition transition) {
        Optional<Outcome> refusal = named.refusal(asked);
        if (refusal.isPresent()) {
            return refusal::get;
        }
        transition.sentBy(asked.caller());
        // An operator may use the same token as the application that opened the session.
        boolean hasReason = asked.reason().isPresent() && sessions.meter().rules().includes(Rules.LEVEL_12);
        if (hasReason || named.isForced(asked)) {
            transition.force(asked.caller(), asked.reason());
        }
        return decide(asked.command(), transition);
    }

    private Supplier<Outcome> decideKnowing(CausalContext told, Command command, Transition transition) {
        Optional<String> objection = processes.objection(told, sessions::isOpen);
        if (objection.isPresent()) {
            return () -> new Outcome.InvalidContext(objection.get());
        }
        if (command instanceof Command.ByCaller asked && named.refusal(asked).isPresent()) {
            return decide(asked, transition); // the session of another caller learns nothing
        }
        CausalContext learned = processes.learned(told);
        named.by(command).ifPresent(session -> sessions.hear(session, learned));
        transition.hear(learned);
        return decide(command, transition);
    }

    private Supplier<Outcome> end(SessionId id, EndReason reason, Transition transition) {
        sessions.find(id).ifPresent(session -> {
            transition.concern(session);
            transition.end(session, reason);
        });
        return Outcome.Done::new;
    }

    /** First removes all that ends, then grants what has become free. */
    private void settle(Transition transition) {
        transition.endings().forEach((session, reason) -> {
            sessions.end(session, reason, transition);
            locks.sessionEnded(session, reason, transition);
            elections.sessionEnded(session, transition);
            runs.sessionEnded(session, transition);
            publishing.sessionEnded(session.id());
        });
        endDeclarations(transition);
        grants.settle(transition);
        elections.settle(transition);
    }

    /** A schedule that was refused comes into force when the last session with the old one has ended. */
    private void endDeclarations(Transition transition) {
        if (transition.endings().isEmpty()) {
            return;
        }
        var lastHeard = new TreeMap<JobName, Instant>();
        transition.endings().forEach((session, reason) -> {
            Instant heard = reason == EndReason.EXPIRED ? wall.minus(session.ttl()) : wall;
            names.sessionEnded(session.id()).forEach(job -> lastHeard.put(job, heard));
        });
        lastHeard.forEach((job, heard) -> {
            runs.schedules().instanceLeft(job, heard);
            runs.follow(job, transition);
        });
    }

    public Optional<SessionView> session(SessionId id) {
        return sessions.find(id).map(views::session);
    }

    /** Returns whether a session is open only because the cluster was restored with it. It can only expire. */
    public boolean isOfBackup(SessionId id) {
        return sessions.isOfBackup(id) && sessions.find(id).isPresent();
    }

    /** Returns how many holds, candidacies and runs end with a session; 0 if it is not open. */
    public int ownedBy(SessionId id) {
        return sessions.find(id).map(it -> it.holds().size() + it.candidacies().size() + runs.claims(id)).orElse(0);
    }

    /** Returns where a session ended; empty if it has not, or if that is no longer stored. */
    public Optional<Position> ended(SessionId id) {
        return sessions.ended().of(id);
    }

    /** Returns whether a session is not open, and it is no longer stored whether it ended or never existed. */
    public boolean isForgotten(SessionId id) {
        return sessions.find(id).isEmpty() && sessions.notOpen(id) instanceof Outcome.SessionForgotten;
    }

    /** Lists open sessions by the text of their id. If they have many holds, there can be fewer than {@code limit}. */
    public List<SessionView> sessions(String prefix, String after, int limit) {
        return sessions.page(new Pages.Range(prefix, after, limit)).stream().map(views::session).toList();
    }

    public LockView lock(LockName name) {
        return locks.findOrNew(name).seen();
    }

    /** Returns whether the end time of any hold is over. {@link Command.ExpireHolds} then has something to do. */
    public boolean hasHoldsToExpire(Instant now) {
        return locks.timed().isAnyOver(now);
    }

    /** Returns the valid tokens of a lock: not those of the backup's sessions. */
    public List<FencingToken> tokensOfHolders(LockName name) {
        return locks.findOrNew(name).holders().stream()
                .filter(holder -> !sessions.isOfBackup(holder.entry().session().id()))
                .map(holder -> holder.state().token())
                .toList();
    }

    /** Returns whether holds wait for the lock, and the lock has no hold of this name. */
    public boolean isAwaited(LockName name, HoldName without) {
        return locks.find(name).filter(lock -> !lock.queue().isEmpty()).isPresent()
                && locks.find(new HoldKey(name, without)).isEmpty();
    }

    /** Returns a hold of one lock. A part of a hold of several locks is not found. */
    public Optional<HoldView> hold(LockName lock, HoldName hold) {
        boolean part = locks.many().whole(new HoldKey(lock, hold)).isPresent();
        return part ? Optional.empty() : locks.find(lock).flatMap(entry -> entry.seen(hold));
    }

    /** Returns a hold of several locks. */
    public Optional<MultiHoldView> hold(HoldName hold) {
        return locks.many().find(hold).map(MultiHoldEntry::seen);
    }

    /** Returns where the own session of a hold of several locks ended, while that is stored. */
    public Optional<Position> endedHold(HoldName hold) {
        return sessions.ended().of(hold);
    }

    /** Returns whether the hold of several locks has its own session. */
    public boolean ownsSession(HoldName hold) {
        return locks.many().find(hold).filter(MultiHoldEntry::ownsSession).isPresent();
    }

    /** Returns where the own session of a hold ended, while that is stored. */
    public Optional<Position> endedHold(LockName lock, HoldName hold) {
        return sessions.ended().of(new HoldKey(lock, hold));
    }

    /** Returns whether the hold has its own session. Renewing the hold then renews that session. */
    public boolean ownsSession(LockName lock, HoldName hold) {
        return locks.find(new HoldKey(lock, hold)).filter(place -> place.entry().ownsSession()).isPresent();
    }

    /** Lists the locks that are held or waited for, by name. It may leave some out: see {@link LockTable#page}. */
    public List<LockView> locks(String prefix, String after, int limit, Predicate<String> search) {
        return locks.page(new Pages.Range(prefix, after, limit), search).stream().map(LockEntry::seen).toList();
    }

    /** Returns those of these locks that a new hold could not get now. */
    public Outcome.LocksUnavailable unavailable(List<MultiHoldView.Share> shares) {
        return atOnce.unavailable(shares);
    }

    /** Returns the first {@code limit} waits, sorted by lock, or fewer if they are for very many sessions. */
    public WaitGraph waits(int limit) {
        return new WaitGraph(locks.awaited().waits(limit, locks.many()));
    }

    /** Returns the hold that has waited longest for each lock, for the first {@code limit} locks by name. */
    public List<WaitView> firstWaits(int limit) {
        return locks.awaited().firsts(limit);
    }

    /** Returns at most {@code limit} waiting holds of a session. */
    public List<WaitView> waitsOf(SessionId id, int limit) {
        return sessions.find(id).stream()
                .flatMap(session -> session.holds().stream())
                .flatMap(key -> locks.awaited().seen(key).stream())
                .limit(limit)
                .toList();
    }

    public ElectionView election(ElectionName name) {
        return elections.seen(name);
    }

    /** The names of the groups of partitions whose elections have candidates. */
    public NavigableSet<String> partitionGroups(String prefix) {
        return elections.partitionGroups(prefix);
    }

    /** The names of the groups of partitions whose keys have stored firings. */
    public NavigableSet<String> groupsWithFirings() {
        return keyFirings.groups();
    }

    /** Returns the stored firings of the keys of a group, by method. */
    public SortedMap<String, List<KeyFiringView>> keyFirings(String group) {
        return keyFirings.of(group);
    }

    /** Lists the elections with candidates, by name. If they have many, there can be fewer than {@code limit}. */
    public List<ElectionView> elections(String prefix, String after, int limit) {
        return elections.page(new Pages.Range(prefix, after, limit)).stream().map(ElectionEntry::seen).toList();
    }

    /** Lists the jobs that have stored runs, a schedule or a pause, by name. */
    public List<JobView> jobs(String prefix, String after, int limit) {
        return runs.page(new Pages.Range(prefix, after, limit));
    }

    /** Lists the jobs that have a run in progress, by name. */
    public List<JobName> runningJobs() {
        return runs.running();
    }

    /** Returns a job with its newest {@code limit} runs before a firing. */
    public JobHistory history(JobName job, Optional<Instant> before, int limit) {
        return runs.history(job, before, limit);
    }

    /** Returns the wall-clock time of the last decree that had one. */
    public Instant wallTime() {
        return wall;
    }

    /** Returns {@link JobHistory#changed}. */
    public Position historyChanged(JobName job) {
        return runs.changed(job);
    }

    /** Returns whether a request or retry of the job waits. */
    public boolean hasWaitingRun(JobName job) {
        return runs.hasWaiting(job);
    }

    /** Returns the jobs with a request, a retry or an abandoned run that waits; some of them more than once. */
    public List<JobName> jobsWithWaitingRuns() {
        return runs.awaited();
    }

    /** Returns the jobs that lose their runs early, only because the feature level is below 13. */
    public List<JobName> jobsWithShortHistory() {
        return runs.starved();
    }

    /** Returns the schedule that a session has declared for a job, also if it was refused. */
    public Optional<String> declaredSchedule(SessionId session, JobName job) {
        return names.wanted(session, new NameUse(NameUse.Kind.SCHEDULE, job.text(), ""));
    }

    /** Returns whether the session has this use, and was not refused it. */
    public boolean uses(SessionId session, NameUse use) {
        return names.granted(session, use).filter(use.value()::equals).isPresent();
    }

    /** Returns the granted uses of a kind whose names have this prefix, by name. */
    public List<NameUse.By> uses(NameUse.Kind kind, String prefix) {
        return names.beginningLike(new NameUse(kind, prefix, ""));
    }

    /** Returns all granted uses of a kind. */
    public List<NameUse.By> uses(NameUse.Kind kind) {
        return names.granted(kind);
    }

    public boolean isOpen(SessionId id) {
        return sessions.find(id).isPresent();
    }

    public Optional<RunView> run(JobName job, Instant firing) {
        return runs.find(job, firing);
    }

    /** Returns the runs of a job that can be claimed again, newest firing first; none while the job is paused. */
    public List<RunView> repeatableRuns(JobName job, int limit) {
        return runs.repeatable(job, limit);
    }

    /** Returns whether this is the name of a deleted job whose only run, for {@link RunView#ONCE}, has succeeded. */
    public boolean hasRunOnce(JobName job) {
        return runs.former().has(job.text(), RunView.ONCE);
    }

    public boolean mayHaveForgottenRun(JobName job, Instant firing) {
        return runs.mayHaveForgotten(job, firing);
    }

    /** Returns the stored runs of a job for firings before {@code before}, newest firing first. */
    public List<RunView> runs(JobName job, Optional<Instant> before, int limit) {
        return runs.before(job, before, limit);
    }

    /** Returns how many deleted jobs have run a firing after this one, but at most {@code most}. */
    public int deletedJobsAfter(Instant firing, int most) {
        return runs.former().countAbove(firing, most);
    }

    /** Returns the uses of names that are refused because of other open sessions, at most {@code limit}. */
    public List<NameUse.Conflict> nameConflicts(int limit) {
        return names.conflicts(limit);
    }

    /** Returns the topics with their events. Callers must only read them. */
    public TopicTable topics() {
        return publishing.topics();
    }

    public TopicUsage topicUsage() {
        return publishing.usage();
    }

    /** Returns the cursors of consumers. Callers must only read them. */
    public CursorTable cursors() {
        return publishing.cursors().table();
    }

    /** Returns the cursors of a topic, by name. */
    public List<CursorView> cursors(TopicName topic) {
        return publishing.cursors().seen(topic);
    }

    public Optional<CursorView> cursor(TopicName topic, ConsumerName consumer) {
        return publishing.cursors().seen(new CursorTable.Cursor(topic, consumer));
    }

    /** Returns the cursors that have unread events or fail, and how much memory all unread events take. */
    public CursorLags lags(int limit) {
        return publishing.cursors().lags(limit);
    }

    /** Returns the caller that opened a session; empty if its instance knew no callers, or if it is not open. */
    public Optional<String> caller(SessionId id) {
        return sessions.find(id).flatMap(SessionEntry::caller);
    }

    /** Returns the causal context of an open session. */
    public Optional<CausalContext> clock(SessionId id) {
        return sessions.find(id).map(session -> processes.live(session.known()));
    }

    /**
     * Checks a causal context that a reader sent. Returns why it cannot exist; empty if it can. Any Lamport time is
     * accepted, because it does not influence events, and the answer returns it.
     */
    public Optional<String> objection(CausalContext told) {
        return processes.objection(told.vector(), sessions::isOpen);
    }

    /** Returns the highest Lamport time that a caller can know and that commands accept. */
    public long highestLamport() {
        return processes.highestTold();
    }

    /**
     * Returns the context of a reader that sent {@code told} and has read these events. It leaves out retired
     * processes, but no session that this node may not have heard of yet.
     */
    public CausalContext known(CausalContext told, List<StampedEvent> read) {
        return publishing.known(told, read, applied);
    }

    /**
     * Checks the whole state for contradictions.
     *
     * @throws InvariantViolation if there is one
     */
    public void check() {
        var audit = new StateChecker(sessions, locks, elections, publishing);
        audit.check();
        audit.checkPast(applied);
        StateInvariant.TOKEN_GROWS.check(
                sessions.beginning().isReachedAt(applied), () -> "a cluster that begins after " + applied);
        runs.check(applied);
        names.check();
        new MemoryChecker(sessions, locks, elections, runs, publishing, sections).check();
    }

    /** Returns how much memory the state takes, and how much it may take. */
    public StateMeter.Memory memory() {
        return sessions.meter().memory();
    }

    /** Returns how many entries of each kind the state has. */
    public StateSizes sizes() {
        return new StateSizes.Tables(sessions, locks, elections, runs, publishing).count();
    }

    /** Returns how many elementary steps the last decree took. */
    int steps() {
        return sessions.meter().steps();
    }

    /** Returns the position of the last change, or the position given to {@link #raisePosition} since. */
    public Position applied() {
        return applied;
    }

    /**
     * Skips the positions up to {@code position}. If the state continues in another cluster, its new fencing tokens are
     * then larger than any that the old cluster still grants.
     *
     * @throws IllegalArgumentException if the position is not after {@link #applied}
     */
    public void raisePosition(Position position) {
        if (!position.isAfter(applied)) {
            throw new IllegalArgumentException("a state at " + applied + " cannot be raised to " + position);
        }
        applied = position;
    }

    /**
     * Begins a cluster with this state, whose first decree will have this position. All sessions that are open now are
     * those of a backup.
     */
    public void beginCluster(Position first) {
        beginCluster(first, DueWork.DROPPED);
    }

    /** What becomes of the schedules and waiting requests of jobs when the state begins again. */
    public enum DueWork {
        /** A backup does not know what has run since. The state of a sealed log does, and keeps them. */
        DROPPED,
        KEPT
    }

    /** As {@link #beginCluster(Position)}, with a choice for the jobs. */
    public void beginCluster(Position first, DueWork work) {
        sessions.beginning().begin(first, applied);
        if (work == DueWork.DROPPED) {
            runs.clusterBegins();
            keyFirings.clusterBegins();
        }
        sessions.indexKeys();
        raisePosition(new Position(first.number() - 1));
    }

    /** Returns where the cluster began. */
    public FirstPositions firstPositions() {
        return sessions.beginning().firstPositions(applied);
    }

    /**
     * Returns the running timeouts, as the changes that started them: each open session, each wait with a limit, each
     * lock delay. A new president starts all of them again in full.
     */
    public List<StateChange> runningTimeouts() {
        var running = new ArrayList<StateChange>();
        sessions.tellRunning(running::add);
        locks.tellRunning(running::add);
        return List.copyOf(running);
    }

    /** Writes the whole state with its limits. Equal states have equal bytes. The first is the format's version. */
    public byte[] write() {
        return writeTo(new Writer()).bytes();
    }

    /** As {@link #write}, into {@code out}, which it returns. */
    public Writer writeTo(Writer out) {
        out.tag(codec.version(hasHadCommand));
        quotas.write(out.number(applied.number()).number(memory().limit()));
        codec.write(out, wall);
        return out;
    }

    /**
     * Reads what {@link #write} wrote, from all remaining bytes of the buffer, and does not change the buffer. The
     * result behaves exactly as the state that was written. Bytes that {@link #write} cannot have written are rejected.
     *
     * @throws IllegalArgumentException if the bytes are not such a state; the message says why
     */
    public static CoordinationState read(ByteBuffer bytes) {
        var in = Reader.ofState(bytes);
        int version = TablesCodec.readVersion(in);
        Position applied = Parts.position(in);
        long limit = new Command.SetMemoryLimit(in.number()).bytes(); // checks it
        var state = new CoordinationState(Quotas.read(in));
        state.sessions.meter().limit(limit);
        state.hasHadCommand = version != TablesCodec.BEFORE_COMMANDS;
        state.applied = applied;
        state.wall = state.codec.read(in, version);
        in.end();
        state.sessions.indexKeys();
        try {
            state.check();
        } catch (InvariantViolation contradiction) {
            // This node violated no invariant: the bytes are wrong, and nothing has used them.
            throw new IllegalArgumentException(
                    "a state that no commands lead to: " + contradiction.getMessage(), contradiction);
        }
        return state;
    }
}
