package dev.synod.coordination.state;

import static dev.synod.coordination.StateMeter.sizeOfName;

import dev.synod.coordination.Counting;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.KeyFiringView;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.SessionEntry.Opening;
import dev.synod.coordination.state.SessionEntry.SessionPurpose;
import java.util.Optional;

/**
 * Estimates how many bytes entries take on the heap, with their places in all tables. {@code MemoryTest} compares the
 * constants with the real heap.
 */
final class EntrySizes {

    private static final int NAME = 16;
    private static final int SESSION = 390;
    private static final int KEY = 90;
    private static final int PURPOSE = 60;
    private static final int HOLD = 325;
    private static final int TIMED = 100;
    private static final int LOCK = 190;
    private static final int SEVERAL = 200;
    private static final int PART = 32;
    private static final int CANDIDATE = 275;
    private static final int ELECTION = 290;
    private static final int IDLE = 100;
    private static final int RUN = 320;
    private static final int JOB = 180;
    private static final int PAUSE = 190;
    /** With all the gaps that it can have, since no command that adds one can be refused. */
    private static final int SCHEDULE = 240 + 2 * JobSchedules.MOST_GAPS * 76;

    private static final int REQUEST = 300;
    private static final int ATTEMPTS = 220;
    private static final int USE = 220;
    private static final int KEY_METHOD = 120;
    private static final int KEY_FIRING = 200;
    private static final int ENDED = 200;
    private static final int LEFT = 80;

    private EntrySizes() {}

    static long session(ProcessName process, Opening opening) {
        return SESSION
                + 2 * sizeOfName(process.text())
                + Counting.sizeOf(opening.metadata())
                + purpose(opening.purpose())
                + Counting.sizeOf(opening.caller());
    }

    private static long purpose(SessionPurpose purpose) {
        return switch (purpose) {
            case SessionPurpose.OfClient(var key) -> key.map(text -> KEY + Counting.sizeOf(text)).orElse(0L);
            case SessionPurpose.OfHold of -> PURPOSE;
            case SessionPurpose.OfCandidate of -> PURPOSE;
            case SessionPurpose.OfManyHold of -> PURPOSE;
        };
    }

    static long hold(HoldName hold) {
        return HOLD + NAME + sizeOfName(hold.text());
    }

    /** Returns how much more a hold takes if it has an end time, and this stand-in for its session. */
    static long timed(SessionEntry standIn) {
        return TIMED + standIn.size();
    }

    static long lock(LockName lock) {
        return LOCK + NAME + sizeOfName(lock.text());
    }

    /** Returns the size of a hold of several locks without its parts in them. */
    static long several(HoldName hold, int locks) {
        return SEVERAL + NAME + sizeOfName(hold.text()) + (long) PART * locks;
    }

    static long candidate(CandidateName candidate, String value) {
        return CANDIDATE + NAME + sizeOfName(candidate.text()) + Counting.sizeOf(value);
    }

    static long election(ElectionName election) {
        return ELECTION + NAME + sizeOfName(election.text());
    }

    /** Returns the size of an election without candidates. */
    static long idle(ElectionName election) {
        return IDLE + sizeOfName(election.text());
    }

    static long run(RunView run) {
        long detail = run.state() instanceof RunView.State.Finished finished ? Counting.sizeOf(finished.detail()) : 0;
        return claim(run.runner(), run.session()) + detail;
    }

    /** Returns the size of a run without a detail. It keeps the name of its process after the session has ended. */
    static long claim(String runner, SessionId session) {
        return RUN + Counting.sizeOf(runner) + sizeOfName(session.process().text());
    }

    static long job(JobName job) {
        return JOB + sizeOfName(job.text());
    }

    static long pause(PauseView pause) {
        return PAUSE
                + sizeOfName(pause.job().text())
                + Counting.sizeOf(pause.reason())
                + Counting.sizeOf(pause.by());
    }

    static long schedule(String job, Optional<String> text) {
        return SCHEDULE + sizeOfName(job) + Counting.sizeOf(text);
    }

    static long request(RequestView request) {
        return REQUEST + request.sizeOfTexts();
    }

    static long attempts(JobHistory.Attempts attempts) {
        return ATTEMPTS
                + attempts.begunFor().map(EntrySizes::request).orElse(0L)
                + attempts.earlier().stream().mapToLong(EntrySizes::run).sum();
    }

    static long use(NameUse use) {
        return USE + sizeOfName(use.name()) + Counting.sizeOf(use.value());
    }

    static long keyMethod(String group, String method) {
        return KEY_METHOD + sizeOfName(group) + sizeOfName(method);
    }

    /** Returns the size of a key's firing without its causes. */
    static long keyFiring(String key, String schedule) {
        return KEY_FIRING + sizeOfName(key) + Counting.sizeOf(schedule);
    }

    static long keyFiring(KeyFiringView view) {
        return keyFiring(view.key(), view.schedule())
                + view.missed().map(EntrySizes::cause).orElse(0L)
                + view.failure().map(EntrySizes::cause).orElse(0L);
    }

    static long cause(String text) {
        return text.isEmpty() ? 0 : Counting.sizeOf(Optional.of(text));
    }

    static long ended(SessionId session, SessionPurpose purpose) {
        return ENDED + sizeOfName(session.process().text()) + switch (purpose) {
            case SessionPurpose.OfClient(var key) -> Counting.sizeOf(key);
            case SessionPurpose.OfHold(var key) ->
                PURPOSE + sizeOfName(key.lock().text()) + sizeOfName(key.hold().text());
            case SessionPurpose.OfCandidate(var key) ->
                PURPOSE + sizeOfName(key.election().text()) + sizeOfName(key.candidate().text());
            case SessionPurpose.OfManyHold(var hold) -> PURPOSE + sizeOfName(hold.text());
        };
    }

    /** Returns the size of what is stored for a lock or election that is removed, without the context itself. */
    static long left(String name) {
        return LEFT + sizeOfName(name);
    }
}
