package dev.synod.node.request;

import dev.synod.coordination.Command.Waiting;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.request.CommandEnvelope.EncodedCommand;
import dev.synod.node.request.CommandQueue.Admitted;
import dev.synod.paxos.Ballot;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which commands a president proposes together, in one ballot: its own, and those that peers have forwarded.
 *
 * <p>A command that would only join a lock's queue is postponed until the next other command or heartbeat. It cannot
 * get the lock before a release, and that takes it along. So a lock that is passed on needs one round of syncs for each
 * holder instead of two, and a release does not wait for the other one. The order of the commands stays the same.
 */
public final class CommandBatches {

    private static final int MOST_POSTPONED = 64;

    /** A client that waits for so many heartbeat intervals does not notice one more. */
    private static final int HEARTBEATS_OF_A_LONG_WAIT = 10;

    /** With rarer heartbeats, nothing is postponed. An embedded cluster has them, and a test may stop its clock. */
    private static final Duration LONGEST_DELAY = Duration.ofMillis(500);

    private final ForwardedCommands forwarded;
    private final PendingCommands own;
    private final AppliedState state;
    private final Duration longWait;
    private final boolean postpones;

    /** If the ballot ends, they count as proposed and not chosen. So their nodes send them again. */
    private final ArrayDeque<EncodedCommand> postponed = new ArrayDeque<>();

    private boolean isOverdue;
    private boolean isOwnTurn;

    public CommandBatches(Ballot ballot, NodeSettings settings, PendingCommands own, AppliedState state) {
        forwarded = new ForwardedCommands(ballot, settings.limits());
        this.own = own;
        this.state = state;
        longWait = settings.heartbeat().multipliedBy(HEARTBEATS_OF_A_LONG_WAIT);
        postpones = settings.heartbeat().compareTo(LONGEST_DELAY) <= 0;
    }

    public ForwardedCommands forwarded() {
        return forwarded;
    }

    public void heartbeatDue() {
        isOverdue = !postponed.isEmpty();
    }

    /** Whether {@link #next} has something to do. */
    public boolean has(Admitted admitted) {
        return own.hasUnsent(admitted)
                || forwarded.has(admitted)
                || (admitted != Admitted.NONE && !postponed.isEmpty() && !mayPostpone(postponed));
    }

    /** Removes and returns at most so many commands; none if they are postponed. */
    public List<EncodedCommand> next(int most, Admitted admitted, long now) {
        var batch = new ArrayList<EncodedCommand>();
        while (!postponed.isEmpty() && batch.size() < most) {
            batch.add(postponed.remove());
        }
        isOwnTurn = !isOwnTurn; // however many commands wait here or come from peers, the others have their turn
        // Expiries wait for no client, at whichever node it is.
        takeOwn(isOwnTurn ? most : Math.min(most, batch.size() + own.unsentOfPresident()), admitted, now, batch);
        batch.addAll(forwarded.next(most - batch.size(), admitted));
        takeOwn(most, admitted, now, batch);
        if (batch.size() < Math.min(most, MOST_POSTPONED) && mayPostpone(batch)) {
            postponed.addAll(batch);
            return List.of();
        }
        isOverdue = !postponed.isEmpty();
        return batch;
    }

    private void takeOwn(int most, Admitted admitted, long now, List<EncodedCommand> batch) {
        own.takeUnsent(most - batch.size(), admitted, now).forEach(one -> batch.add(one.command()));
    }

    private boolean mayPostpone(Iterable<EncodedCommand> commands) {
        for (var command : commands) {
            if (!onlyQueues(command)) {
                return false;
            }
        }
        return postpones && !isOverdue;
    }

    private boolean onlyQueues(EncodedCommand command) {
        return command.acquire()
                .filter(asked -> asked.waiting() instanceof Waiting.AtMost(var wait) && wait.compareTo(longWait) >= 0)
                .filter(asked -> state.whole().isAwaited(asked.lock(), asked.hold()))
                .isPresent();
    }
}
