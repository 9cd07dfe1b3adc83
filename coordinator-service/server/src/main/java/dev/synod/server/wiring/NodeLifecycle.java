package dev.synod.server.wiring;

import dev.synod.node.Node;
import dev.synod.node.NodeLoop;
import dev.synod.node.port.Journal;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the node's loop from before the first request until after the last answer. The node has replayed its journal
 * already when it was created.
 */
final class NodeLifecycle implements SmartLifecycle {

    private final Node node;
    private final NodeLoop loop;
    private final PeerTransport peers;
    private final Journal journal;
    private volatile boolean running;

    NodeLifecycle(Node node, NodeLoop loop, PeerTransport peers, Journal journal) {
        this.node = node;
        this.loop = loop;
        this.peers = peers;
        this.journal = journal;
    }

    /** Below the web server's phase, so the node starts before it and stops after it. */
    @Override
    public int getPhase() {
        return WebServerApplicationContext.START_STOP_LIFECYCLE_PHASE - 1024;
    }

    @Override
    public void start() {
        peers.open(node);
        loop.start();
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        loop.close();
        peers.close();
        journal.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
