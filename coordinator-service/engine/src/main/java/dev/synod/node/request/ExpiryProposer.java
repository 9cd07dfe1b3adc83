package dev.synod.node.request;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeClock;
import java.util.concurrent.CompletableFuture;

/**
 * Proposes the ends of what has expired on the president's clock, oldest first and a few at a time.
 *
 * <p>A keep-alive is answered only when all decrees before it are applied. If many large sessions ended at once, living
 * clients would get no answer for seconds, and give up their sessions too.
 */
public final class ExpiryProposer {

    /** No more ends are proposed while so many sessions and things in them wait for theirs to be applied. */
    private static final int MOST_ENDING = 1_000;

    private final Expirations expirations;
    private final PendingCommands commands;
    private final AppliedState state;
    private final NodeClock clock;
    private final long heartbeat;
    private int ending;
    private boolean isExpiringHolds;
    /** From each heartbeat until all that has expired is proposed. */
    private boolean mayHaveExpired;

    public ExpiryProposer(
            Expirations expirations, PendingCommands commands, AppliedState state, NodeClock clock, long heartbeat) {
        this.expirations = expirations;
        this.commands = commands;
        this.state = state;
        this.clock = clock;
        this.heartbeat = heartbeat;
    }

    public void heartbeatDue() {
        mayHaveExpired = true;
    }

    /** Frees the locks of holds whose end time is over: others may wait for them, or nobody may ever ask again. */
    private void proposeEndOfHolds(long now) {
        if (expirations.isCounting() && !isExpiringHolds && state.whole().hasHoldsToExpire(clock.wall())) {
            isExpiringHolds = true;
            var outcome = new CompletableFuture<Answer<Outcome>>();
            commands.submitOwn(new Command.ExpireHolds(), clock.wall(), now, outcome);
            var unused = outcome.thenAccept(answer -> isExpiringHolds = false);
        }
    }

    public boolean isDue() {
        return mayHaveExpired && ending < MOST_ENDING;
    }

    public void proposeDue(long now) {
        if (isDue()) {
            proposeEndOfHolds(now);
        }
        while (isDue()) {
            var next = expirations.takeExpired(now);
            mayHaveExpired = next.isPresent();
            next.ifPresent(end -> propose(end.getKey(), end.getValue(), now));
        }
    }

    private void propose(Expirations.Expiring expiring, Command end, long now) {
        int size = 1 + (end instanceof Command.ExpireSession(var session) ? state.whole().ownedBy(session) : 0);
        ending += size;
        var outcome = new CompletableFuture<Answer<Outcome>>();
        commands.submitOwn(end, clock.wall(), now, outcome);
        var unused = outcome.thenAccept(answer -> {
            ending -= size;
            // If the outcome is unknown, the end may still be chosen in this presidency. Until it is known, no renewal
            // is answered.
            if (answer instanceof Answer.NoQuorum || answer instanceof Answer.Overloaded) {
                expirations.retryAfter(expiring, clock.nanos(), heartbeat);
            }
        });
    }
}
