package dev.synod.service.explanation;

import dev.synod.coordination.Command;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the service has noted of open sessions: their hung calls, the aborts for them, and their wrong clocks.
 *
 * <p>A note is the value of a reserved name that the session uses. So it ends with the session, and needs no more than
 * feature level 12. It has a line for each entry, with tabs between the fields. Lines of an unknown form are ignored.
 */
public record SessionNotes(List<Hung> hung, List<Abort> aborts, List<ClockAhead> clocks) {

    private static final String PREFIX = "synod.note:";

    /** A call that its session has reported. It is interrupted if it was timed out or aborted, and has not ended. */
    public record Hung(SessionId session, JobName job, long id, Instant since, boolean interrupted, String what) {

        public boolean isOf(RunView run) {
            return run.job().equals(job) && run.session().equals(session) && run.token().number() == id;
        }
    }

    /** The demand to end a call, by the fencing token of its run or the id of its report. */
    public record Abort(SessionId session, JobName job, long call, Instant at, boolean force, String by) {}

    /** A firing that the session has claimed far too early, at this time of the cluster's clock. */
    public record ClockAhead(SessionId session, JobName job, Instant firing, Instant at) {

        /** Returns why the claim is refused. */
        public String objection() {
            return "is " + lead() + " ahead of the cluster's clock, which shows " + TimeText.at(at, firing) + ". Set"
                    + " the clock of " + session.process() + ", or the cluster's. The firing runs at its time";
        }

        String lead() {
            return TimeText.lasted(Duration.between(at, firing));
        }
    }

    /** Returns the notes of all sessions. Runs on the node's event loop. */
    public static SessionNotes of(CoordinationState state) {
        return read(state.uses(NameUse.Kind.LOCK, PREFIX));
    }

    /** Returns the notes of one session as they are stored. */
    public static List<NameUse.By> stored(CoordinationState state, SessionId session) {
        return state.uses(NameUse.Kind.LOCK, prefix(session));
    }

    private static String prefix(SessionId session) {
        return PREFIX + session.opened().number() + ":";
    }

    public static SessionNotes read(List<NameUse.By> stored) {
        var notes = new SessionNotes(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        stored.forEach(note -> note.use().value().lines().forEach(line -> notes.add(note.session(), line)));
        return notes;
    }

    private void add(SessionId session, String line) {
        String[] fields = line.split("\t", -1);
        if (fields.length != 6) {
            return;
        }
        var job = new JobName(fields[1]);
        long number = Long.parseLong(fields[2]);
        var time = Instant.ofEpochMilli(Long.parseLong(fields[3]));
        boolean flag = Boolean.parseBoolean(fields[4]);
        switch (fields[0]) {
            case "hung" -> hung.add(new Hung(session, job, number, time, flag, fields[5]));
            case "abort" -> aborts.add(new Abort(session, job, number, time, flag, fields[5]));
            case "clock" -> clocks.add(new ClockAhead(session, job, Instant.ofEpochMilli(number), time));
            default -> {} // of a later release
        }
    }

    /** Returns the command that replaces the hung calls of a session. */
    public static Command noteHung(SessionId session, List<Hung> calls) {
        return note(session, prefix(session) + "hung", calls.stream()
                .map(call -> line("hung", call.job(), call.id(), call.since(), call.interrupted(), call.what())));
    }

    /** Returns the command that replaces the aborts of a job in a session. */
    public static Command noteAborts(SessionId session, JobName job, List<Abort> aborts) {
        return note(session, job.behind(prefix(session) + "abort:"), aborts.stream()
                .map(abort -> line("abort", job, abort.call(), abort.at(), abort.force(), abort.by())));
    }

    public static Command noteClock(ClockAhead clock) {
        var line = line("clock", clock.job(), clock.firing(), clock.at(), false, "");
        return note(clock.session(), prefix(clock.session()) + "clock", Stream.of(line));
    }

    /** A line has its kind, a job, a number, a time, a flag and a text. */
    private static String line(Object... fields) {
        return Stream.of(fields)
                .map(field -> field instanceof Instant time ? time.toEpochMilli() : field)
                .map(field -> field.toString().replaceAll("\\p{Cntrl}", " "))
                .collect(Collectors.joining("\t"));
    }

    private static Command note(SessionId session, String name, Stream<String> lines) {
        var note = new NameUse(NameUse.Kind.LOCK, name, lines.collect(Collectors.joining("\n")));
        return new Command.UseNames(session, List.of(note));
    }

    public List<Hung> hung(JobName job) {
        return hung.stream().filter(call -> call.job().equals(job)).toList();
    }
}
