package dev.synod.coordination.codec;

import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import java.time.Instant;

/** Writes and reads runs, in the state and in events. The name of the job is written separately. */
public final class RunCodec {

    private static final int CLAIMED = 1;
    private static final int FINISHED = 2;
    private static final int ABANDONED = 3;

    /** Comes before the state of a run that was repeated by force, which feature level 11 does not know. */
    private static final int ROUND = 12;

    private RunCodec() {}

    public static void write(RunView run, Writer out) {
        Parts.write(run.session(), out.instant(run.firing()).text(run.runner()));
        out.number(run.attempt()).number(run.maxAttempts());
        out.number(run.claimed().number()).instant(run.claimedAt());
        if (run.round() > 0) {
            out.tag(ROUND).number(run.round());
        }
        switch (run.state()) {
            case RunView.State.Claimed() -> out.tag(CLAIMED);
            case RunView.State.Finished(var verdict, var detail, var position, var at) -> {
                Parts.write(verdict, out.tag(FINISHED));
                out.optional(detail, Writer::text).number(position.number()).instant(at);
            }
            case RunView.State.Abandoned(var position, var at) ->
                out.tag(ABANDONED).number(position.number()).instant(at);
        }
    }

    public static RunView read(JobName job, Reader in) {
        Instant firing = in.instant();
        String runner = in.name();
        var session = Parts.session(in);
        int attempt = in.count();
        int maxAttempts = in.count();
        var claimed = Parts.position(in);
        Instant claimedAt = in.instant();
        int kind = in.tag();
        int round = kind == ROUND ? in.count() : 0;
        var state = state(round > 0 ? in.tag() : kind, in);
        return new RunView(job, firing, state, runner, session, attempt, maxAttempts, claimed, claimedAt, round);
    }

    private static RunView.State state(int kind, Reader in) {
        return switch (kind) {
            case CLAIMED -> new RunView.State.Claimed();
            case FINISHED ->
                new RunView.State.Finished(
                        Parts.verdict(in), in.optional(Reader::text), Parts.position(in), in.instant());
            case ABANDONED -> new RunView.State.Abandoned(Parts.position(in), in.instant());
            default -> throw Reader.malformed("no state of a run has the number " + kind);
        };
    }
}
