package dev.synod.node;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings.Ledger;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.paxos.MessageLimits;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Events of 100 KB, with which a test soon has large decrees and a snapshot of many parts. */
final class LargeEvents {

    private LargeEvents() {}

    /** Limits with which so many bytes of decrees cause a snapshot. */
    static Limits snapshotAfter(long bytes) {
        var messages = new MessageLimits(1 << 20, 1 << 20);
        return new Limits(20_000, 512, 2_048, 20_000, new Ledger(50_000, bytes, 10_000), 8, messages);
    }

    /** Publishes so many events in one command, which has 5 s. */
    static CompletableFuture<Answer<Outcome>> publish(Node node, SessionId session, String topic, int events) {
        var draft = new EventDraft("bulk", Optional.empty(), new EventContent.Json(new byte[100_000]), List.of());
        var drafts = Collections.nCopies(events, draft);
        var publishing = new Command.Publish(session, new TopicName(topic), drafts, Optional.empty());
        return node.submit(publishing, Duration.ofSeconds(5));
    }
}
