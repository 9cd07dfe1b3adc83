package dev.synod.node.request;

import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.AskPosition;
import dev.synod.node.port.PeerMessage.ReadFrom;
import dev.synod.node.port.PeerMessage.Relayed;
import dev.synod.node.port.Transport;
import dev.synod.paxos.NodeId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/**
 * Finds a route for the requests of a voter that hears the president, but gets no answers. That happens if the network
 * drops large packets in one direction.
 *
 * <p>The president may only be busy, and another voter may be down. So requests take another route only after a probe
 * on it was answered. The first probe takes the present route, and later ones all routes. A probe is a question for a
 * read position, which presidents of all releases answer. Its number is the id of the first node on its route.
 */
final class RouteSearch {

    /** No run of a node has this number, so the answer to a probe completes no read. */
    private static final long LIFE_OF_PROBES = Long.MAX_VALUE;

    private final Transport direct;
    private final NodeId self;
    private final NodeId president;
    private final long patience;

    /** One is probed at each heartbeat: the president sends all its answers on the route of the last request. */
    private final Queue<NodeId> hopsToProbe = new ArrayDeque<>();

    private NodeId firstHop;
    private long nextDirectProbe;
    private long lastRequest;
    private boolean isWaiting;
    private boolean hasProbed;
    private long nextProbe;

    /** @param patience nanoseconds without an answer before each probe */
    RouteSearch(Transport direct, NodeId self, NodeId president, long patience) {
        this.direct = direct;
        this.self = self;
        this.president = president;
        this.patience = patience;
        firstHop = president;
    }

    NodeId president() {
        return president;
    }

    /** The voter that passes requests on; empty if they go to the president directly. */
    Optional<NodeId> relay() {
        return firstHop.equals(president) ? Optional.empty() : Optional.of(firstHop);
    }

    /** Sends a request on the present route, and begins to wait for any answer. */
    void send(PeerMessage request, long now) {
        if (!isWaiting) {
            isWaiting = true;
            nextProbe = now + patience;
        }
        lastRequest = now;
        sendThrough(firstHop, request);
    }

    private void sendThrough(NodeId hop, PeerMessage request) {
        direct.send(hop, hop.equals(president) ? request : new Relayed(self, president, request));
    }

    /** Probes all routes if this peer is the relay. Otherwise only the next request would notice that it is gone. */
    void onConnectionLost(NodeId peer, long now) {
        if (relay().filter(peer::equals).isPresent()) {
            isWaiting = true;
            hasProbed = true;
            lastRequest = now;
            nextProbe = now;
        }
    }

    /** Ends the wait for an answer, and with it the probes. */
    void stopWaiting() {
        hopsToProbe.clear();
        isWaiting = false;
        hasProbed = false;
    }

    /**
     * The first route that answers a probe is taken. The direct one is taken also if it answers later. A late answer
     * may come back through another voter than its probe: then only that voter's route is known to work both ways.
     */
    void onAnswer(PeerMessage answer, NodeId lastHop, Set<NodeId> peers, long now) {
        if (answer instanceof ReadFrom probe && probe.life() == LIFE_OF_PROBES) {
            boolean isDirect = lastHop.equals(president) || probe.number() == president.number();
            long working = isDirect ? probe.number() : lastHop.number();
            for (var hop : peers) {
                if (hop.number() == working && !hop.equals(firstHop) && (hasProbed || hop.equals(president))) {
                    firstHop = hop;
                    nextDirectProbe = now + Detours.PATIENCES * patience;
                }
            }
        }
        stopWaiting();
    }

    /** @param peers the nodes that this one connects to, including the president */
    void heartbeatDue(Set<NodeId> peers, long now) {
        if (!peers.contains(firstHop)) {
            firstHop = president;
        }
        if (now - lastRequest > Detours.PATIENCES * patience) {
            stopWaiting();
        }
        if (isWaiting && nextProbe - now <= 0 && hopsToProbe.isEmpty()) {
            hopsToProbe.addAll(hasProbed ? peers : Set.of(firstHop));
            hasProbed = true;
            nextProbe = now + patience;
        }
        if (!hopsToProbe.isEmpty()) {
            probe(hopsToProbe.remove());
        } else if (!firstHop.equals(president) && nextDirectProbe - now <= 0) {
            nextDirectProbe = now + Detours.PATIENCES * patience;
            probe(president);
        }
    }

    private void probe(NodeId hop) {
        sendThrough(hop, new AskPosition(LIFE_OF_PROBES, hop.number(), List.of(), Optional.empty()));
    }
}
