package dev.synod.server.wiring;

import dev.synod.coordination.Command;
import dev.synod.coordination.event.TopicTable;
import dev.synod.node.port.Answer;
import dev.synod.node.port.ClusterNode;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.Ballot;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Proposes how many events a topic keeps, if this instance's settings say so. The replicated state holds the valid
 * limits. A president whose settings differ proposes its own, so the setting should be the same at all nodes.
 */
final class EventRetention {

    private static final Duration WITHIN = Duration.ofSeconds(5);

    private final ClusterNode node;
    private final Optional<TopicTable.Window> wanted;
    private CompletableFuture<Boolean> look = CompletableFuture.completedFuture(false);
    /** The presidency in which the newest look was taken. */
    private Optional<Ballot> lookedIn = Optional.empty();
    /** The presidency in which the state was seen to have the wanted limits. */
    private Optional<Ballot> seenIn = Optional.empty();

    /** @param wanted empty if the settings do not say */
    EventRetention(ClusterNode node, Optional<TopicTable.Window> wanted) {
        this.node = node;
        this.wanted = wanted;
    }

    /** The limits in the settings, with defaults for those that are missing; empty if both are missing. */
    static Optional<TopicTable.Window> of(SynodServerProperties.Events events) {
        var standard = TopicTable.Window.STANDARD;
        if (events.perTopic() == null && events.bytesPerTopic() == null) {
            return Optional.empty();
        }
        int most = events.perTopic() == null ? standard.events() : events.perTopic();
        long bytes = events.bytesPerTopic() == null ? standard.bytes() : events.bytesPerTopic().toBytes();
        if (most < 1 || bytes < 1) {
            throw new InvalidServerSettingException(
                    "synod.events.per-topic is " + most + " and synod.events.bytes-per-topic " + bytes
                    + ". A topic keeps at least one event: set both to 1 or more, or leave them out");
        }
        return Optional.of(new TopicTable.Window(most, bytes));
    }

    /**
     * Proposes the wanted limits if this node presides and the state has others. Does not wait; the next call sees the
     * result.
     */
    void look() {
        if (wanted.isEmpty() || !look.isDone()) {
            return;
        }
        var status = node.status();
        var presidency = Optional.of(status.ballot())
                .filter(ballot -> status.role() == NodeStatus.Role.PRESIDING && ballot.node().equals(status.self()));
        seenIn = look.getNow(false) ? lookedIn : seenIn;
        if (presidency.isEmpty() || presidency.equals(seenIn)) {
            return;
        }
        lookedIn = presidency;
        look = node.readLocally(state -> state.topics().window())
                .thenCompose(now -> has(now, wanted.get()))
                .exceptionally(nodeEnded -> false);
    }

    /** Whether the state has the wanted limits. If not, it proposes them. */
    private CompletableFuture<Boolean> has(Answer<TopicTable.Window> now, TopicTable.Window window) {
        if (now instanceof Answer.Done<TopicTable.Window> done && done.value().equals(window)) {
            return CompletableFuture.completedFuture(true);
        }
        var keep = new Command.KeepEvents(window.events(), window.bytes());
        return node.submit(keep, WITHIN).thenApply(answer -> false); // the next look sees the result
    }
}
