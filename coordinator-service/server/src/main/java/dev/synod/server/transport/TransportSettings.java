package dev.synod.server.transport;

import dev.synod.node.port.NodeRelease;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.tls.Certificates;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLEngine;

/**
 * Who this node is, and where its peers are.
 *
 * @param cluster nodes of another cluster are refused
 * @param role the role that this node sends in its greeting
 * @param founding fingerprint of the configuration that this node's ledger starts with; 0 if it is unknown, as for
 *     observers and nodes that join. Nodes with different fingerprints refuse each other
 * @param listen where peers reach this node, {@code synod.peer.address} and {@code synod.peer.port}; empty if it only
 *     connects to others
 * @param peers the nodes that this one connects to at first; not itself
 * @param release the release of this node
 */
public record TransportSettings(
        String cluster,
        NodeId self,
        Role role,
        long founding,
        Optional<PeerAddress> listen,
        Map<NodeId, PeerAddress> peers,
        Security security,
        NodeRelease release) {

    /** The role of a node in its cluster. */
    public enum Role {
        /** It votes, or is about to join as a voter. */
        MEMBER,
        /** It only learns. */
        OBSERVER
    }

    public TransportSettings {
        peers = Map.copyOf(peers);
        if (peers.containsKey(self)) {
            throw new IllegalArgumentException("node " + self + " is not a peer of its own");
        }
    }

    /** Settings of a node that runs this release. */
    public TransportSettings(
            String cluster,
            NodeId self,
            Role role,
            long founding,
            Optional<PeerAddress> listen,
            Map<NodeId, PeerAddress> peers,
            Security security) {
        this(cluster, self, role, founding, listen, peers, security, NodeRelease.THIS);
    }

    /** Settings of a node that listens. */
    public TransportSettings(
            String cluster,
            NodeId self,
            Role role,
            long founding,
            PeerAddress listen,
            Map<NodeId, PeerAddress> peers,
            Security security) {
        this(cluster, self, role, founding, Optional.of(listen), peers, security);
    }

    /** Settings of a member that does not know the first configuration of its ledger. */
    public TransportSettings(
            String cluster, NodeId self, PeerAddress listen, Map<NodeId, PeerAddress> peers, Security security) {
        this(cluster, self, Role.MEMBER, 0, Optional.of(listen), peers, security);
    }

    /** How connections between nodes are protected. */
    public sealed interface Security {

        /** Without protection: for loopback or a private network. */
        Security PLAINTEXT = new Plaintext();

        /** The TLS of a new connection from a caller; empty if there is none. */
        Optional<SSLEngine> incoming();

        /** The same for a connection to a peer. */
        Optional<SSLEngine> outgoing(PeerAddress to);
    }

    /** See {@link Security#PLAINTEXT}. */
    record Plaintext() implements Security {

        @Override
        public Optional<SSLEngine> incoming() {
            return Optional.empty();
        }

        @Override
        public Optional<SSLEngine> outgoing(PeerAddress to) {
            return Optional.empty();
        }
    }

    /**
     * With TLS and certificates at both ends.
     *
     * @param observer the DNS name in the certificates of observers
     */
    public record Certified(Certificates certificates, String observer) implements Security {

        @Override
        public Optional<SSLEngine> incoming() {
            return Optional.of(certificates.incoming());
        }

        @Override
        public Optional<SSLEngine> outgoing(PeerAddress to) {
            return Optional.of(certificates.outgoing(to.host(), to.port()));
        }
    }
}
