package dev.synod.server.cli.lease;

import dev.synod.api.Candidate;
import dev.synod.api.Election;
import dev.synod.client.Elections;
import dev.synod.client.Leadership;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** The lead of {@code synod lead}. Its fencing token is the term. */
final class ProgramLead implements ProgramLease {

    private static final String LED_MEANWHILE = "another candidate has led meanwhile";

    private final ProgramSession session;
    private final LastAnswers answers;
    private final String election;
    private final String value;
    private Optional<Elections.Candidacy> candidacy = Optional.empty();
    private Optional<Leadership> lead = Optional.empty();

    /** While this is true, the client does not free the lead, even if it is lost here. */
    private volatile boolean isAtWork;

    ProgramLead(ProgramSession session, String election, String value) {
        this.session = session;
        answers = session.answers();
        this.election = election;
        this.value = value;
    }

    @Override
    public Duration ttl() {
        return session.ttl();
    }

    @Override
    public Optional<Long> acquire(Optional<Duration> wait) throws IOException, InterruptedException {
        var toWait = session.open(election, wait.orElse(Duration.ZERO));
        long start = System.nanoTime();
        var standing = session.elections(value).stand(election);
        candidacy = Optional.of(standing);
        standing.keepLeadWhile(() -> isAtWork);
        standing.onGranted(granted -> session.wake());
        while (!leads(standing)) {
            session.endIfRefused(LastAnswers.OPEN, LastAnswers.STAND, LastAnswers.ELECTION);
            var left = toWait.minusNanos(System.nanoTime() - start);
            var entry = answers.failure(LastAnswers.STAND).filter(failed -> !answers.hasSucceeded(LastAnswers.STAND));
            if (!left.isPositive() && entry.isPresent()) {
                throw session.unsettled(entry.get());
            }
            if (!left.isPositive() && wait.isPresent() && isInVain()) {
                return Optional.empty();
            }
            session.awaitNews(left);
        }
        return lead.map(session::granted);
    }

    /** A caller that may not read the election would be late to notice a transfer, so it does not begin. */
    private boolean leads(Elections.Candidacy standing) {
        isAtWork = true;
        lead = standing.leadership().filter(granted -> answers.election().isPresent());
        isAtWork = lead.isPresent();
        return isAtWork;
    }

    /** Whether another candidate leads, or the cluster does not say who does. */
    private boolean isInVain() {
        return session.id().isEmpty()
                || answers.election().filter(now -> !leader(now).equals(session.id())).isPresent()
                || Stream.of(LastAnswers.STAND, LastAnswers.ELECTION)
                        .anyMatch(request -> answers.failure(request).isPresent());
    }

    private static Optional<String> leader(Election now) {
        return now.leader().map(Candidate::session);
    }

    @Override
    public String obstacle() {
        return session.silence().orElse(answers.election().flatMap(ProgramLead::leader).orElse("nobody") + " leads");
    }

    @Override
    public String awaitLoss() throws InterruptedException {
        return session.awaitLoss(
                lead.orElseThrow(), () -> answers.election().flatMap(this::lossIn).orElse(LED_MEANWHILE));
    }

    @Override
    public Optional<String> loss() throws InterruptedException {
        return lead.orElseThrow().isValid()
                ? session.confirm(client -> lossIn(client.election(election, 0, Duration.ZERO)))
                : Optional.of(awaitLoss());
    }

    private Optional<String> lossIn(Election now) {
        if (!leader(now).equals(session.granting())) {
            return Optional.of(leader(now).orElse("nobody") + " leads");
        }
        return now.term().equals(lead.map(Leadership::fencingToken)) ? Optional.empty() : Optional.of(LED_MEANWHILE);
    }

    @Override
    public boolean leave() {
        isAtWork = false;
        candidacy.ifPresent(Elections.Candidacy::withdraw);
        return session.close() || answers.hasSucceeded(LastAnswers.WITHDRAW);
    }
}
