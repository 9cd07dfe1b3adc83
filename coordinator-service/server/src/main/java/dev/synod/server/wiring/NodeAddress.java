package dev.synod.server.wiring;

import dev.synod.paxos.NodeId;
import dev.synod.server.transport.PeerAddress;
import java.util.Optional;

/**
 * This node's id, the members, and the addresses for connections between nodes.
 *
 * @param listen empty if this node does not listen to other nodes
 * @param advertised where the others reach this node; empty if they do not connect to it
 */
record NodeAddress(
        NodeId self, MemberAddresses members, Optional<PeerAddress> listen, Optional<PeerAddress> advertised) {

    private static final int STANDARD_PEER_PORT = 7172;
    private static final String ANYWHERE = "0.0.0.0";
    private static final String ADVERTISED = "synod.peer.advertised";
    private static final String FORM = "1=host:7172,2=host:7172,3=host:7172";

    static NodeAddress of(NodeConfiguration.Role role, SynodServerProperties properties, String hostName) {
        var written = Optional.ofNullable(properties.cluster().members())
                .map(members -> MemberAddresses.parse(String.join(",", members)));
        return switch (role) {
            case OBSERVER -> observer(properties, hostName, written);
            case VOTER -> written.map(members -> voter(properties, hostName, members))
                    .orElseGet(() -> alone(properties));
        };
    }

    // ---- a cluster of one

    private static NodeAddress alone(SynodServerProperties properties) {
        var id = properties.node().id();
        if (id != null) {
            throw new InvalidServerSettingException(
                    "synod.node.id is " + id + " but " + MemberAddresses.SETTING + " is not set."
                    + " Name all members there, as in " + FORM + ", or leave out the id for a cluster of one");
        }
        var peer = properties.peer();
        var port = Optional.ofNullable(peer.port()).map(NodeAddress::checked);
        var address = new PeerAddress(Loopback.ADDRESS, port.orElse(STANDARD_PEER_PORT));
        // A cluster of one listens to other nodes only if its peer port is set.
        var listen = port.map(number -> listen(peer, address));
        refuseAnotherAddress(peer, address);
        return new NodeAddress(
                new NodeId(1), MemberAddresses.alone(new NodeId(1), address), listen, Optional.of(address));
    }

    // ---- a voter

    private static NodeAddress voter(SynodServerProperties properties, String hostName, MemberAddresses members) {
        var self = voterId(properties, members, hostName);
        var peer = properties.peer();
        if (!members.addresses().containsKey(self)) {
            var advertised = advertised(peer)
                    .orElseThrow(() -> new InvalidServerSettingException("synod.node.id is " + self + " but "
                    + MemberAddresses.SETTING + " names only " + members.addresses()
                            .keySet() + ". Correct the id; or, if this node is to join their cluster, set "
                    + ADVERTISED + " to this node's host:port"));
            return new NodeAddress(self, members, Optional.of(listen(peer, advertised)), Optional.of(advertised));
        }
        members.refuseEvenNumber();
        var own = members.address(self);
        refuseAnotherAddress(peer, own);
        return new NodeAddress(self, members, Optional.of(listen(peer, own)), Optional.of(own));
    }

    private static NodeId voterId(SynodServerProperties properties, MemberAddresses members, String hostName) {
        var written = properties.node().id();
        return written == null ? byHostName(properties.peer(), members, hostName) : id(written);
    }

    private static NodeId id(int written) {
        if (written < 1) {
            throw new InvalidServerSettingException("synod.node.id is " + written + ". Set it to a number from 1 up");
        }
        return new NodeId(written);
    }

    /**
     * Derives the id from the host name. A StatefulSet's pod that joins later is not a member yet; it has an advertised
     * address.
     */
    private static NodeId byHostName(SynodServerProperties.Peer peer, MemberAddresses members, String hostName) {
        var self = HostName.ordinal(hostName).map(ordinal -> new NodeId(ordinal + 1));
        if (self.isEmpty()) {
            throw new InvalidServerSettingException("synod.node.id is not set, and the host name '" + hostName
                    + "' does not end in a number, as synod-0 does. Set synod.node.id to this node's number in "
                            + MemberAddresses.SETTING);
        }
        if (!members.addresses().containsKey(self.get()) && peer.advertised() == null) {
            throw new InvalidServerSettingException(
                    "synod.node.id is not set. The host name '" + hostName + "' makes this node "
                    + self.get() + ", but " + MemberAddresses.SETTING + " names only "
                    + members.addresses().keySet() + ". Add this node there, or set synod.node.id; or, if this node "
                            + "is to join their cluster, set " + ADVERTISED
                    + " to its host:port");
        }
        return self.get();
    }

    private static void refuseAnotherAddress(SynodServerProperties.Peer peer, PeerAddress own) {
        advertised(peer).filter(address -> !address.equals(own)).ifPresent(address -> {
            throw new InvalidServerSettingException(
                    ADVERTISED + " is " + address + ", but " + MemberAddresses.SETTING
                    + " says " + own + ". Leave " + ADVERTISED
                            + " out, or correct this node's entry there");
        });
    }

    // ---- an observer

    private static NodeAddress observer(
            SynodServerProperties properties, String hostName, Optional<MemberAddresses> written) {
        var members = written.orElseThrow(
                () -> new InvalidServerSettingException("synod.node.role is 'observer' but " + MemberAddresses.SETTING
                + " is not set. Set it to the nodes that it learns from, as in " + FORM));
        var self = Optional.ofNullable(properties.node().id()).map(NodeAddress::id).orElseGet(NodeIds::ofObserver);
        if (members.addresses().containsKey(self)) {
            throw new InvalidServerSettingException(
                    "synod.node.role is 'observer', but synod.node.id is " + self + ", which "
                    + MemberAddresses.SETTING + " names as a member. Leave out the id, or set one that no member has");
        }
        var peer = properties.peer();
        var port = Optional.ofNullable(peer.port()).map(NodeAddress::checked);
        if (port.isEmpty()) {
            advertised(peer).ifPresent(address -> {
                throw new InvalidServerSettingException(
                        ADVERTISED + " is " + address + ", but this observer does not listen to other nodes. Set"
                        + " synod.peer.port too, or leave it out");
            });
            return new NodeAddress(self, members, Optional.empty(), Optional.empty());
        }
        boolean isHere = members.addresses().values().stream().allMatch(address -> Loopback.is(address.host()));
        var reached = advertised(peer)
                .orElseGet(() -> new PeerAddress(isHere ? Loopback.ADDRESS : hostName, port.get()));
        return new NodeAddress(self, members, Optional.of(listen(peer, reached)), Optional.of(reached));
    }

    // ---- addresses

    private static Optional<PeerAddress> advertised(SynodServerProperties.Peer peer) {
        return Optional.ofNullable(peer.advertised()).map(text -> {
            try {
                var address = PeerAddress.parse(text);
                if (address.port() > 0) {
                    return address;
                }
            } catch (IllegalArgumentException malformed) {
                // Reported below, like port 0.
            }
            throw new InvalidServerSettingException(
                    ADVERTISED + " is '" + text + "'. Set it to host:port, the address at which other nodes reach "
                            + "this one");
        });
    }

    private static PeerAddress listen(SynodServerProperties.Peer peer, PeerAddress reached) {
        int port = peer.port() == null ? reached.port() : checked(peer.port());
        var written = peer.address();
        if (written == null) {
            return new PeerAddress(Loopback.is(reached.host()) ? Loopback.ADDRESS : ANYWHERE, port);
        }
        try {
            return new PeerAddress(written, port);
        } catch (IllegalArgumentException e) {
            throw new InvalidServerSettingException("synod.peer.address is '" + written
                    + "'. Set it to an address of this machine, without a port, or leave it out");
        }
    }

    private static int checked(int port) {
        if (port < 0 || port > 65_535) {
            throw new InvalidServerSettingException(
                    "synod.peer.port is " + port + ". Set it to a number from 1 to 65535");
        }
        return port;
    }
}
