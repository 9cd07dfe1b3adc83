package dev.synod.spring.internal.job;

import dev.synod.spring.internal.leader.ElectionParticipation;
import dev.synod.spring.internal.schedule.CallOrder;
import dev.synod.spring.internal.schedule.Limit;
import dev.synod.spring.internal.schedule.Runner;
import dev.synod.spring.internal.schedule.ScheduledWork;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A leader's method without firings, such as a poller. Each instance calls it, and only the leader's calls run. */
final class LeaderCalls extends ScheduledWork {

    private final ElectionParticipation election;
    private final Limit sequence = Limit.oneAtATime();

    LeaderCalls(Declaration declared, ElectionParticipation election, Runner runner) {
        super(declared, runner);
        this.election = election;
        election.serve(this::isScheduled, () -> {});
    }

    @Override
    protected CompletableFuture<Boolean> due(Optional<Instant> firing) {
        var order = new CallOrder(election, "the call");
        sequence.admit(order, () -> submit(order));
        return order.over();
    }

    @Override
    protected void scheduleChanged() {
        election.adjust();
    }
}
