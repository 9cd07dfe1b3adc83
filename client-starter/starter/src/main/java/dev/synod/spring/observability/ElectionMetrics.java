package dev.synod.spring.observability;

import dev.synod.client.Elections;
import dev.synod.client.Elections.Candidacy;
import dev.synod.client.HeldLock;
import dev.synod.client.SynodSession;
import dev.synod.spring.internal.leader.ElectionParticipation;
import dev.synod.spring.internal.leader.ElectionRegistry;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Metrics of this process's session, locks and elections, read on demand. An election appears as soon as this process
 * enters it, with 0 if another process leads.
 *
 * <p>Calls of {@code @LeaderOnly} methods reuse the counters that the shutdown needs: an observation for each call
 * would cost several times as much as the call.
 */
record ElectionMetrics(SynodSession session, Elections elections, ElectionRegistry standings) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        for (var state : SynodSession.State.values()) {
            Gauge.builder("synod.session", session, now -> now.state() == state ? 1 : 0)
                    .description("1 for the current state of this process's session, 0 for all others")
                    .tag("state", state.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        Gauge.builder("synod.locks.held", session, ElectionMetrics::held)
                .description("Locks that this process holds")
                .register(registry);
        elections.onCandidacy(candidacy -> bind(candidacy, registry));
    }

    private static long held(SynodSession session) {
        return session.tenures().stream()
                .filter(expiring -> expiring.lease() instanceof HeldLock)
                .count();
    }

    private void bind(Candidacy candidacy, MeterRegistry registry) {
        Gauge.builder("synod.leader", candidacy, now -> now.leadership().isPresent() ? 1 : 0)
                .description("1 if this process leads the election, otherwise 0")
                .tag("election", candidacy.election())
                .register(registry);
        standings.all().stream()
                .filter(status -> status.name().equals(candidacy.election()))
                .forEach(status -> {
                    count(status, "ran", ElectionParticipation::ended, registry);
                    count(status, "refused", ElectionParticipation::refused, registry);
                });
    }

    private static void count(
            ElectionParticipation status, String outcome, ToDoubleFunction<ElectionParticipation> calls,
                    MeterRegistry registry) {
        FunctionCounter.builder("synod.leader.calls", status, calls)
                .description("Calls of @LeaderOnly methods")
                .tag("election", status.name())
                .tag("outcome", outcome)
                .register(registry);
    }
}
