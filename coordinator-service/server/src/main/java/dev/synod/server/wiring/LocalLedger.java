package dev.synod.server.wiring;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.ClusterNode;
import dev.synod.node.port.NodeStatus;
import dev.synod.server.archive.ArchiveFence;
import dev.synod.server.archive.ArchiveSource;
import dev.synod.server.archive.VoterDisks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Reads events for the archive from this node's own replicated state. It sends no requests to other nodes. */
public final class LocalLedger implements ArchiveSource {

    private static final Duration WITHIN = Duration.ofSeconds(5);

    /** Approximate size of one page's data. A page is in memory several times until the database has stored it. */
    private static final long LARGEST = 8L << 20;

    private final ClusterNode node;

    public LocalLedger(ClusterNode node) {
        this.node = node;
    }

    @Override
    public Position applied() {
        return new Position(node.status().appliedThrough().number());
    }

    @Override
    public Page after(Position position, int limit) {
        var through = applied(); // read before the events, so none of them is missing
        return ask(state -> state.topics().eventsAfter("", position, limit))
                .map(events -> new Page(wholeDecrees(events), through.isAfter(position) ? through : position))
                .orElseGet(() -> Page.nothingAfter(position));
    }

    /** The first events up to the size limit, cut between decrees. At least the first decree's events. */
    private static List<StampedEvent> wholeDecrees(List<StampedEvent> events) {
        long bytes = 0;
        for (int i = 0; i < events.size(); i++) {
            boolean isNext = i > 0 && events.get(i).position().isAfter(events.get(i - 1).position());
            if (isNext && bytes > LARGEST) {
                return events.subList(0, i);
            }
            bytes += events.get(i).content() instanceof EventContent.Json(byte[] data) ? data.length : 0;
        }
        return events;
    }

    @Override
    public Optional<Long> readByAll(TopicName topic) {
        if (!node.status().ready()) { // a node that catches up may not have the cursors yet
            return Optional.empty();
        }
        return ask(state -> state.cursors().consumers(topic).values().stream().reduce(Long.MAX_VALUE, Math::min));
    }

    @Override
    public Optional<VoterDisks> disks() {
        var disks = new TreeMap<Integer, String>();
        var voters = node.status().membership().configuration().voters();
        voters.disks().forEach((voter, disk) -> disks.put(voter.number(), disk.toString()));
        return ask(state -> state.topics().archived()
                        .filter(through -> through.number() >= state.firstPositions().first())
                        .isPresent())
                .filter(_ -> !disks.isEmpty())
                .map(hasArchived -> new VoterDisks(disks, hasArchived));
    }

    @Override
    public Optional<ArchiveFence> presiding() {
        var status = node.status();
        return status.role() == NodeStatus.Role.PRESIDING
                ? Optional.of(new ArchiveFence(
                        status.ballot().round(), status.ballot().node().number()))
                : Optional.empty();
    }

    @Override
    public Optional<Position> told() {
        return ask(state -> state.topics().archived()).flatMap(told -> told);
    }

    @Override
    public void tell(Optional<Position> through) {
        var _ = node.submit(new Command.ArchiveReached(through), WITHIN);
    }

    /** Empty if the node cannot answer now. */
    private <T> Optional<T> ask(Function<CoordinationState, T> question) {
        try {
            var answer = node.readLocally(question).get(WITHIN.toMillis(), TimeUnit.MILLISECONDS);
            return answer instanceof Answer.Done<T> done ? Optional.of(done.value()) : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException | TimeoutException busy) {
            return Optional.empty();
        }
    }
}
