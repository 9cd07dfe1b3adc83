package dev.synod.simulation.sabotage;

import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.node.port.PeerMessage.Forward;
import dev.synod.node.port.PeerMessage.Forwarded;
import dev.synod.node.port.RandomSource;
import dev.synod.node.port.Transport;
import dev.synod.paxos.Decree;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Founded;
import dev.synod.paxos.Founders;
import dev.synod.paxos.Message.Accept;
import dev.synod.paxos.Message.Accepted;
import dev.synod.paxos.Message.Chosen;
import dev.synod.paxos.Message.Confirmed;
import dev.synod.paxos.Message.Heartbeat;
import dev.synod.paxos.Message.Promise;
import dev.synod.paxos.Message.Remembered;
import dev.synod.paxos.Message.TellFounded;
import dev.synod.paxos.MessageLimits;
import dev.synod.paxos.NodeId;
import dev.synod.simulation.world.Chance;
import dev.synod.simulation.world.Machine;
import dev.synod.simulation.world.Wiring;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Lies about what peers say. */
final class MessageLies {

    private MessageLies() {}

    /** A proposer hears promises without the votes in them. */
    static Wiring ignoresVotes(long seed) {
        return hearing((from, message) -> message instanceof Consensus(Promise promise)
                ? new Consensus(new Promise(promise.disk(), promise.ballot(), List.of(), promise.chosenThrough()))
                : message);
    }

    private interface Hearing {
        PeerMessage heard(NodeId from, PeerMessage message);
    }

    private static Wiring hearing(Hearing hearing) {
        return new Wiring() {
            @Override
            public Transport.Inbox inbox(Machine machine, Transport.Inbox honest) {
                return new InboxAround(honest) {
                    @Override
                    public void received(NodeId from, PeerMessage message) {
                        super.received(from, hearing.heard(from, message));
                    }
                };
            }
        };
    }

    /** What a node seems to hear from a peer the moment that it has said something to it. */
    private interface Echo {
        List<PeerMessage> echo(PeerMessage said, DiskId disk);
    }

    private static Wiring echoing(Echo echo) {
        Map<NodeId, Transport.Inbox> inboxes = new HashMap<>();
        Map<NodeId, DiskId> disks = new HashMap<>();
        return new Wiring() {
            @Override
            public NodePorts ports(Machine machine, NodePorts honest) {
                disks.put(machine.id(), honest.journal().disk());
                Transport transport = new TransportAround(honest.transport()) {
                    @Override
                    public void send(NodeId to, PeerMessage message) {
                        super.send(to, message);
                        Transport.Inbox inbox = inboxes.get(machine.id());
                        if (inbox != null && disks.containsKey(to)) {
                            echo.echo(message, disks.get(to)).forEach(answer -> inbox.received(to, answer));
                            machine.wake();
                        }
                    }
                };
                return new NodePorts(honest.journal(), transport, honest.clock(), honest.random(), honest.background());
            }

            @Override
            public Transport.Inbox inbox(Machine machine, Transport.Inbox honest) {
                inboxes.put(machine.id(), honest);
                return honest;
            }
        };
    }

    /** A president takes every heartbeat for confirmed as soon as it has left: it answers reads unasked. */
    static Wiring readsWithoutQuorum(long seed) {
        return echoing((said, disk) -> said instanceof Consensus(Heartbeat beat)
                ? List.of(new Consensus(new Confirmed(disk, beat.ballot(), beat.beat(), beat.chosenThrough())))
                : List.of());
    }

    /** A president takes every Accept for accepted as soon as it has left. */
    static Wiring choosesAlone(long seed) {
        return echoing((said, disk) -> said instanceof Consensus(Accept accept)
                ? List.of(new Consensus(new Accepted(
                        disk, accept.ballot(), accept.first(), accept.first().plus(accept.decrees().size() - 1L))))
                : List.of());
    }

    /** Half of the nodes count themselves as all there are, and so does the other half. */
    static Wiring quorumsThatDoNotMeet(long seed) {
        return new Wiring() {
            @Override
            public NodeSettings settings(NodeSettings honest) {
                int half = honest.members().size() / 2;
                boolean lower = honest.self().number() <= half;
                SortedSet<NodeId> voters = new TreeSet<>(honest.members().keySet());
                voters.removeIf(node -> (node.number() <= half) != lower);
                return NodeSettings.founding(
                        honest.self(),
                        Founders.addresses(voters),
                        new NodeSettings.Pace(honest.heartbeat(), honest.patience()),
                        honest.limits());
            }
        };
    }

    /** Node 2 is told a founding record in which node 3 has another disk. */
    static Wiring tellsAnotherDisk(long seed) {
        return saying((to, message) -> {
            if (!(message instanceof Consensus(TellFounded told)) || to.number() != 2) {
                return message;
            }
            var other = told.founded().map(honest -> new Founded(
                    honest.first(), honest.initial().withDisk(new NodeId(3), new DiskId(seed)), honest.attempt()));
            return new Consensus(new TellFounded(other, told.disk()));
        });
    }

    /** A president asks one peer to accept the decrees of a message in another order than it asks the rest. */
    static Wiring twoFaced(long seed) {
        return saying((to, message) -> {
            if (!(message instanceof Consensus(Accept accept)) || to.number() != 2 || accept.decrees().size() < 2) {
                return message;
            }
            List<Decree> reversed = new ArrayList<>(accept.decrees());
            Collections.reverse(reversed);
            return new Consensus(new Accept(accept.ballot(), accept.first(), reversed, accept.chosenThrough()));
        });
    }

    /** What one node passes on to the president bears other numbers each time. */
    static Wiring asksTwice(long seed) {
        long[] added = {0};
        return saying((to, message) -> {
            if (!(message instanceof Forward forward)) {
                return message;
            }
            added[0] += 1_000_000;
            List<Forwarded> renumbered = forward.commands().stream()
                    .map(command -> new Forwarded(command.number() + added[0], command.payload()))
                    .toList();
            return new Forward(forward.ballot(), forward.life(), forward.settledBelow(), renumbered);
        });
    }

    /** Who catches up is told two neighbouring decrees in the wrong order. */
    static Wiring tellsAnotherLedger(long seed) {
        return saying((to, message) -> {
            if (!(message instanceof Consensus(Chosen chosen)) || chosen.decrees().size() < 2) {
                return message;
            }
            List<Decree> swapped = new ArrayList<>(chosen.decrees());
            Collections.swap(swapped, 0, 1);
            return new Consensus(new Chosen(chosen.first(), swapped, chosen.chosenThrough()));
        });
    }

    /** There is no bound for the bytes in flight, nor for those of a message. */
    static Wiring sendsAllAtOnce(long seed) {
        return new Wiring() {
            @Override
            public NodeSettings settings(NodeSettings honest) {
                var limits = honest.limits();
                return new NodeSettings(
                        honest.self(),
                        honest.members(),
                        honest.address(),
                        honest.replaces(),
                        honest.heartbeat(),
                        honest.patience(),
                        new NodeSettings.Limits(
                                limits.mailbox(),
                                limits.batch(),
                                limits.inFlight(),
                                limits.waiters(),
                                limits.ledger(),
                                limits.observers(),
                                new MessageLimits(Integer.MAX_VALUE, Integer.MAX_VALUE)),
                        honest.level());
            }
        };
    }

    /** The first node hears nobody any more, from a while after its start on. */
    static Wiring fallsSilent(long seed) {
        int[] heard = {0};
        return new Wiring() {
            @Override
            public Transport.Inbox inbox(Machine machine, Transport.Inbox honest) {
                return new InboxAround(honest) {
                    @Override
                    public void received(NodeId from, PeerMessage message) {
                        if (machine.id().number() != 1 || heard[0]++ < 500) {
                            super.received(from, message);
                        }
                    }
                };
            }
        };
    }

    /** Each node sends every report about a disk back, also the answers to its own. */
    static Wiring answersAnswers(long seed) {
        return new Wiring() {
            private final Map<NodeId, Transport> transports = new HashMap<>();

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
                        if (message instanceof Consensus(Remembered report)) {
                            transports.getOrDefault(machine.id(), (to, lost) -> {}).send(from, message);
                        }
                        super.received(from, message);
                    }
                };
            }
        };
    }

    /** A node's chance throws, once in a while. */
    static Wiring stumbles(long seed) {
        Chance chance = new Chance(seed, Chance.Concern.SABOTAGE, 0);
        return new Wiring() {
            @Override
            public NodePorts ports(Machine machine, NodePorts honest) {
                RandomSource random = bound -> {
                    if (chance.happens(0.02)) {
                        throw new IllegalStateException("the dice fell off the table");
                    }
                    return honest.random().below(bound);
                };
                return new NodePorts(honest.journal(), honest.transport(), honest.clock(), random, honest.background());
            }
        };
    }

    private static Wiring saying(Hearing saying) {
        return new Wiring() {
            @Override
            public NodePorts ports(Machine machine, NodePorts honest) {
                Transport transport = new TransportAround(honest.transport()) {
                    @Override
                    public void send(NodeId to, PeerMessage message) {
                        super.send(to, saying.heard(to, message));
                    }
                };
                return new NodePorts(honest.journal(), transport, honest.clock(), honest.random(), honest.background());
            }
        };
    }
}
