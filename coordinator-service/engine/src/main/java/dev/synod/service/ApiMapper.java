package dev.synod.service;

import dev.synod.api.Candidate;
import dev.synod.api.DurationText;
import dev.synod.api.Election;
import dev.synod.api.Hold;
import dev.synod.api.JobPause;
import dev.synod.api.Lock;
import dev.synod.api.MultiHold;
import dev.synod.api.Run;
import dev.synod.api.RunRequest;
import dev.synod.api.Session;
import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.CandidateView;
import dev.synod.coordination.ElectionView;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.LockView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.SessionView;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.Position;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Converts values of the replicated state to API records. */
public final class ApiMapper {

    private ApiMapper() {}

    public static Session session(SessionView session) {
        return new Session(
                session.id().toString(),
                session.id().process().text(),
                DurationText.format(session.ttl()),
                session.metadata(),
                session.id().opened().number(),
                session.openedAt(),
                session.holds().stream()
                        .map(held -> new Session.HeldLock(held.lock().text(), held.hold().text()))
                        .toList(),
                session.candidacies().stream()
                        .map(it -> new Session.Candidacy(it.election().text(), it.candidate().text()))
                        .toList());
    }

    public static Hold hold(HoldView hold) {
        var held = held(hold.state());
        return new Hold(
                hold.lock().text(),
                hold.hold().text(),
                hold.session().toString(),
                mode(hold.mode()),
                held.isPresent() ? Hold.State.held : Hold.State.waiting,
                held.map(grant -> grant.token().number()),
                held.map(grant -> grant.position().number()),
                held.map(HoldView.State.Held::at),
                queuePosition(hold.state()),
                unlessEmpty(hold.context()),
                hold.end().map(HoldView.End::at),
                hold.end().map(HoldView.End::isReleased));
    }

    public static MultiHold multiHold(MultiHoldView hold) {
        var held = held(hold.state());
        return new MultiHold(
                hold.hold().text(),
                hold.session().toString(),
                hold.locks().stream()
                        .map(share ->
                                new MultiHold.Share(share.lock().text(), mode(share.mode()), permits(share.mode())))
                        .toList(),
                held.isPresent() ? Hold.State.held : Hold.State.waiting,
                held.map(grant -> grant.token().number()),
                held.map(grant -> grant.position().number()),
                held.map(HoldView.State.Held::at),
                queuePosition(hold.state()),
                unlessEmpty(hold.context()));
    }

    private static Optional<HoldView.State.Held> held(HoldView.State state) {
        return state instanceof HoldView.State.Held held ? Optional.of(held) : Optional.empty();
    }

    private static Optional<Integer> queuePosition(HoldView.State state) {
        return state instanceof HoldView.State.Waiting(int queuePosition) ? Optional.of(queuePosition)
                : Optional.empty();
    }

    private static Optional<CausalContext> unlessEmpty(CausalContext context) {
        return Optional.of(context).filter(known -> !known.isEmpty());
    }

    private static Optional<Integer> permits(LockMode mode) {
        return mode instanceof LockMode.Permit(int permits) ? Optional.of(permits) : Optional.empty();
    }

    public static RunRequest request(RequestView request) {
        return new RunRequest(
                request.job().text(),
                request.firing(),
                request.position().number(),
                request.at(),
                request.notBefore(),
                request.retries(),
                request.asked().filter(asked -> asked.force() == RequestView.Force.YES).isPresent(),
                request.asked().map(RequestView.Asked::by),
                request.asked().flatMap(RequestView.Asked::reason));
    }

    public static JobPause pause(PauseView pause) {
        return new JobPause(
                pause.job().text(), pause.reason(), pause.by(), pause.position().number(), pause.at());
    }

    public static Run run(RunView run) {
        return switch (run.state()) {
            case RunView.State.Claimed() ->
                run(run, Run.State.claimed, Optional.empty(), Optional.empty());
            case RunView.State.Finished(var verdict, var detail, var position, var at) ->
                run(run, state(verdict), Optional.of(new Finish(position, at)), detail);
            case RunView.State.Abandoned(var position, var at) ->
                run(run, Run.State.abandoned, Optional.of(new Finish(position, at)), Optional.empty());
        };
    }

    private record Finish(Position position, Instant at) {}

    private static Run run(
            RunView run, Run.State state, Optional<Finish> finish, Optional<String> detail) {
        return new Run(
                run.job().text(),
                run.firing(),
                state,
                run.runner(),
                run.session().toString(),
                run.attempt(),
                run.maxAttempts(),
                run.token().number(),
                run.claimed().number(),
                run.claimedAt(),
                finish.map(Finish::position).map(Position::number),
                finish.map(Finish::at),
                detail,
                Optional.of(run.round()).filter(round -> round > 0));
    }

    private static Run.State state(RunView.Verdict verdict) {
        return switch (verdict) {
            case SUCCEEDED -> Run.State.succeeded;
            case FAILED -> Run.State.failed;
            case SKIPPED -> Run.State.skipped;
        };
    }

    public static List<Hold> holds(List<HoldView> holds) {
        return new MappedList<>(holds, ApiMapper::hold);
    }

    public static Lock lock(LockView lock) {
        return new Lock(
                lock.name().text(),
                lock.holders().stream().findFirst().map(holder -> mode(holder.mode())),
                newestToken(lock).map(FencingToken::number),
                holds(lock.holders()),
                new MappedList<>(lock.waiting(), ApiMapper::waiting));
    }

    /** Returns the largest token among the lock's current holders; empty if nobody holds it. */
    public static Optional<FencingToken> newestToken(LockView lock) {
        return lock.holders().stream().flatMap(hold -> token(hold).stream()).max(FencingToken::compareTo);
    }

    /** Returns the token of a hold; empty while it waits. */
    private static Optional<FencingToken> token(HoldView hold) {
        return held(hold.state()).map(HoldView.State.Held::token);
    }

    public static Candidate candidate(CandidateView candidate) {
        return new Candidate(
                candidate.election().text(),
                candidate.candidate().text(),
                candidate.session().toString(),
                candidate.value(),
                candidate.priority(),
                candidate.term().isPresent() ? Candidate.State.leader : Candidate.State.candidate,
                candidate.term().map(FencingToken::number),
                unlessEmpty(candidate.context()));
    }

    public static Election election(ElectionView election) {
        return new Election(
                election.name().text(),
                election.leader().flatMap(CandidateView::term).map(FencingToken::number),
                election.leader().map(ApiMapper::candidate),
                new MappedList<>(election.candidates(), ApiMapper::candidate),
                election.position().number());
    }

    private static Lock.Waiting waiting(HoldView hold) {
        int place = queuePosition(hold.state()).orElseThrow();
        return new Lock.Waiting(hold.hold().text(), hold.session().toString(), mode(hold.mode()), place);
    }

    private static String mode(LockMode mode) {
        return switch (mode) {
            case LockMode.Exclusive() -> "exclusive";
            case LockMode.Shared() -> "shared";
            case LockMode.Permit permit -> "permit";
        };
    }
}
