package dev.synod.coordination.codec;

import static dev.synod.coordination.codec.Parts.attempt;
import static dev.synod.coordination.codec.Parts.candidate;
import static dev.synod.coordination.codec.Parts.consumer;
import static dev.synod.coordination.codec.Parts.election;
import static dev.synod.coordination.codec.Parts.hold;
import static dev.synod.coordination.codec.Parts.job;
import static dev.synod.coordination.codec.Parts.lock;
import static dev.synod.coordination.codec.Parts.mode;
import static dev.synod.coordination.codec.Parts.position;
import static dev.synod.coordination.codec.Parts.session;
import static dev.synod.coordination.codec.Parts.shares;
import static dev.synod.coordination.codec.Parts.topic;
import static dev.synod.coordination.codec.Parts.verdict;
import static dev.synod.coordination.codec.Parts.waiting;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.AbandonRun;
import dev.synod.coordination.Command.Acquire;
import dev.synod.coordination.Command.AcquireMany;
import dev.synod.coordination.Command.AcquireTimed;
import dev.synod.coordination.Command.ArchiveReached;
import dev.synod.coordination.Command.BreakLock;
import dev.synod.coordination.Command.ByCaller;
import dev.synod.coordination.Command.ClaimRun;
import dev.synod.coordination.Command.CloseSession;
import dev.synod.coordination.Command.DeleteJob;
import dev.synod.coordination.Command.DeleteTopic;
import dev.synod.coordination.Command.EnterElection;
import dev.synod.coordination.Command.ExpireHolds;
import dev.synod.coordination.Command.ExpireSession;
import dev.synod.coordination.Command.FinishRun;
import dev.synod.coordination.Command.Forced;
import dev.synod.coordination.Command.ForgetCursor;
import dev.synod.coordination.Command.KeepEvents;
import dev.synod.coordination.Command.LeaveMany;
import dev.synod.coordination.Command.LeaveQueue;
import dev.synod.coordination.Command.LiftDelay;
import dev.synod.coordination.Command.NoteAdminRequest;
import dev.synod.coordination.Command.OfTimedHold;
import dev.synod.coordination.Command.OpenSession;
import dev.synod.coordination.Command.Overlap;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.PauseJob;
import dev.synod.coordination.Command.Publish;
import dev.synod.coordination.Command.PublishOnce;
import dev.synod.coordination.Command.PutCursor;
import dev.synod.coordination.Command.Release;
import dev.synod.coordination.Command.ReleaseMany;
import dev.synod.coordination.Command.ResumeJob;
import dev.synod.coordination.Command.SetCursor;
import dev.synod.coordination.Command.SetMemoryLimit;
import dev.synod.coordination.Command.ShortenHold;
import dev.synod.coordination.Command.TransferLead;
import dev.synod.coordination.Command.UseNames;
import dev.synod.coordination.Command.WithContext;
import dev.synod.coordination.Command.WithSession;
import dev.synod.coordination.Command.Withdraw;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.ProcessName;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Converts commands to the bytes in the ledger and back: a version, the kind of the command, then its parts in the
 * order of its record.
 *
 * <p>After a release, the number of a kind is never reused, and the format of a kind never changes: a ledger can be
 * older than the program that reads it.
 *
 * <p>Each command has exactly one encoding: decoding and encoding again gives the same bytes.
 */
public final class CommandCodec {

    private static final int VERSION = 1;

    private static final int OPEN_SESSION = 1;
    private static final int CLOSE_SESSION = 2;
    private static final int EXPIRE_SESSION = 3;
    private static final int ACQUIRE = 4;
    private static final int RELEASE = 5;
    private static final int LEAVE_QUEUE = 6;
    private static final int BREAK_LOCK = 7;
    private static final int LIFT_DELAY = 8;
    private static final int ENTER_ELECTION = 9;
    private static final int WITHDRAW = 10;
    private static final int TRANSFER_LEAD = 11;
    private static final int PUBLISH = 12;
    private static final int PUT_CURSOR = 13;
    private static final int FORGET_CURSOR = 14;
    private static final int ARCHIVE_REACHED = 15;
    private static final int KEEP_EVENTS = 16;
    private static final int WITH_CONTEXT = 17;
    private static final int SET_MEMORY_LIMIT = 18;
    private static final int DELETE_TOPIC = 19;

    private static final int ACQUIRE_MANY = 20;
    private static final int RELEASE_MANY = 21;
    private static final int LEAVE_MANY = 22;
    private static final int CLAIM_RUN = 23;
    private static final int FINISH_RUN = 24;
    private static final int DELETE_JOB = 25;
    private static final int NOTE_ADMIN_REQUEST = 26;
    private static final int FORCED = 27;
    private static final int BY_CALLER = 28;
    private static final int PAUSE_JOB = 29;
    private static final int RESUME_JOB = 30;
    private static final int WITH_SESSION = 31;
    private static final int BREAK_LOCK_WITH_TOKEN = 32;
    private static final int ACQUIRE_TIMED = 33;
    private static final int SHORTEN_HOLD = 34;
    private static final int EXPIRE_HOLDS = 35;
    private static final int USE_NAMES = 40;
    private static final int ABANDON_RUN = 50;
    private static final int REQUEST_RUN = 51;
    private static final int CANCEL_REQUEST = 52;
    private static final int CLAIM_AGAIN = 53;
    private static final int FAIL_RUN = 54;
    private static final int PUBLISH_ONCE = 60;
    private static final int SET_CURSOR = 61;
    private static final int REPORT_KEYS = 70;

    private static final int IN_SESSION = 1;
    private static final int OWN_SESSION = 2;

    private CommandCodec() {}

    /** Returns the bytes of a command. */
    public static byte[] encode(Command command) {
        var out = new Writer();
        write(command, out.tag(VERSION));
        return out.bytes();
    }

    private static void write(Command command, Writer out) {
        switch (command) {
            case OpenSession open -> write(open, out.tag(OPEN_SESSION));
            case CloseSession(var session) -> Parts.write(session, out.tag(CLOSE_SESSION));
            case ExpireSession(var session) -> Parts.write(session, out.tag(EXPIRE_SESSION));
            case Acquire acquire -> write(acquire, out);
            case Release(var lock, var hold, var token) ->
                write(token, out.tag(RELEASE).text(lock.text()).text(hold.text()));
            case LeaveQueue(var lock, var hold, var attempt) ->
                out.tag(LEAVE_QUEUE).text(lock.text()).text(hold.text()).bits(attempt.number());
            case BreakLock breaking -> write(breaking, out);
            case LiftDelay(var lock, var since) -> out.tag(LIFT_DELAY).text(lock.text()).number(since.number());
            case OfTimedHold timed -> writeTimed(timed, out);
            case EnterElection enter -> write(enter, out);
            case Withdraw(var election, var candidate) ->
                out.tag(WITHDRAW).text(election.text()).text(candidate.text());
            case TransferLead(var election, var to) -> out.tag(TRANSFER_LEAD).text(election.text()).text(to.text());
            case AcquireMany acquire -> write(acquire, out);
            case ReleaseMany(var hold, var token) -> write(token, out.tag(RELEASE_MANY).text(hold.text()));
            case LeaveMany(var hold, var attempt) -> out.tag(LEAVE_MANY).text(hold.text()).bits(attempt.number());
            case ClaimRun claim -> write(claim, out.tag(CLAIM_RUN));
            case Command.OfRequest again -> writeRequest(again, out);
            case AbandonRun(var job, var firing, var token) ->
                out.tag(ABANDON_RUN).text(job.text()).instant(firing).number(token.number());
            case FinishRun finish -> write(finish, out.tag(FINISH_RUN));
            case UseNames use -> NameUseCodec.write(use, out.tag(USE_NAMES));
            case Command.ReportKeys report -> KeyReportCodec.write(report, out.tag(REPORT_KEYS));
            case Publish publish -> EventCommandCodec.write(publish, out.tag(PUBLISH));
            case PublishOnce once -> EventCommandCodec.write(once, out.tag(PUBLISH_ONCE));
            case PutCursor put -> EventCommandCodec.write(put, out.tag(PUT_CURSOR));
            case SetCursor set -> EventCommandCodec.write(set, out.tag(SET_CURSOR));
            case ForgetCursor(var topic, var consumer) ->
                out.tag(FORGET_CURSOR).text(topic.text()).text(consumer.text());
            case ArchiveReached(var through) ->
                out.tag(ARCHIVE_REACHED).optional(through, (writer, present) -> writer.number(present.number()));
            case KeepEvents(int events, long bytes) -> out.tag(KEEP_EVENTS).number(events).number(bytes);
            case SetMemoryLimit(long bytes) -> out.tag(SET_MEMORY_LIMIT).number(bytes);
            case DeleteTopic(var topic) -> out.tag(DELETE_TOPIC).text(topic.text());
            case DeleteJob(var job) -> out.tag(DELETE_JOB).text(job.text());
            case PauseJob(var job, var reason, var by) -> out.tag(PAUSE_JOB).text(job.text()).text(reason).text(by);
            case ResumeJob(var job, var by) -> out.tag(RESUME_JOB).text(job.text()).text(by);
            case WithContext(var context, var known) -> {
                Parts.write(context, out.tag(WITH_CONTEXT));
                write(known, out);
            }
            case WithSession(var open, var opening) -> write(opening, write(open, out.tag(WITH_SESSION)));
            case NoteAdminRequest(var request) -> Parts.write(request, out.tag(NOTE_ADMIN_REQUEST));
            case Forced(var by, var reason, var forced) ->
                write(forced, out.tag(FORCED).text(by).optional(reason, Writer::text));
            case ByCaller(var caller, var reason, var permitted, var asked) -> {
                out.tag(BY_CALLER).text(caller).optional(reason, Writer::text);
                write(asked, out.optional(permitted, (writer, session) -> Parts.write(session, writer)));
            }
        }
    }

    /**
     * Reads what {@link #encode} wrote, from all remaining bytes of the buffer, and does not change the buffer.
     *
     * @throws IllegalArgumentException if the bytes are not a command
     */
    public static Command decode(ByteBuffer bytes) {
        var in = new Reader(bytes);
        int version = in.tag();
        if (version != VERSION) {
            throw new IllegalArgumentException("a command of version " + version + "; known is " + VERSION);
        }
        Command command = command(in.tag(), in);
        in.end();
        return command;
    }

    private static Command command(int kind, Reader in) {
        return switch (kind) {
            case OPEN_SESSION -> openSession(in);
            case CLOSE_SESSION -> new CloseSession(session(in));
            case EXPIRE_SESSION -> new ExpireSession(session(in));
            case ACQUIRE ->
                new Acquire(lock(in), hold(in), owner(in), mode(in), in.duration(), waiting(in), attempt(in));
            case RELEASE ->
                new Release(lock(in), hold(in), in.optional(reader -> new FencingToken(reader.number())));
            case LEAVE_QUEUE -> new LeaveQueue(lock(in), hold(in), attempt(in));
            case BREAK_LOCK -> new BreakLock(lock(in));
            case BREAK_LOCK_WITH_TOKEN -> new BreakLock(lock(in), Optional.of(new FencingToken(in.number())));
            case LIFT_DELAY -> new LiftDelay(lock(in), position(in));
            case ACQUIRE_TIMED -> new AcquireTimed(lock(in), hold(in), session(in), in.duration());
            case SHORTEN_HOLD ->
                new ShortenHold(
                        lock(in), hold(in), in.optional(reader -> new FencingToken(reader.number())), in.duration());
            case EXPIRE_HOLDS -> new ExpireHolds();
            case ENTER_ELECTION -> new EnterElection(election(in), candidate(in), owner(in), in.text(), in.integer());
            case WITHDRAW -> new Withdraw(election(in), candidate(in));
            case TRANSFER_LEAD -> new TransferLead(election(in), candidate(in));
            case ACQUIRE_MANY ->
                new AcquireMany(hold(in), owner(in), shares(in), in.duration(), waiting(in), attempt(in));
            case RELEASE_MANY -> new ReleaseMany(hold(in), in.optional(reader -> new FencingToken(reader.number())));
            case LEAVE_MANY -> new LeaveMany(hold(in), attempt(in));
            case CLAIM_RUN -> claimRun(in);
            case ABANDON_RUN -> new AbandonRun(job(in), in.instant(), new FencingToken(in.number()));
            case FINISH_RUN -> finishRun(in);
            case REQUEST_RUN -> new Command.RequestRun(job(in), in.instant(), RequestCodec.asked(in));
            case CANCEL_REQUEST -> new Command.CancelRequest(job(in), in.instant(), in.text());
            case CLAIM_AGAIN -> new Command.ClaimAgain(claimRun(in), position(in), RequestCodec.force(in));
            case FAIL_RUN -> new Command.FailRun(finishRun(in), in.count(), in.duration());
            case USE_NAMES -> new UseNames(session(in), NameUseCodec.readAll(in));
            case REPORT_KEYS -> KeyReportCodec.read(in);
            case PUBLISH -> EventCommandCodec.publish(in);
            case PUBLISH_ONCE -> EventCommandCodec.publishOnce(in);
            case PUT_CURSOR -> EventCommandCodec.putCursor(in);
            case SET_CURSOR -> EventCommandCodec.setCursor(in);
            case FORGET_CURSOR -> new ForgetCursor(topic(in), consumer(in));
            case ARCHIVE_REACHED -> new ArchiveReached(in.optional(Parts::position));
            case KEEP_EVENTS -> new KeepEvents(in.count(), in.number());
            case SET_MEMORY_LIMIT -> new SetMemoryLimit(in.number());
            case DELETE_TOPIC -> new DeleteTopic(topic(in));
            case DELETE_JOB -> new DeleteJob(job(in));
            case PAUSE_JOB -> new PauseJob(job(in), in.text(), in.text());
            case RESUME_JOB -> new ResumeJob(job(in), in.text());
            case WITH_CONTEXT -> new WithContext(Parts.context(in), within(WITH_CONTEXT, in));
            case WITH_SESSION -> new WithSession(openSession(in), within(WITH_SESSION, in));
            case NOTE_ADMIN_REQUEST -> new NoteAdminRequest(Parts.adminRequest(in));
            case FORCED -> new Forced(in.text(), in.optional(Reader::text), within(FORCED, in));
            case BY_CALLER ->
                new ByCaller(in.text(), in.optional(Reader::text), in.optional(Parts::session), within(BY_CALLER, in));
            default -> throw new IllegalArgumentException("no command has the number " + kind);
        };
    }

    /** Reads the command inside another one. Deeper nesting is refused, because it could overflow the stack. */
    private static Command within(int outer, Reader in) {
        int kind = in.tag();
        boolean isOuter = kind == WITH_CONTEXT || kind == FORCED || (kind == BY_CALLER && outer != WITH_CONTEXT);
        if (isOuter || kind == outer) {
            throw Reader.malformed("a command of kind " + kind + " within one of kind " + outer);
        }
        return command(kind, in);
    }

    private static void writeTimed(OfTimedHold command, Writer out) {
        switch (command) {
            case AcquireTimed(var lock, var hold, var session, var keepFor) -> {
                Parts.write(session, out.tag(ACQUIRE_TIMED).text(lock.text()).text(hold.text()));
                out.duration(keepFor);
            }
            case ShortenHold(var lock, var hold, var token, var keepFor) ->
                write(token, out.tag(SHORTEN_HOLD).text(lock.text()).text(hold.text())).duration(keepFor);
            case ExpireHolds() -> out.tag(EXPIRE_HOLDS);
        }
    }

    private static Writer write(Optional<FencingToken> token, Writer out) {
        return out.optional(token, (writer, present) -> writer.number(present.number()));
    }

    private static void write(BreakLock breaking, Writer out) {
        out.tag(breaking.token().isEmpty() ? BREAK_LOCK : BREAK_LOCK_WITH_TOKEN).text(breaking.lock().text());
        breaking.token().ifPresent(token -> out.number(token.number()));
    }

    private static void write(ClaimRun claim, Writer out) {
        Parts.write(claim.session(), out.text(claim.job().text()).instant(claim.firing()));
        out.text(claim.runner()).number(claim.maxAttempts()).tag(claim.overlap() == Overlap.ALLOWED ? 1 : 0);
    }

    private static ClaimRun claimRun(Reader in) {
        return new ClaimRun(job(in), in.instant(), session(in), in.text(), in.count(), overlap(in));
    }

    private static FinishRun finishRun(Reader in) {
        return new FinishRun(
                job(in), in.instant(), new FencingToken(in.number()), verdict(in), in.optional(Reader::text));
    }

    private static void writeRequest(Command.OfRequest command, Writer out) {
        switch (command) {
            case Command.RequestRun(var job, var firing, var asked) ->
                RequestCodec.write(asked, out.tag(REQUEST_RUN).text(job.text()).instant(firing));
            case Command.CancelRequest(var job, var firing, var by) ->
                out.tag(CANCEL_REQUEST).text(job.text()).instant(firing).text(by);
            case Command.ClaimAgain(var claim, var of, var force) -> {
                write(claim, out.tag(CLAIM_AGAIN));
                RequestCodec.write(force, out.number(of.number()));
            }
            case Command.FailRun(var finish, int retries, var pause) -> {
                write(finish, out.tag(FAIL_RUN));
                out.number(retries).duration(pause);
            }
        }
    }

    private static Overlap overlap(Reader in) {
        int kind = in.tag();
        return switch (kind) {
            case 0 -> Overlap.REFUSED;
            case 1 -> Overlap.ALLOWED;
            default -> throw Reader.malformed("overlap must be 0 or 1, not " + kind);
        };
    }

    private static void write(FinishRun finish, Writer out) {
        out.text(finish.job().text()).instant(finish.firing()).number(finish.token().number());
        Parts.write(finish.verdict(), out);
        out.optional(finish.detail(), Writer::text);
    }

    private static Writer write(OpenSession open, Writer out) {
        return out.text(open.process().text())
                .duration(open.ttl())
                .texts(open.metadata())
                .optional(open.key(), Writer::text);
    }

    private static OpenSession openSession(Reader in) {
        return new OpenSession(new ProcessName(in.text()), in.duration(), in.texts(), in.optional(Reader::text));
    }

    private static void write(Acquire acquire, Writer out) {
        out.tag(ACQUIRE).text(acquire.lock().text()).text(acquire.hold().text());
        write(acquire.owner(), out);
        Parts.write(acquire.mode(), out);
        out.duration(acquire.lockDelay());
        Parts.write(acquire.waiting(), out);
        out.bits(acquire.attempt().number());
    }

    private static void write(AcquireMany acquire, Writer out) {
        write(acquire.owner(), out.tag(ACQUIRE_MANY).text(acquire.hold().text()));
        Parts.write(acquire.locks(), out);
        out.duration(acquire.lockDelay());
        Parts.write(acquire.waiting(), out);
        out.bits(acquire.attempt().number());
    }

    private static void write(EnterElection enter, Writer out) {
        out.tag(ENTER_ELECTION).text(enter.election().text()).text(enter.candidate().text());
        write(enter.owner(), out);
        out.text(enter.value()).integer(enter.priority());
    }

    private static void write(Owner owner, Writer out) {
        switch (owner) {
            case Owner.InSession(var id) -> Parts.write(id, out.tag(IN_SESSION));
            case Owner.OwnSession(var process, var ttl) -> out.tag(OWN_SESSION).text(process.text()).duration(ttl);
        }
    }

    private static Owner owner(Reader in) {
        int kind = in.tag();
        return switch (kind) {
            case IN_SESSION -> new Owner.InSession(session(in));
            case OWN_SESSION -> new Owner.OwnSession(new ProcessName(in.text()), in.duration());
            default -> throw new IllegalArgumentException("no owner has the number " + kind);
        };
    }
}
