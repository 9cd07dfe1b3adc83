package dev.synod.server.cli.lease;

import dev.synod.api.Hold;
import dev.synod.api.Session;
import dev.synod.client.HeldLock;
import dev.synod.client.SynodException;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.output.Age;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** The lock of {@code synod lock}. */
final class ProgramLock implements ProgramLease {

    private final ProgramSession session;
    private final String lock;
    private Optional<HeldLock> held = Optional.empty();

    /** The fields of the problem {@code lock-unavailable}. */
    record Unavailable(List<Hold> holders, int queueLength) {}

    ProgramLock(ProgramSession session, String lock) {
        this.session = session;
        this.lock = lock;
    }

    @Override
    public Duration ttl() {
        return session.ttl();
    }

    @Override
    public Optional<Long> acquire(Optional<Duration> wait) throws IOException, InterruptedException {
        var left = session.open(lock, wait.orElse(Duration.ZERO));
        try {
            held = session.locks().tryAcquire(lock, wait.isPresent() ? left : ChronoUnit.FOREVER.getDuration());
        } catch (SynodException failure) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (!wasAnsweredTooLate(failure)) {
                throw session.unsettled(failure);
            }
        }
        return held.map(session::granted);
    }

    /** Whether the cluster has answered the last request, but its session had ended by then. */
    private boolean wasAnsweredTooLate(SynodException failure) {
        var last = session.answers().failure(LastAnswers.ACQUIRE);
        return failure instanceof SynodException.Unavailable
                && last.map(SynodException.Refused.class::isInstance)
                        .orElse(session.answers().hasSucceeded(LastAnswers.ACQUIRE));
    }

    @Override
    public String obstacle() {
        return session.answers().failure(LastAnswers.ACQUIRE)
                .flatMap(ProgramSession::problem)
                .map(ProgramLock::holders)
                .or(session::silence)
                .orElse("it is not free");
    }

    /** Who has the lock, for people; the problem's own text if it names nobody. */
    private static String holders(HttpReply reply) {
        var problem = reply.bodyAs(Unavailable.class).filter(named -> !named.holders().isEmpty());
        if (problem.isEmpty()) {
            return reply.summary();
        }
        var first = problem.get().holders().getFirst();
        int others = problem.get().holders().size() - 1;
        int waiting = problem.get().queueLength();
        return first.session() + " has held it for " + first.grantedAt().map(Age::since).orElse("-")
                + (others == 0 ? "" : ", and so have " + others + " others")
                + (waiting == 0 ? "" : "; " + waiting + " wait already")
                + ". To wait longer, use for example --wait 5m";
    }

    @Override
    public String awaitLoss() throws InterruptedException {
        return session.awaitLoss(held.orElseThrow(), this::ended);
    }

    private String ended() {
        return "the hold with fencing token " + held.orElseThrow().fencingToken() + " has ended";
    }

    @Override
    public Optional<String> loss() throws InterruptedException {
        return held.orElseThrow().isValid()
                ? session.confirm(client -> lossIn(client.keepAlive(session.granting().orElseThrow())))
                : Optional.of(awaitLoss());
    }

    private Optional<String> lossIn(Session now) {
        return now.holds().stream().anyMatch(hold -> hold.lock().equals(lock))
                ? Optional.empty()
                : Optional.of(ended());
    }

    @Override
    public boolean leave() {
        held.ifPresent(HeldLock::close);
        return session.close() || session.answers().hasSucceeded(LastAnswers.RELEASE);
    }
}
