package dev.synod.simulation.sabotage;

import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.DecreeReader;
import dev.synod.node.port.Answer;
import dev.synod.node.port.Coordinator;
import dev.synod.node.port.Journal;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.Consensus;
import dev.synod.node.port.PeerMessage.Report;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.Transport;
import dev.synod.node.snapshot.SnapshotCodec;
import dev.synod.node.snapshot.SnapshotContents;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Learned;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.Promised;
import dev.synod.paxos.Effect.Voted;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Message.Accept;
import dev.synod.paxos.Message.Chosen;
import dev.synod.paxos.Message.Prepare;
import dev.synod.paxos.Message.Promise;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.Vote;
import dev.synod.simulation.world.Machine;
import dev.synod.simulation.world.Wiring;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;

/** Lies about what is truncated, about who governs, and by those who only learn. */
final class LedgerLies {

    private static final long HIGH = 1_000_000;

    /** What a node of {@link #appliesOtherwise} adds to the level of a command that it misreads. */
    private static final int MISREAD = 100;

    private LedgerLies() {}

    /** A configuration governs from the slot after its own on. */
    static Wiring governsAtOnce(long seed) {
        return alpha(honest -> 1);
    }

    /** A node goes on although its release lacks the cluster's feature level. */
    static Wiring appliesWithoutLevel(long seed) {
        return new Wiring() {
            @Override
            public int level(int honest) {
                return FeatureLevel.NEWEST + 1;
            }
        };
    }

    /** Presidents propose far beyond what they know chosen. */
    static Wiring proposesTooFar(long seed) {
        return alpha(honest -> 4 * honest + 10);
    }

    private static Wiring alpha(IntUnaryOperator other) {
        return new Wiring() {
            @Override
            public NodeSettings settings(NodeSettings honest) {
                Limits limits = honest.limits();
                return new NodeSettings(
                        honest.self(),
                        honest.members(),
                        honest.address(),
                        honest.replaces(),
                        honest.heartbeat(),
                        honest.patience(),
                        new Limits(
                                limits.mailbox(),
                                limits.batch(),
                                other.applyAsInt(limits.inFlight()),
                                limits.waiters(),
                                limits.ledger(),
                                limits.observers(),
                                limits.messages()),
                        honest.level());
            }
        };
    }

    /** An acceptor promises as if it knew nothing chosen: where it has truncated its votes, as if there were none. */
    static Wiring forgetsWhatIsTruncated(long seed) {
        return new Wiring() {
            @Override
            public NodePorts ports(Machine machine, NodePorts honest) {
                Transport transport = new TransportAround(honest.transport()) {
                    @Override
                    public void send(NodeId to, PeerMessage message) {
                        super.send(
                                to,
                                message instanceof Consensus(Promise promise)
                                        ? new Consensus(new Promise(
                                                promise.disk(), promise.ballot(), promise.votes(), Slot.ZERO))
                                        : message);
                    }
                };
                return new NodePorts(
                        honest.journal(), transport, honest.clock(), honest.random(), honest.background());
            }
        };
    }

    /** A president takes the promises of voters to come for given as soon as it has asked for them. */
    static Wiring askedIsPromised(long seed) {
        Map<NodeId, Transport.Inbox> inboxes = new HashMap<>();
        Map<NodeId, DiskId> disks = new HashMap<>();
        Set<Ballot> leading = new HashSet<>();
        return new Wiring() {
            @Override
            public NodePorts ports(Machine machine, NodePorts honest) {
                disks.put(machine.id(), honest.journal().disk());
                Transport transport = new TransportAround(honest.transport()) {
                    @Override
                    public void send(NodeId to, PeerMessage message) {
                        super.send(to, message);
                        Transport.Inbox inbox = inboxes.get(machine.id());
                        if (message instanceof Consensus(Accept accept)) {
                            leading.add(accept.ballot());
                        } else if (message instanceof Consensus(Prepare prepare)
                                && leading.contains(prepare.ballot())
                                && disks.containsKey(to)
                                && inbox != null) {
                            Promise promise = new Promise(disks.get(to), prepare.ballot(), List.of(), Slot.ZERO);
                            inbox.received(to, new Consensus(promise));
                            machine.wake();
                        }
                    }
                };
                return new NodePorts(
                        honest.journal(), transport, honest.clock(), honest.random(), honest.background());
            }

            @Override
            public Transport.Inbox inbox(Machine machine, Transport.Inbox honest) {
                inboxes.put(machine.id(), honest);
                return honest;
            }
        };
    }

    /** The journal is compacted to a snapshot of which nothing has reached the disk. */
    static Wiring compactsTooEarly(long seed) {
        return journal((machine, honest) -> new JournalAround(honest) {
            @Override
            public boolean storeSnapshot(Snapshot snapshot) {
                return true;
            }
        });
    }

    /** A snapshot holds what Paxos must know, and nothing of the state. */
    static Wiring snapshotsLackTheState(long seed) {
        return journal((machine, honest) -> new JournalAround(honest) {
            @Override
            public boolean storeSnapshot(Snapshot snapshot) {
                SnapshotContents whole = SnapshotCodec.decode(snapshot.bytes());
                SnapshotContents empty = new SnapshotContents(whole.foundation(), new CoordinationState());
                return super.storeSnapshot(new Snapshot(snapshot.through(), SnapshotCodec.encode(empty)));
            }
        });
    }

    /** A compacted journal loses the votes. */
    static Wiring leavesVotesBehind(long seed) {
        return compactingTo(memory -> memory.stream()
                .filter(record -> !(record instanceof Voted))
                .toList());
    }

    /** A compacted journal loses the promise. */
    static Wiring leavesThePromiseBehind(long seed) {
        return compactingTo(memory -> memory.stream()
                .filter(record -> !(record instanceof Promised) && !(record instanceof Voted))
                .toList());
    }

    private static Wiring compactingTo(UnaryOperator<List<Persist>> rewriting) {
        return journal((machine, honest) -> new JournalAround(honest) {
            @Override
            public boolean compactTo(Slot through, List<Persist> memory) {
                return super.compactTo(through, rewriting.apply(memory));
            }
        });
    }

    /** The second node comes back with an empty disk, under the same id. */
    static Wiring reusesAnId(long seed) {
        return journal((machine, honest) -> machine.id().number() == 2 ? new Emptied(honest) : honest);
    }

    private static final class Emptied extends JournalAround {

        Emptied(Journal honest) {
            super(honest);
        }

        @Override
        public Optional<Snapshot> snapshot() {
            return Optional.empty();
        }

        @Override
        public void replay(Consumer<Persist> memory) {
            super.replay(record -> {
                // Whatever it was, nobody hears of it.
            });
        }
    }

    private interface Journals {
        Journal journal(Machine machine, Journal honest);
    }

    private static Wiring journal(Journals journals) {
        return new Wiring() {
            @Override
            public NodePorts ports(Machine machine, NodePorts honest) {
                return new NodePorts(
                        journals.journal(machine, honest.journal()),
                        honest.transport(),
                        honest.clock(),
                        honest.random(),
                        honest.background());
            }
        };
    }

    /** Whatever a president says of its opening names a ballot that nobody has. */
    static Wiring opensTooHigh(long seed) {
        return telling(decree -> decree instanceof Decree.Opened(Ballot ballot) && ballot.round() < HIGH
                ? new Decree.Opened(new Ballot(ballot.round() + HIGH, ballot.node()))
                : decree);
    }

    /** All others hear of other decrees than a node has in mind. */
    private static Wiring telling(UnaryOperator<Decree> change) {
        return new Wiring() {
            @Override
            public NodePorts ports(Machine machine, NodePorts honest) {
                return telling(honest, change);
            }
        };
    }

    private static NodePorts telling(NodePorts honest, UnaryOperator<Decree> change) {
        Journal journal = new JournalAround(honest.journal()) {
            @Override
            public void append(Persist written) {
                super.append(changed(written, change));
            }

            @Override
            public boolean compactTo(Slot through, List<Persist> memory) {
                return super.compactTo(
                        through, memory.stream().map(record -> changed(record, change)).toList());
            }
        };
        Transport transport = new TransportAround(honest.transport()) {
            @Override
            public void send(NodeId to, PeerMessage message) {
                super.send(to, changed(message, change));
            }
        };
        return new NodePorts(journal, transport, honest.clock(), honest.random(), honest.background());
    }

    /** In the next release, one command in eight does nothing, and nobody compares the states. */
    static Wiring appliesOtherwise(long seed) {
        return new Wiring() {
            @Override
            public NodePorts ports(Machine machine, NodePorts honest) {
                Journal journal = new JournalAround(honest.journal()) {
                    @Override
                    public void replay(Consumer<Persist> memory) {
                        super.replay(record -> memory.accept(changed(record, decree -> misread(machine, decree))));
                    }
                };
                Transport transport = new TransportAround(honest.transport()) {
                    @Override
                    public void send(NodeId to, PeerMessage message) {
                        super.send(to, message instanceof Report report ? withoutDigest(report) : message);
                    }
                };
                return telling(
                        new NodePorts(journal, transport, honest.clock(), honest.random(), honest.background()),
                        LedgerLies::asItWas);
            }

            @Override
            public Transport.Inbox inbox(Machine machine, Transport.Inbox honest) {
                return new InboxAround(honest) {
                    @Override
                    public void received(NodeId from, PeerMessage message) {
                        super.received(from, changed(message, decree -> misread(machine, decree)));
                    }
                };
            }
        };
    }

    private static Report withoutDigest(Report honest) {
        return new Report(
                honest.syncNanos(), honest.levels(), Optional.empty(), Optional.empty(), honest.capacity());
    }

    /** A command of a level that no release has does nothing. */
    private static Decree misread(Machine machine, Decree decree) {
        boolean isMisread = machine.level() > FeatureLevel.NEWEST
                && decree instanceof Decree.Payload payload
                && DecreeReader.read(payload, FeatureLevel.NEWEST)
                        .filter(reading -> reading.id().number() % 8 == 0)
                        .isPresent();
        return isMisread ? withLevel(decree, MISREAD) : decree;
    }

    private static Decree asItWas(Decree decree) {
        boolean isMisread = decree instanceof Decree.Payload payload
                && payload.size() > 0
                && payload.bytes()[0] > MISREAD
                && withLevel(decree, -MISREAD) instanceof Decree.Payload original
                && DecreeReader.isReadable(original);
        return isMisread ? withLevel(decree, -MISREAD) : decree;
    }

    private static Decree withLevel(Decree decree, int more) {
        byte[] bytes = ((Decree.Payload) decree).bytes().clone();
        bytes[0] += (byte) more;
        return new Decree.Payload(bytes);
    }

    private static Persist changed(Persist written, UnaryOperator<Decree> change) {
        return switch (written) {
            case Voted voted -> new Voted(voted.ballot(), voted.first(), changed(voted.decrees(), change));
            case Learned learned -> new Learned(learned.first(), changed(learned.decrees(), change));
            case Persist other -> other;
        };
    }

    private static PeerMessage changed(PeerMessage message, UnaryOperator<Decree> change) {
        return switch (message) {
            case Consensus(Accept accept) ->
                new Consensus(new Accept(
                        accept.ballot(), accept.first(), changed(accept.decrees(), change), accept.chosenThrough()));
            case Consensus(Chosen chosen) ->
                new Consensus(new Chosen(chosen.first(), changed(chosen.decrees(), change), chosen.chosenThrough()));
            case Consensus(Promise promise) ->
                new Consensus(new Promise(
                        promise.disk(),
                        promise.ballot(),
                        promise.votes().stream()
                                .map(vote -> new Vote(vote.slot(), vote.ballot(), change.apply(vote.decree())))
                                .toList(),
                        promise.chosenThrough()));
            case PeerMessage other -> other;
        };
    }

    private static List<Decree> changed(List<Decree> decrees, UnaryOperator<Decree> change) {
        return decrees.stream().map(change).toList();
    }

    /** An observer asks nobody how far to read. */
    static Wiring observersAskNobody(long seed) {
        return new Wiring() {
            @Override
            public Coordinator door(Machine machine, Coordinator honest) {
                return machine.kind() == Machine.Kind.LASTING
                        ? honest
                        : new DoorAround(honest) {
                            @Override
                            public <T> CompletableFuture<Answer<T>> read(
                                    Function<CoordinationState, T> query, Duration within) {
                                return super.readLocally(query);
                            }
                        };
            }
        };
    }
}
