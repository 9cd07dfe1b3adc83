package dev.synod.simulation.sabotage;

import dev.synod.node.port.ClusterNode;
import dev.synod.node.port.Journal;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeStatus.Role;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.node.port.Transport;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.simulation.world.Machine;
import dev.synod.simulation.world.Plan;
import dev.synod.simulation.world.Wiring;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Lies about how much of a session's time is over. */
final class TimeLies {

    private static final long A_WHILE = 1_200_000_000L;

    /** The lies end in time for the cluster to come back to life. */
    private static final int HAND_OVERS = 25;

    private static final long MOST_EXCLUDED = 16_000_000_000L;

    private TimeLies() {}

    /** Presidents hand over all the time, and never record how old the sessions were. */
    static Wiring forgetsAges(long seed) {
        Map<NodeId, Long> last = new HashMap<>();
        Map<NodeId, Transport> transports = new HashMap<>();
        int[] left = {HAND_OVERS};
        return new Wiring() {
            @Override
            public NodePorts ports(Machine machine, NodePorts honest) {
                transports.put(machine.id(), honest.transport());
                return honest;
            }

            @Override
            public Transport.Inbox inbox(Machine machine, Transport.Inbox honest) {
                return new InboxAround(honest) {
                    @Override
                    public void received(NodeId from, PeerMessage message) {
                        super.received(from, message);
                        long now = machine.clock().nanos();
                        if (!(honest instanceof ClusterNode node && node.status().role() == Role.PRESIDING)) {
                            last.put(machine.id(), now);
                        } else if (message instanceof Consensus(Message.Confirmed confirmed)
                                && now - last.getOrDefault(machine.id(), now) > A_WHILE
                                && left[0]-- > 0) {
                            last.put(machine.id(), now);
                            var request = new Message.TakeOver(confirmed.ballot(), node.status().chosenThrough());
                            Objects.requireNonNull(transports.get(machine.id())).send(from, new Consensus(request));
                        }
                    }
                };
            }
        };
    }

    /** The time for which a node waits for a disk that is slower than its patience counts for nobody. */
    static Wiring excludesSlowSyncs(long seed) {
        return new Wiring() {
            @Override
            public NodePorts ports(Machine machine, NodePorts honest) {
                var clock = new Stopping(honest.clock());
                Journal journal = new JournalAround(honest.journal()) {
                    @Override
                    public boolean sync() {
                        long begun = clock.nanos();
                        boolean done = super.sync();
                        long took = clock.nanos() - begun;
                        boolean isExcluded = took > Plan.PATIENCE.toNanos() && clock.excluded < MOST_EXCLUDED;
                        clock.excluded += isExcluded ? took : 0;
                        return done;
                    }
                };
                return new NodePorts(journal, honest.transport(), clock, honest.random(), honest.background());
            }
        };
    }

    private static final class Stopping implements NodeClock {

        private final NodeClock honest;
        private long excluded;

        Stopping(NodeClock honest) {
            this.honest = honest;
        }

        @Override
        public long nanos() {
            return honest.nanos() - excluded;
        }

        @Override
        public Instant wall() {
            return honest.wall();
        }
    }
}
