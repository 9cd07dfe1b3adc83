package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.CandidateView;
import dev.synod.coordination.Command;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.SessionView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.event.TopicTable;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What the cluster should have told of a decree: found by comparing how everything stood before and after, without
 * asking in which order it happened. That order, and which of it was trimmed at once, is taken from the real topics.
 */
final class NaiveNews {

    private static final List<TopicName> TOPICS = List.of(
            ClusterEvents.SESSIONS, ClusterEvents.LOCKS, ClusterEvents.ELECTIONS, ClusterEvents.RUNS,
                    ClusterEvents.MEMBERS);

    private final NaiveCoordination naive;
    private final NaiveClocks clocks;
    private final Map<Object, CausalContext> left = new LinkedHashMap<>();
    private final Map<HoldKey, CausalContext> granted = new LinkedHashMap<>();
    private final List<Item> expected = new ArrayList<>();
    private UnaryOperator<EventContent> force = UnaryOperator.identity();

    NaiveNews(NaiveCoordination naive, NaiveClocks clocks) {
        this.naive = naive;
        this.clocks = clocks;
    }

    private record Item(TopicName topic, String type, String key, EventContent content, Optional<SessionId> whose) {}

    private record Told(
            TopicName topic, String type, Optional<String> key, EventContent content, CausalContext known) {}

    /** The next change is forced: its events say by whom. */
    void force(String by, Optional<String> reason) {
        force = content -> new EventContent.Forced(by, reason, content);
    }

    /** What will be told of a command, and cannot be seen from how things stand after it. */
    void begin(Command command) {
        if (command instanceof Command.BreakLock(var lock, var token) && naive.mayBreak(lock, token)) {
            naive.withheldSince(lock).ifPresent(since -> expected.add(new Item(
                    ClusterEvents.LOCKS,
                    "delay.lifted",
                    lock.text(),
                    forced(new EventContent.OfDelay(lock, since)),
                    Optional.empty())));
        }
        if (command instanceof Command.NoteAdminRequest(var motion)) {
            var key = Integer.toString(motion.node());
            expected.add(new Item(ClusterEvents.MEMBERS, "change.asked", key, forced(motion), Optional.empty()));
        }
    }

    private EventContent forced(EventContent content) {
        return force.apply(content);
    }

    /** How everything that is told of stands. */
    record Picture(
            List<SessionView> sessions,
            Map<LockName, List<HoldView>> holds,
            Map<ElectionName, ElectionView> elections,
            Set<HoldKey> parts,
            List<RunView> runs,
            Map<JobName, PauseView> pauses) {}

    Picture picture() {
        var holds = new LinkedHashMap<LockName, List<HoldView>>();
        for (LockName lock : RandomCommands.LOCKS) {
            var all = new ArrayList<>(naive.lock(lock).holders());
            all.addAll(naive.lock(lock).waiting());
            holds.put(lock, all);
        }
        var elections = new LinkedHashMap<ElectionName, ElectionView>();
        RandomCommands.ELECTIONS.forEach(election -> elections.put(election, naive.elections.election(election)));
        var parts = new LinkedHashSet<HoldKey>();
        holds.forEach((lock, all) -> all.stream()
                .filter(hold -> naive.many.isPart(lock, hold.hold()))
                .forEach(hold -> parts.add(new HoldKey(lock, hold.hold()))));
        var runs = new ArrayList<RunView>();
        RandomCommands.JOBS.forEach(job -> runs.addAll(naive.runs.runs(job)));
        return new Picture(naive.sessions(), holds, elections, parts, runs, new LinkedHashMap<>(naive.runs.pauses));
    }

    CausalContext left(Object lockOrElection) {
        return left.getOrDefault(lockOrElection, CausalContext.EMPTY);
    }

    CausalContext leftTo(HoldKey holder) {
        return granted.getOrDefault(holder, CausalContext.EMPTY);
    }

    void changed(Picture before, Picture after, Command command, CausalContext told) {
        for (SessionView session : after.sessions()) {
            if (before.sessions().stream().noneMatch(other -> other.id().equals(session.id()))) {
                clocks.clocks.put(session.id(), told);
                expectSession("session.opened", session);
            }
        }
        for (SessionView session : before.sessions()) {
            if (after.sessions().stream().noneMatch(other -> other.id().equals(session.id()))) {
                boolean expired = command instanceof Command.ExpireSession;
                expectSession(expired ? "session.expired" : "session.closed", session);
            }
        }
        for (LockName lock : RandomCommands.LOCKS) {
            List<HoldView> now = after.holds().getOrDefault(lock, List.of());
            gone(before.holds().getOrDefault(lock, List.of()), now, command, before);
        }
        // Who loses a lock leaves behind what it knew before this decree gave it anything.
        for (LockName lock : RandomCommands.LOCKS) {
            List<HoldView> now = after.holds().getOrDefault(lock, List.of());
            came(before.holds().getOrDefault(lock, List.of()), now);
        }
        before.elections().forEach((name, election) ->
                changed(election, after.elections().getOrDefault(name, election)));
        for (RunView run : after.runs()) {
            if (!before.runs().contains(run)) {
                String type = switch (run.state()) {
                    case RunView.State.Claimed claimed -> "run.claimed";
                    case RunView.State.Finished finished -> "run.finished";
                    case RunView.State.Abandoned abandoned -> "run.abandoned";
                };
                expected.add(new Item(
                        ClusterEvents.RUNS,
                        type,
                        run.job().text(),
                        forced(new EventContent.OfRun(run)),
                        Optional.of(run.session())));
            }
        }
        if (command instanceof Command.OfJob ofJob && !before.pauses().equals(after.pauses())) {
            changed(ofJob);
        }
    }

    private void changed(Command.OfJob command) {
        boolean isPaused = command instanceof Command.PauseJob;
        var reason = command instanceof Command.PauseJob pause ? Optional.of(pause.reason()) : Optional.<String>empty();
        var by = command instanceof Command.ResumeJob resume ? resume.by() : ((Command.PauseJob) command).by();
        expected.add(new Item(
                ClusterEvents.RUNS,
                isPaused ? "job.paused" : "job.resumed",
                command.job().text(),
                new EventContent.Forced(by, reason, new EventContent.OfJob(command.job())),
                Optional.empty()));
    }

    private void expectSession(String type, SessionView session) {
        var content = forced(new EventContent.OfSession(Bare.of(session)));
        expected.add(new Item(
                ClusterEvents.SESSIONS, type, session.id().toString(), content, Optional.of(session.id())));
    }

    private void gone(List<HoldView> before, List<HoldView> after, Command command, Picture was) {
        for (HoldView hold : before) {
            if (after.stream().noneMatch(other -> isSame(hold, other))) {
                boolean waited = hold.state() instanceof HoldView.State.Waiting;
                boolean broken = command instanceof Command.BreakLock breaking && isBroken(hold, breaking.lock(), was);
                boolean expired = command instanceof Command.ExpireSession;
                String type = broken ? "lock.broken" : expired ? "lock.expired" : "lock.released";
                expectHold(waited ? "lock.abandoned" : type, hold, waited || !broken);
                if (!waited) {
                    leave(hold.lock(), hold.session());
                }
            }
        }
    }

    private void came(List<HoldView> before, List<HoldView> after) {
        for (HoldView hold : after) {
            Optional<HoldView> earlier = before.stream().filter(other -> isSame(hold, other)).findFirst();
            boolean isHeld = hold.state() instanceof HoldView.State.Held;
            boolean wasHeld = earlier.filter(other -> other.state() instanceof HoldView.State.Held).isPresent();
            if (isHeld && !wasHeld) {
                handOn(hold.lock(), hold.session());
                granted.put(new HoldKey(hold.lock(), hold.hold()), left(hold.lock()));
                expectHold("lock.granted", hold, true);
            } else if (!isHeld && earlier.isEmpty()) {
                expectHold("lock.awaited", hold, true);
            }
        }
    }

    /** With one lock, a hold of several loses all of them. */
    private static boolean isBroken(HoldView hold, LockName lock, Picture was) {
        boolean isPart = was.parts().contains(new HoldKey(hold.lock(), hold.hold()))
                && was.parts().contains(new HoldKey(lock, hold.hold()));
        return hold.lock().equals(lock) || isPart;
    }

    private static boolean isSame(HoldView one, HoldView other) {
        return one.hold().equals(other.hold()) && one.session().equals(other.session());
    }

    private void expectHold(String type, HoldView hold, boolean isItsOwn) {
        expected.add(new Item(
                ClusterEvents.LOCKS,
                type,
                hold.lock().text(),
                type.equals("lock.granted") || type.equals("lock.awaited")
                        ? Bare.of(type, new EventContent.OfHold(hold))
                        : forced(Bare.of(type, new EventContent.OfHold(hold))),
                isItsOwn ? Optional.of(hold.session()) : Optional.empty()));
    }

    private void leave(Object lockOrElection, SessionId by) {
        CausalContext before = left(lockOrElection);
        left.put(lockOrElection, before.isEmpty() ? clocks.clock(by) : clocks.live(before).merge(clocks.clock(by)));
    }

    private void handOn(Object lockOrElection, SessionId to) {
        left.computeIfPresent(lockOrElection, (same, before) -> clocks.live(before));
        clocks.hear(to, left(lockOrElection));
    }

    private void changed(ElectionView before, ElectionView after) {
        Optional<CandidateView> was = before.leader();
        Optional<CandidateView> leads = after.leader();
        boolean isAnother = !was.flatMap(CandidateView::term).equals(leads.flatMap(CandidateView::term));
        if (isAnother && was.isPresent()) {
            expect("leader.revoked", was.get());
            leave(before.name(), was.get().session());
        }
        if (isAnother && leads.isPresent()) {
            handOn(before.name(), leads.get().session());
            expect("leader.elected", leads.get());
        }
        for (CandidateView candidate : before.candidates()) {
            if (after.candidates().stream().noneMatch(other -> isSame(candidate, other))) {
                expect("candidate.withdrawn", candidate);
            }
        }
        for (CandidateView candidate : after.candidates()) {
            if (before.candidates().stream().noneMatch(other -> isSame(candidate, other))) {
                expect("candidate.entered", new CandidateView(
                        candidate.election(),
                        candidate.candidate(),
                        candidate.session(),
                        candidate.value(),
                        candidate.priority(),
                        Optional.empty()));
            }
        }
    }

    private static boolean isSame(CandidateView one, CandidateView other) {
        return one.candidate().equals(other.candidate()) && one.session().equals(other.session());
    }

    private void expect(String type, CandidateView candidate) {
        expected.add(new Item(
                ClusterEvents.ELECTIONS,
                type,
                candidate.election().text(),
                forced(new EventContent.OfCandidate(candidate)),
                Optional.of(candidate.session())));
    }

    /** Compares with what was told, as far as it is kept, and takes the numbers over. */
    void compare(TopicTable real, Supplier<String> where) {
        long before = clocks.published(EventId.SYNOD);
        var missing = new ArrayList<Told>();
        for (Item item : expected) {
            CausalContext known = item.whose().map(clocks::clock).orElse(CausalContext.EMPTY);
            missing.add(new Told(item.topic(), item.type(), Optional.of(item.key()), item.content(), known));
        }
        long floor = clocks.floor();
        for (TopicName topic : TOPICS) {
            long told = expected.stream().filter(item -> item.topic().equals(topic)).count();
            List<StampedEvent> events = real.events(topic, 0, Integer.MAX_VALUE);
            for (StampedEvent event : events) {
                if (event.id().number() > before) {
                    check(event, missing, floor, where);
                    told--;
                }
            }
            if (told < 0 || (told > 0 && events.size() < real.window().events())) {
                assertThat(told).as(where.get() + ": as many of " + topic + " as expected, or fewer kept").isZero();
            }
            clocks.kept.put(topic, events);
        }
        clocks.published.put(EventId.SYNOD, before + expected.size());
        clocks.visible().stream()
                .filter(event -> event.id().equals(new EventId(EventId.SYNOD, Math.max(1, before + expected.size()))))
                .forEach(event -> clocks.newestLamport.put(EventId.SYNOD, event.stamp().lamport().time()));
        expected.clear();
        force = UnaryOperator.identity();
    }

    private void check(StampedEvent event, List<Told> missing, long floor, Supplier<String> where) {
        for (Told told : missing) {
            boolean isIt = told.topic().equals(event.topic())
                    && told.type().equals(event.type())
                    && told.key().equals(event.key())
                    && told.content().equals(Bare.of(event.type(), event.content()))
                    && told.known().vector().without(EventId.SYNOD).equals(
                            event.stamp().vector().without(EventId.SYNOD));
            if (isIt && event.stamp().lamport().time() > Math.max(floor, told.known().lamport().time())) {
                missing.remove(told);
                return;
            }
        }
        assertThat(missing).as(where.get() + ": told " + event).isNull();
    }
}
