package dev.synod.spring.internal.partition;

import dev.synod.api.KeyFirings.KeyFiring;
import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.KeyFiringsRequest.KeyReport;
import dev.synod.api.ProblemType;
import dev.synod.client.Partition;
import dev.synod.client.SynodException;
import dev.synod.client.internal.SerialExecutor;
import dev.synod.spring.internal.schedule.Runner;
import dev.synod.spring.internal.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each owned key each firing of one method's cron schedule. It looks at all keys when a firing or a key comes,
 * and when a call ends. One look runs at a time, and sends the reports of many keys together.
 *
 * <p>Below feature level 13 nothing is stored, and a firing goes to the keys that are here at its time. Spec:
 * {@code KeyFirings.tla}.
 */
final class KeyCalendar {

    private static final Logger LOG = LoggerFactory.getLogger(KeyCalendar.class);
    private static final Duration SOON = Duration.ofMillis(500);

    /** Each attempt keeps the other keys waiting for the guard row. */
    private static final Duration AFTER_HOLD_UP = Duration.ofSeconds(5);

    private final KeyRounds rounds;
    private final GroupParticipation group;
    private final Schedule schedule;
    private final Runner runner;
    private final Executor looks;

    /** Deletes the rows of firings, which may wait for a connection. */
    private final Executor releases;

    private final AtomicBoolean isWanted = new AtomicBoolean();

    /** The firing that has come, until a look has dealt with it. */
    private final AtomicReference<Optional<Instant>> fired = new AtomicReference<>(Optional.empty());

    private final Queue<FiringCall> ended = new ConcurrentLinkedQueue<>();

    /** The keys whose calls wait, run, or are not reported yet, and those that wait for another attempt. */
    private final Set<KeyProgress> atWork = ConcurrentHashMap.newKeySet();

    /** Only the looks use this and the next. */
    private Map<Partition, KeyProgress> owned = Map.of();

    /** Why the cluster has not taken the new keys at the last attempt. The next one is at the next firing. */
    private Optional<ProblemType> refusal = Optional.empty();

    KeyCalendar(KeyRounds rounds, GroupParticipation group, Schedule schedule, Runner runner) {
        this.rounds = rounds;
        this.group = group;
        this.schedule = schedule;
        this.runner = runner;
        looks = new SerialExecutor(runner.ports().threads());
        releases = new SerialExecutor(runner.ports().threads());
    }

    void fire(Instant firing) {
        fired.set(Optional.of(firing));
        wake();
    }

    void wake() {
        if (isWanted.compareAndSet(false, true)) {
            looks.execute(this::look);
        }
    }

    private void look() {
        isWanted.set(false);
        try {
            finish();
            if (rounds.isScheduled() && runner.isRunning()) {
                var firing = fired.get();
                take(firing);
                fired.compareAndSet(firing, Optional.empty());
                due();
            }
        } catch (SynodException failed) {
            LOG.debug("the firings of {} are reported again: {}", rounds.name(), failed.getMessage());
            runner.ports().timers().get().after(SOON, this::wake);
        }
    }

    /** Learns how far the keys are that have come. */
    private void take(Optional<Instant> firing) {
        var partitions = firing.isPresent() ? group.owned() : group.ownedNow();
        var since = firing.map(time -> time.minusMillis(1)).orElseGet(runner.ports().clock()::instant);
        var before = owned;
        owned = new LinkedHashMap<>();
        for (var partition : partitions) {
            var known = before.get(partition);
            owned.put(partition, known == null ? new KeyProgress(partition, schedule, since) : known);
        }
        var unknown = owned.values().stream().filter(key -> !key.isKnown()).toList();
        if (unknown.isEmpty() || (refusal.isPresent() && firing.isEmpty())) {
            return;
        }
        try {
            var answers = send(unknown, KeyProgress::taken);
            unknown.forEach(key -> key.learn(Optional.ofNullable(answers.get(key.name()))));
            refusal = Optional.empty();
        } catch (SynodException failed) {
            noteRefusal(failed);
            firing.ifPresent(time -> unknown.forEach(key -> {
                key.callsUnrecorded(time);
                var unused = rounds.callUnlessBusy(key.partition());
            }));
        }
    }

    /** @throws SynodException the same, if the next attempt may succeed */
    private void noteRefusal(SynodException failed) {
        if (!(failed instanceof SynodException.Refused refused)) {
            if (refusal.isEmpty()) {
                throw failed;
            }
            return;
        }
        if (refused.type() == ProblemType.SESSION_EXPIRED || refused.type() == ProblemType.NO_SUCH_SESSION) {
            throw refused;
        }
        // A node of release 0.2.0 does not know the path.
        boolean isTooOld = refused.type() == ProblemType.NOT_UPGRADED || refused.type() == ProblemType.NOT_FOUND;
        if (!isTooOld && !refusal.equals(Optional.of(refused.type()))) {
            LOG.warn("Synod stores no firings of {}, so a key that moves may miss one: {}",
                    rounds.name(), refused.problem().detail());
        }
        refusal = Optional.of(refused.type());
    }

    /** Reports the newest firing for the keys that lack it, and calls those whose firing is due. */
    private void due() {
        var now = runner.ports().clock().instant();
        var idle = owned.values().stream().filter(key -> !atWork.contains(key)).toList();
        var behind = idle.stream().filter(key -> key.isBehind(now)).toList();
        if (!behind.isEmpty()) {
            var newest = schedule.newest(now);
            var answers = send(behind, key -> key.announcement(newest));
            behind.forEach(key -> key.announced(newest, Optional.ofNullable(answers.get(key.name()))));
        }
        for (var key : idle) {
            if (key.due().isPresent() && rounds.reserve(key.partition())) {
                var call = new FiringCall(group, key, rounds.name());
                atWork.add(key);
                var unused = rounds.callReserved(key.partition(), call).over().thenRun(() -> {
                    ended.add(call);
                    wake();
                });
            }
        }
    }

    /** Reports the calls that have ended. What a shutdown or a loss has broken off stays due for the next owner. */
    private void finish() {
        var results = new ArrayList<FiringCall>();
        for (var call : List.copyOf(ended)) {
            boolean isBrokenOff = call.isRefused() || (!call.hasSucceeded() && !runner.isRunning());
            if (isBrokenOff || !call.key().partition().isValid()) {
                release(call, false, SOON);
            } else {
                results.add(call);
            }
        }
        var answers = send(results, FiringCall::report);
        for (var call : results) {
            var answer = Optional.ofNullable(answers.get(call.key().name()));
            call.key().learn(answer);
            release(call, answer.isPresent() && call.key().due().isEmpty(), AFTER_HOLD_UP);
        }
    }

    /** @param pause until the next attempt, if the firing is still due */
    private void release(FiringCall call, boolean isConfirmed, Duration pause) {
        ended.remove(call);
        releases.execute(() -> call.release(isConfirmed));
        if (isConfirmed || !call.key().partition().isValid()) {
            atWork.remove(call.key());
            return;
        }
        runner.ports().timers().get().after(pause, () -> {
            atWork.remove(call.key());
            wake();
        });
    }

    /** Returns what is stored, by key. It lacks the keys that this instance has lost. */
    private <T> Map<String, KeyFiring> send(List<T> all, Function<T, KeyReport> report) {
        var answers = new HashMap<String, KeyFiring>();
        for (int from = 0; from < all.size(); from += KeyFiringsRequest.MOST) {
            var some = all.stream().skip(from).limit(KeyFiringsRequest.MOST).map(report).toList();
            group.report(rounds.name(), schedule.text(), some).forEach(stored -> answers.put(stored.key(), stored));
        }
        return answers;
    }
}
