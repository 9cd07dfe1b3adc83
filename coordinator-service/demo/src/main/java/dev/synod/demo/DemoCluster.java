package dev.synod.demo;

import dev.synod.api.Cluster;
import dev.synod.server.cli.process.ProcessTermination;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs three nodes as three processes. They end when this is closed, and also when this process ends in any way. */
final class DemoCluster implements AutoCloseable {

    private static final Duration ANSWER = Duration.ofSeconds(7);
    private static final Duration ELECTED = Duration.ofSeconds(20);
    private static final Duration LEAVE = Duration.ofSeconds(8);

    private final List<DemoNode> nodes = new ArrayList<>();

    /** Starts the processes, and returns before they are ready. */
    DemoCluster(List<DemoAddress> addresses, Path home) throws IOException {
        try {
            for (var address : addresses) {
                nodes.add(DemoNode.start(address, addresses, home));
            }
        } catch (IOException cannotStart) {
            close();
            throw cannotStart;
        }
    }

    List<DemoNode> nodes() {
        return List.copyOf(nodes);
    }

    DemoNode node(int id) {
        return nodes.get(id - 1);
    }

    /** The other nodes, which still run. */
    List<DemoNode> survivorsOf(DemoNode dead) {
        return nodes.stream().filter(node -> node != dead).toList();
    }

    /** The president, as soon as all running nodes agree on it. */
    DemoNode president() throws IOException, DemoFailedException {
        var deadline = System.nanoTime() + ELECTED.toNanos();
        while (System.nanoTime() - deadline < 0) {
            var named = new ArrayList<Integer>();
            for (var node : nodes) {
                named.add(presidentAsSeenBy(node));
            }
            if (named.getFirst() > 0 && named.stream().distinct().count() == 1) {
                return node(named.getFirst());
            }
            ShortWait.of(Duration.ofMillis(50));
        }
        throw new DemoFailedException("the nodes do not agree on a president within " + ELECTED.toSeconds() + " s");
    }

    /** The president's id; 0 if the node knows none or does not answer. */
    private static int presidentAsSeenBy(DemoNode node) throws InterruptedIOException {
        try {
            return node.instance().get("/v1/cluster", ANSWER).ifReadable(Cluster.class)
                    .flatMap(Cluster::president)
                    .orElse(0);
        } catch (InterruptedIOException stopped) {
            throw stopped;
        } catch (IOException unanswered) {
            return 0;
        }
    }

    @Override
    public void close() {
        ProcessTermination.ofAll(nodes.stream().map(DemoNode::process).toList(), LEAVE);
    }
}
