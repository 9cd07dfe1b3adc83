package dev.synod.spring.internal.job;

import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.internal.call.LeaseSource;
import dev.synod.spring.internal.call.WorkResult;
import dev.synod.spring.internal.leader.ElectionParticipation;
import dev.synod.spring.internal.schedule.CallOrder;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives one call of a leader's cron method the lead, and records its firing as a run. So the next leader knows whether
 * that firing was missed.
 */
final class RecordedLead implements LeaseSource, CallOrder.OfRun {

    private static final Logger LOG = LoggerFactory.getLogger(RecordedLead.class);

    private final ElectionParticipation election;
    private final RunSource record;
    private final BooleanSupplier runsUnrecorded;
    private volatile Optional<ClaimedRun> run = Optional.empty();

    /** @param runsUnrecorded whether the call runs although it has got no run */
    RecordedLead(ElectionParticipation election, RunSource record, BooleanSupplier runsUnrecorded) {
        this.election = election;
        this.record = record;
        this.runsUnrecorded = runsUnrecorded;
    }

    @Override
    public Optional<? extends Lease> enter(@Nullable Object[] arguments) {
        var lead = election.enter(arguments);
        if (lead.isEmpty()) {
            return lead;
        }
        boolean runs = false;
        try {
            run = record.enter(arguments);
            runs = run.isPresent() || runsUnrecorded.getAsBoolean();
            return runs ? lead : Optional.empty();
        } finally {
            if (!runs) {
                election.leave(lead.get(), WorkResult.skipped("its firing has no run here"));
            }
        }
    }

    @Override
    public void leave(Lease lease, WorkResult result) {
        try {
            run.ifPresent(claimed -> record.leave(claimed, result));
        } catch (LeaseLostException lost) { // whenLost says what a loss does to the call
            LOG.debug("the outcome of a run is not recorded: {}", lost.getMessage());
        } finally {
            election.leave(lease, result);
        }
    }

    @Override
    public OptionalLong runToken(Lease lease) {
        return run.map(record::runToken).orElseGet(OptionalLong::empty);
    }

    @Override
    public RuntimeException refusal(@Nullable Object[] arguments) {
        return election.refusal(arguments);
    }

    @Override
    public Runnable onLost(Lease lease, Runnable action) {
        return election.onLost(lease, action);
    }

    @Override
    public boolean waits() {
        return true;
    }

    @Override
    public boolean recordsSkipped() {
        return true;
    }

    @Override
    public Executor threads() {
        return record.threads();
    }
}
