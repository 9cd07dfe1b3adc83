package dev.synod.server.wiring;

import dev.synod.paxos.NodeId;
import dev.synod.server.transport.PeerAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The nodes in {@code synod.cluster.members} and their addresses. A member finds the whole initial cluster there; a
 * node that is not a member finds the nodes that it contacts first.
 */
public record MemberAddresses(SortedMap<NodeId, PeerAddress> addresses) {

    static final String SETTING = "synod.cluster.members";
    private static final String FORM = "1=host:7172,2=host:7172,3=host:7172";

    public MemberAddresses {
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
    }

    /** Refuses to start a new cluster with an even number of voters: four survive no more failures than three. */
    void refuseEvenNumber() {
        if (addresses.size() % 2 == 0) {
            throw new InvalidServerSettingException(SETTING + " names " + addresses.size()
                    + " voters. An even number survives no more failures than one voter less: name 1, 3 or 5");
        }
    }

    /** All members except the given one. */
    MemberAddresses without(NodeId member) {
        return new MemberAddresses(peersOf(member));
    }

    /** Reads {@code 1=host:7172,2=host:7172,3=host:7172}. */
    public static MemberAddresses parse(String text) {
        var addresses = new TreeMap<NodeId, PeerAddress>();
        var nodes = new HashMap<PeerAddress, NodeId>();
        for (var part : text.strip().replaceFirst(",$", "").split(",", -1)) {
            var member = member(part.strip());
            if (addresses.put(member.getKey(), member.getValue()) != null) {
                throw new InvalidServerSettingException(
                        SETTING + " names node " + member.getKey() + " twice. Give each member its own id");
            }
            var other = nodes.put(member.getValue(), member.getKey());
            if (other != null) {
                throw new InvalidServerSettingException(SETTING + " gives nodes " + other + " and " + member.getKey()
                        + " the same address " + member.getValue() + ". Give each member its own address");
            }
        }
        return new MemberAddresses(addresses);
    }

    public SortedMap<NodeId, String> texts() {
        var texts = new TreeMap<NodeId, String>();
        addresses.forEach((node, address) -> texts.put(node, address.toString()));
        return texts;
    }

    /** A cluster of one. */
    public static MemberAddresses alone(NodeId self, PeerAddress address) {
        return new MemberAddresses(new TreeMap<>(Map.of(self, address)));
    }

    private static Map.Entry<NodeId, PeerAddress> member(String part) {
        int equals = part.indexOf('=');
        if (equals < 0) {
            throw malformed(part, "has no id before an '='");
        }
        try {
            var id = new NodeId(Integer.parseInt(part.substring(0, equals).strip()));
            var address = PeerAddress.parse(part.substring(equals + 1).strip());
            if (address.port() == 0) {
                throw malformed(part, "has port 0, which no node can connect to");
            }
            return Map.entry(id, address);
        } catch (NumberFormatException e) {
            throw malformed(part, "has an id that is not a number");
        } catch (IllegalArgumentException e) {
            throw malformed(part, "cannot be read (" + e.getMessage() + ")");
        }
    }

    /**
     * Returns the address of a member.
     *
     * @throws IllegalArgumentException if the node is not among the members
     */
    public PeerAddress address(NodeId member) {
        return Optional.ofNullable(addresses.get(member))
                .orElseThrow(() ->
                        new IllegalArgumentException("node " + member + " is not among " + addresses.keySet()));
    }

    /** The addresses of all members except the given one. */
    public SortedMap<NodeId, PeerAddress> peersOf(NodeId member) {
        var peers = new TreeMap<>(addresses);
        peers.remove(member);
        return peers;
    }

    private static InvalidServerSettingException malformed(String part, String why) {
        return new InvalidServerSettingException(
                SETTING + ": the member '" + part + "' " + why + ". Write members as " + FORM);
    }
}
