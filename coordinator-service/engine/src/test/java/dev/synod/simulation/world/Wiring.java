package dev.synod.simulation.world;

import dev.synod.node.port.Coordinator;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.Transport;

/** How nodes are joined to their world. A saboteur joins them otherwise; production code never knows. */
public interface Wiring {

    Wiring HONEST = new Wiring() {};

    default NodeSettings settings(NodeSettings honest) {
        return honest;
    }

    /** The feature level that a node takes its release to support. */
    default int level(int honest) {
        return honest;
    }

    /** The ports of one life of a node. */
    default NodePorts ports(Machine machine, NodePorts honest) {
        return honest;
    }

    /** Where the network delivers to, for one life of a node. */
    default Transport.Inbox inbox(Machine machine, Transport.Inbox honest) {
        return honest;
    }

    /** Where clients ask, for one life of a node. */
    default Coordinator door(Machine machine, Coordinator honest) {
        return honest;
    }

    /** How often a node has its disk forced where it has to once. */
    default int forces(int honest) {
        return honest;
    }

    /** At which rate a client's clock runs. */
    default double clientRate(double honest) {
        return honest;
    }
}
