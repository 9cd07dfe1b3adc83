package dev.synod.node;

import dev.synod.node.port.NodeSettings;
import dev.synod.paxos.Founders;
import dev.synod.paxos.NodeId;
import java.time.Duration;

/** Node 1 as the only member of its cluster. */
public final class SingleNode {

    private SingleNode() {}

    /** With the standard limits. */
    public static NodeSettings settings(Duration heartbeat, Duration patience) {
        return NodeSettings.founding(
                new NodeId(1),
                Founders.addresses(1),
                new NodeSettings.Pace(heartbeat, patience),
                NodeSettings.Limits.STANDARD);
    }
}
