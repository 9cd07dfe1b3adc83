package dev.synod.client.internal;

import dev.synod.api.Candidate;
import dev.synod.api.CandidateRequest;
import dev.synod.api.Election;
import dev.synod.api.ProblemType;
import dev.synod.client.Elections;
import dev.synod.client.Leadership;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * One process's candidacy in an election, across all its sessions. It leads only if Synod's answer names the candidate
 * of the current session. Each lead ends once: by an answer, with the session, or by withdrawing.
 */
final class PersistentCandidacy implements Elections.Candidacy {

    private static final Logger LOG = LoggerFactory.getLogger(PersistentCandidacy.class);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

    /** A name has at most 200 characters. */
    private static final int LONGEST_PROCESS = 190;

    /** The election's name in the application's code. */
    private final String written;

    /** Its name in the cluster. */
    private final String election;

    /** Present if this process gives way to candidates with a higher one. */
    private final Optional<Integer> priority;

    private final Context context;
    private final SerialExecutor losses;
    private final SerialExecutor grants;
    private final List<Consumer<Leadership>> listeners = new ArrayList<>();
    private Optional<Attempt> attempt = Optional.empty();
    private volatile boolean isWithdrawn;
    private final List<BooleanSupplier> work = new CopyOnWriteArrayList<>();

    /** The candidate that has withdrawn in this process, but leads in the cluster until its work has ended. */
    private volatile Optional<Attempt> leaving = Optional.empty();

    /** The last refusal or Error in the log, which is repeated only if it changes. */
    private volatile String refusal = "";

    private volatile Optional<Lead> lead = Optional.empty();
    private volatile Optional<Leadership> shown = Optional.empty();
    private volatile Optional<Heard> heard = Optional.empty();
    private final List<Runnable> undecided = new ArrayList<>();

    PersistentCandidacy(String written, Optional<Integer> priority, Context context) {
        this.priority = priority;
        this.written = written;
        election = context.names.naming().election(written);
        this.context = context;
        losses = new SerialExecutor(context.executor);
        grants = new SerialExecutor(context.executor);
    }

    /**
     * What all candidacies share.
     *
     * @param value what other processes see of the leader
     * @param poll how long one request waits for a change
     */
    record Context(
            SynodClient client,
            SessionKeeper keeper,
            Timers timers,
            Executor executor,
            String value,
            SessionNames names,
            Duration poll) {}

    /** The candidate of one session. */
    private record Attempt(ActiveSession active, String candidate) {}

    /** The leader as reported in one session. After the session's end, this is out of date. */
    private record Heard(ActiveSession active, Optional<String> leader) {}

    private final class Lead extends SessionLease implements Leadership {

        private final String candidate;
        private final Callbacks callbacks;

        Lead(Attempt mine, long term, Callbacks callbacks) {
            super(mine.active, election, term, action -> losses.execute(callbacks.counted(action)));
            candidate = mine.candidate;
            this.callbacks = callbacks;
        }

        @Override
        String loss() {
            return "no longer leads " + name();
        }

        @Override
        boolean restsOn(String name) {
            return candidate.equals(name);
        }

        @Override
        boolean isInUse() {
            return work.stream().anyMatch(BooleanSupplier::getAsBoolean);
        }

        @Override
        boolean hasCallbacks() {
            return callbacks.pending.get() > 0;
        }
    }

    /** The listeners and actions of one lead that are due or running. */
    private record Callbacks(AtomicInteger pending) {

        Runnable counted(Runnable callback) {
            pending.incrementAndGet();
            return () -> {
                try {
                    callback.run();
                } finally {
                    pending.decrementAndGet();
                }
            };
        }
    }

    void begin() {
        context.keeper.onOpened(this::standIn);
    }

    @Override
    public String election() {
        return written;
    }

    @Override
    public boolean stands() {
        return !isWithdrawn;
    }

    @Override
    public Optional<Leadership> leadership() {
        var now = lead;
        return now.isPresent() && now.get().isValid() ? shown : Optional.empty();
    }

    @Override
    public Optional<String> leader() {
        return heard.filter(last -> last.active.isAlive()).flatMap(Heard::leader);
    }

    /** True after a withdrawal too: then there is nothing to wait for. */
    @Override
    public boolean isDecided() {
        return isWithdrawn || leader().isPresent();
    }

    @Override
    public void onDecided(Runnable action) {
        synchronized (this) {
            if (!isDecided()) {
                undecided.add(action);
                return;
            }
        }
        action.run();
    }

    /** Runs what waits for the decision. */
    private void decided() {
        undecided.forEach(action -> context.executor.execute(SerialExecutor.guarded(action)));
        undecided.clear();
    }

    @Override
    public synchronized void onGranted(Consumer<Leadership> listener) {
        listeners.add(listener);
        lead.filter(Lead::isValid).ifPresent(now -> tell(listener, now));
    }

    @Override
    public void keepLeadWhile(BooleanSupplier isAtWork) {
        work.add(isAtWork);
    }

    @Override
    public void withdraw() {
        isWithdrawn = true;
        leave();
    }

    /** Ends the present candidate. */
    private void leave() {
        Optional<Attempt> last;
        Optional<Lead> used;
        synchronized (this) {
            last = attempt;
            attempt = Optional.empty();
            heard = Optional.empty();
            used = lead.filter(this::giveUp);
            if (used.isPresent()) {
                leaving = last;
            }
            end();
            decided();
        }
        last.ifPresent(mine -> used.ifPresentOrElse(given -> withdrawAfter(given, mine), () -> withdraw(mine)));
    }

    /** Ends the lead in this process. Returns whether work still runs under it. */
    private boolean giveUp(Lead given) {
        given.session().keepFor(given);
        if (given.giveBack()) {
            LOG.info(given.loss() + ": this process has left the election");
        }
        if (given.isInUse()) {
            return true;
        }
        given.session().finished(given);
        return false;
    }

    /** If the session ends first, its closer withdraws the candidate. */
    private void withdrawAfter(Lead given, Attempt last) {
        if (last.active.isAlive()) {
            if (given.isInUse()) {
                context.timers.after(LOOK_AGAIN, () -> context.executor.execute(() -> withdrawAfter(given, last)));
                return;
            }
            last.active.finished(given);
            withdraw(last);
        }
        leaving = Optional.empty();
        context.executor.execute(this::standIn);
    }

    @Override
    public void standAgain() {
        synchronized (this) {
            if (!isWithdrawn) {
                return;
            }
            isWithdrawn = false;
        }
        context.executor.execute(this::standIn);
    }

    private void withdraw(Attempt last) {
        Runnable request = () -> {
            context.client.withdraw(election, last.candidate);
            last.active.late().withdrawn(election, last.candidate);
        };
        new PersistentRelease("the candidacy in " + election, last.active, context.executor, request).now();
    }

    /** Enters the election as a new candidate of the current session, unless there already is one. */
    private void standIn() {
        Attempt begun;
        synchronized (this) {
            var living = context.keeper.living().filter(active -> !active.isClosing());
            if (isWithdrawn || leaving.isPresent() || living.isEmpty() || attempt.map(Attempt::active).equals(living)) {
                return;
            }
            begun = new Attempt(living.get(), newCandidate(living.get()));
            attempt = Optional.of(begun);
        }
        follow(begun);
    }

    /** A name that is new in the election, and from which people see which process it is. */
    private static String newCandidate(ActiveSession active) {
        var process = active.session().split("@", 2)[0];
        var shown = process.substring(0, Math.min(process.length(), LONGEST_PROCESS));
        return shown + ":" + UUID.randomUUID().toString().substring(0, 8);
    }

    /** Follows the election until this attempt is over. Runs in the executor. */
    private void follow(Attempt mine) {
        try {
            var request = new CandidateRequest(
                    Optional.of(mine.active.session()),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(context.value),
                    priority);
            if (isCurrent(mine)) {
                context.names.useElection(mine.active, written);
                stand(mine, request);
            }
            long position = 0;
            boolean stands = true;
            while (stands && isCurrent(mine)) {
                var now = context.client.election(election, position, position == 0 ? Duration.ZERO : context.poll);
                hear(mine, now);
                if (isInTheWay(mine, now)) {
                    leave();
                    context.executor.execute(this::standIn);
                }
                // An election without a leader so far has position 0. Position 1 makes the next request wait for a
                // change.
                position = Math.max(1, now.position());
                stands = now.candidates().stream().anyMatch(other -> other.candidate().equals(mine.candidate));
            }
            if (isCurrent(mine)) {
                forget(mine);
                standIn();
            } else {
                afterwards(mine);
            }
        } catch (RuntimeException | Error e) { // if this loop ended, the candidate could lead without knowing it
            if (SessionKeeper.hasEnded(e)) {
                context.keeper.ended(mine.active);
            } else if (isCurrent(mine)) {
                report(e);
                context.timers.after(PAUSE, () -> context.executor.execute(() -> follow(mine)));
            } else {
                afterwards(mine);
            }
        }
    }

    private boolean isInTheWay(Attempt mine, Election now) {
        return priority.isPresent()
                && isCurrent(mine)
                && now.leader().filter(leader -> leader.candidate().equals(mine.candidate)).isPresent()
                && now.candidates().stream().anyMatch(other -> other.priority() > priority.get());
    }

    /** Without the exceptions of other libraries, whose messages may contain secrets. */
    private void report(Throwable failure) {
        var said = SessionKeeper.describe(failure);
        boolean isNew = (failure instanceof SynodException.Refused || failure instanceof Error)
                && !said.equals(refusal);
        refusal = isNew ? said : refusal;
        var entry = LOG.atLevel(isNew ? Level.WARN : Level.DEBUG);
        (isNew && failure instanceof Error ? entry.setCause(failure) : entry)
                .log("a request about the election {} failed and is repeated: {}", election, said);
    }

    /** Withdraws a candidate again: its request to stand may have arrived after the first withdrawal. */
    private void afterwards(Attempt mine) {
        if (mine.active.isAlive() && leaving.filter(mine::equals).isEmpty()) {
            withdraw(mine);
        }
    }

    private synchronized boolean isCurrent(Attempt mine) {
        return attempt.filter(mine::equals).isPresent() && mine.active.isAlive();
    }

    /** Somebody else has withdrawn this candidate, and so ended its lead: a new candidate is needed. */
    private synchronized void forget(Attempt mine) {
        if (attempt.filter(mine::equals).isPresent()) {
            attempt = Optional.empty();
            mine.active.late().withdrawn(election, mine.candidate);
            lead.ifPresent(lost -> lost.lose("its candidate is no longer in the election"));
            end();
        }
    }

    /** If all other requests about the election fail, only this one can end the lead. */
    private void stand(Attempt mine, CandidateRequest request) {
        try {
            var answer = context.client.stand(election, mine.candidate, request);
            if (answer.state() == Candidate.State.leader) {
                answer.term().ifPresent(term -> leads(mine, term));
            } else {
                lose(mine, "another process leads");
            }
        } catch (SynodException.Refused refused) {
            if (refused.type() == ProblemType.FORBIDDEN && lose(mine, "it has lost its right to stand")) {
                LOG.warn(
                        "this process blocks the election {}. Give it its right back, or withdraw the candidate {}",
                        election, mine.candidate);
            }
            throw refused;
        }
    }

    /** Returns whether this attempt had a lead. */
    private synchronized boolean lose(Attempt mine, String why) {
        if (!isCurrent(mine) || lead.isEmpty()) {
            return false;
        }
        lead.get().lose(why);
        end();
        heard = Optional.empty();
        return true;
    }

    private synchronized void hear(Attempt mine, Election now) {
        if (!isCurrent(mine)) {
            return;
        }
        boolean isMine = now.leader()
                .filter(candidate -> candidate.candidate().equals(mine.candidate)
                        && candidate.session().equals(mine.active.session()))
                .isPresent();
        if (isMine) {
            now.term().ifPresent(term -> leads(mine, term));
        } else {
            lead.ifPresent(lost ->
                    lost.lose(now.leader().map(Candidate::value).orElse("no process") + " leads"));
            end();
        }
        note(new Heard(mine.active, now.leader().map(Candidate::value)));
    }

    /** Comes after the change of the lead: who sees that the election is decided must see this process's lead too. */
    private void note(Heard said) {
        heard = Optional.of(said);
        if (isDecided()) {
            decided();
        }
    }

    private synchronized void leads(Attempt mine, long term) {
        if (!isCurrent(mine)) {
            return;
        }
        if (lead.filter(held -> held.isValid() && held.fencingToken() >= term).isPresent()) {
            return;
        }
        lead.ifPresent(lost -> lost.lose("it was elected again"));
        end();
        var begun = new Lead(mine, term, new Callbacks(new AtomicInteger()));
        if (mine.active.admit(begun)) {
            lead = Optional.of(begun);
            shown = Optional.of(begun);
            LOG.info("leads " + election + " with fencing token " + term);
            note(new Heard(mine.active, Optional.of(context.value)));
            listeners.forEach(listener -> tell(listener, begun));
        }
    }

    private void end() {
        lead = Optional.empty();
        shown = Optional.empty();
    }

    /** Reports a new lead after all earlier losses. Losses do not wait for listeners that work while they lead. */
    private void tell(Consumer<Leadership> listener, Lead granted) {
        var telling = granted.callbacks.counted(SerialExecutor.guarded(() -> listener.accept(granted)));
        losses.execute(() -> grants.execute(telling));
    }
}
