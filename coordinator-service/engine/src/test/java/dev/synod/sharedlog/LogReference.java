package dev.synod.sharedlog;

import dev.synod.coordination.Command;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.coordination.state.CoordinationState.DueWork;
import dev.synod.node.port.PeerMessage.RequestId;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import dev.synod.simulation.verdict.LogVerdict.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives the commands of a log their positions by rules 3 and 4 of {@code SharedLog.tla}, without {@link LogState}. */
final class LogReference {

    private final List<Step> steps = new ArrayList<>();
    private final Map<SessionId, Long> renewedIn = new HashMap<>();
    private final CoordinationState state = new CoordinationState();
    private long position;
    private long begunAt;

    List<Step> steps() {
        return steps;
    }

    Position position() {
        return new Position(position);
    }

    void add(SimulatedLog.Committed committed) {
        var row = committed.row();
        for (var entry : RowEntry.decode(row.entries())) {
            if (entry instanceof RowEntry.Begin(var lost) && begunAt <= lost.number()) {
                begin(lost, DueWork.DROPPED, committed);
            } else if (entry instanceof RowEntry.Resume(var lost) && begunAt <= lost.number()) {
                begin(lost, DueWork.KEPT, committed);
            } else if (entry instanceof RowEntry.Renewal(var session) && session.opened().number() >= begunAt) {
                renewedIn.computeIfPresent(session, (same, before) -> row.id().number());
            } else if (entry instanceof RowEntry.OfCommand(var payload)) {
                apply(CommandEnvelope.decode(payload).command(), committed);
            } else if (entry instanceof RowEntry.Expiry(var session)
                    && renewedIn.getOrDefault(session, Long.MAX_VALUE) <= row.seen()) {
                apply(new Command.ExpireSession(session), committed);
            }
        }
    }

    private void begin(Position lost, DueWork work, SimulatedLog.Committed committed) {
        long first = Math.max(committed.row().at(), Math.max(position, lost.number()) + 2);
        begunAt = first;
        position = first - 1;
        state.beginCluster(new Position(first), work);
        renewedIn.replaceAll((session, before) -> committed.row().id().number());
        steps.add(new Step(position(), Optional.empty(), committed.instant(), committed.moment()));
        if (steps.size() == 1) {
            apply(new Command.SetMemoryLimit(16L << 20), committed);
        }
    }

    private void apply(Command command, SimulatedLog.Committed committed) {
        position = Math.max(position + 1, committed.row().at());
        var at = Instant.ofEpochMilli(committed.row().at() / 1_000);
        var envelope = new CommandEnvelope(FeatureLevel.NEWEST, new RequestId(new NodeId(1), 0, position), at, command)
                .knowingAtMost(state.highestLamport());
        steps.add(new Step(position(), Optional.of(envelope.encode()), committed.instant(), committed.moment()));
        for (var change : state.apply(position(), at, envelope.command()).changes()) {
            if (change instanceof StateChange.SessionBegan began) {
                renewedIn.put(began.session(), committed.row().id().number());
            } else if (change instanceof StateChange.SessionOver over) {
                renewedIn.remove(over.session());
            }
        }
    }
}
