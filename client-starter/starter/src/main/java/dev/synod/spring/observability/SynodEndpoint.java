package dev.synod.spring.observability;

import dev.synod.api.operator.OperatorRoute;
import dev.synod.client.HeldLock;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import dev.synod.client.SynodSession.Tenure;
import dev.synod.client.internal.json.ApiRecords;
import dev.synod.spring.internal.operator.Operators;
import dev.synod.spring.internal.operator.ProblemMonitor;
import dev.synod.spring.listener.Listeners;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/**
 * The endpoint {@code /actuator/synod}: this process's session, locks, elections, runs and listeners; and the problems,
 * jobs, cursors and partitions of the whole application.
 */
@Endpoint(id = "synod", defaultAccess = Access.READ_ONLY)
final class SynodEndpoint {

    private final SynodSession session;
    private final ElectionReport elections;
    private final ObjectProvider<Listeners> listeners;
    private final Operators operators;
    private final ProblemMonitor monitor;

    SynodEndpoint(
            SynodSession session,
            ElectionReport elections,
            ObjectProvider<Listeners> listeners,
            Operators operators,
            ProblemMonitor monitor) {
        this.operators = operators;
        this.monitor = monitor;
        this.session = session;
        this.elections = elections;
        this.listeners = listeners;
    }

    @ReadOperation
    Shown synod() {
        var problems = monitor.check().problems();
        boolean isRead = problems.stream().noneMatch(problem -> problem.code().equals(ProblemMonitor.NOT_CHECKED));
        Map<?, ?> work = isRead ? work() : Map.of();
        var tenures = session.tenures();
        return new Shown(
                Session.of(session),
                tenures.stream()
                        .filter(expiring -> expiring.lease() instanceof HeldLock)
                        .map(Held::of)
                        .toList(),
                elections.all(),
                tenures.stream().flatMap(expiring -> Ran.of(expiring).stream()).toList(),
                listeners.stream().flatMap(all -> all.progress().stream()).toList(),
                ApiRecords.answer(problems),
                work.get("jobs"),
                work.get("listeners"),
                work.get("partitions"));
    }

    /** Empty if the state cannot be read. */
    private Map<?, ?> work() {
        try {
            return (Map<?, ?>) operators.send(monitor.request(OperatorRoute.WORK)).json().orElseThrow();
        } catch (SynodException unread) {
            return Map.of();
        }
    }

    /** The content of the endpoint. The last four are the API's JSON, whatever mapper the application has. */
    record Shown(
            Session session,
            List<Held> locks,
            List<ElectionReport.Entry> elections,
            List<Ran> runs,
            List<Listeners.Progress> listeners,
            @Nullable Object problems,
            @Nullable Object jobs,
            @Nullable Object cursors,
            @Nullable Object partitions) {}

    /**
     * This process's session.
     *
     * @param remaining how long it lives at least if no more answers come from Synod
     * @param lastFailure why there is no session, if there is none
     */
    record Session(Optional<String> id, SynodSession.State state, Duration remaining, Optional<String> lastFailure) {

        static Session of(SynodSession session) {
            var id = session.session();
            var failure = id.isPresent() ? Optional.<String>empty() : Optional.of(session.lastFailure());
            return new Session(id, session.state(), session.remaining(), failure);
        }
    }

    /**
     * A lock, or several acquired together, that this process holds.
     *
     * @param age how long it has held them
     */
    record Held(String lock, long fencingToken, Duration age) {

        static Held of(Tenure expiring) {
            return new Held(expiring.lease().name(), expiring.lease().fencingToken(), expiring.age());
        }
    }

    /**
     * A run that this process has claimed and not yet finished.
     *
     * @param age how long ago it was claimed
     */
    record Ran(String job, Instant firing, int attempt, long fencingToken, Duration age) {

        static Optional<Ran> of(Tenure expiring) {
            return expiring.lease() instanceof ClaimedRun run
                    ? Optional.of(
                            new Ran(run.name(), run.firing(), run.attempt(), run.fencingToken(), expiring.age()))
                    : Optional.empty();
        }
    }
}
