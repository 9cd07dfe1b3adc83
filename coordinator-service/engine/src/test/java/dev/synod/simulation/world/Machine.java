package dev.synod.simulation.world;

import dev.synod.invariant.InvariantViolation;
import dev.synod.node.Node;
import dev.synod.node.port.Coordinator;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.RandomSource;
import dev.synod.node.port.Transport;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A machine with a disk, a clock and one production node at a time, which it turns as a node's own thread would. */
public final class Machine implements Host, Transport.Inbox {

    /** A node that wants to be woken later than this is woken by its input. */
    private static final long FAR = 3_600_000_000_000L;


    /** The mean time until work beside the loop is done. */
    private static final long BESIDE = 3_000_000;

    private final World world;
    private final Kind kind;
    private NodeSettings settings;
    private SimulatedDisk memory;
    private int disks;
    private final SimulatedClock clock;
    private final Chance dice;
    private final Chance chance;
    private Optional<Life> life = Optional.empty();
    private int lives;
    private long turns;
    private long busyUntil;
    private long pausedUntil;
    private long nextTurnAt = Long.MAX_VALUE;
    private Optional<CrashPoint.Aim> aim = Optional.empty();
    private final long syncAtBest;
    private long syncLasts;
    private Health disk = Health.WELL;
    private boolean isRetired;
    private long lag;
    private long stoodStill;
    private int lateWaits;

    Machine(World world, NodeSettings settings, SimulatedClock clock, Kind kind) {
        this.world = world;
        this.kind = kind;
        this.settings = settings;
        this.clock = clock;
        this.dice = world.chance(Chance.Concern.DICE, settings.self().number());
        this.chance = world.chance(Chance.Concern.TURN, settings.self().number());
        this.memory = new SimulatedDisk(newDisk());
        var disks = kind == Kind.FORGETFUL ? World.Disks.QUICK : world.scene().disks(); // an observer waits for none
        this.syncAtBest = disks.sync(
                world.chance(Chance.Concern.DISK, settings.self().number()), world.scene().settings().size());
        this.syncLasts = syncAtBest;
    }

    public enum Kind {
        /** Its disk lasts: its node votes, or may be asked to. */
        LASTING,
        /** Its disk goes with each life: its node only observes. */
        FORGETFUL
    }

    private enum Health {
        WELL,
        FAILING,
        /** It has thrown; the node must not go on. */
        FAILED,
        /** It is not the first one of this machine. */
        REPLACED
    }

    /** From a start to the next crash. */
    private final class Life implements Transport {

        private final Node node;
        private final NodePorts ports;
        private final SimulatedJournal journal;
        private final Aimed hazard = new Aimed(this::outsideTurn);
        private final Transport.Inbox inbox;
        private final Coordinator door;
        private final List<Runnable> mourners = new ArrayList<>();

        Life() {
            journal = new SimulatedJournal(
                    memory, JournalListener.telling(world::watch, id()), hazard, Optional.of(hazard.syncs));
            RandomSource ofThisMachine = dice::below;
            NodePorts honest = new NodePorts(journal, this, clock, ofThisMachine, this::doBeside);
            var claimed = settings.withLevel(world.wiring().level(settings.level()));
            ports = world.wiring().ports(Machine.this, honest);
            node = new Node(claimed, ports);
            inbox = world.wiring().inbox(Machine.this, node);
            door = world.wiring().door(Machine.this, node);
        }

        @Override
        public void send(NodeId to, PeerMessage message) {
            hazard.beforeSend();
            world.sent(id(), to, message);
            world.network().send(new Network.Link(id(), to), message, lag);
        }

        @Override
        public void connectTo(SortedMap<NodeId, String> nodes) {
            world.network().call(id(), nodes.keySet());
        }

        /** Some time later; much later if the machine is busy. */
        private void doBeside(Runnable work) {
            world.queue().in(chance.around(chance.pick(BESIDE, 20 * BESIDE)), () -> outsideTurn(work));
        }

        private void outsideTurn(Runnable work) {
            if (life.equals(Optional.of(this))) {
                work.run();
                hazard.interrupted.ifPresentOrElse(crash -> die(crash.getMessage()), Machine.this::wake);
            }
        }
    }

    /** Passes on to the crash point that is armed now, and takes the time of a sync. */
    private final class Aimed implements Hazard {

        private final SimulatedSyncThread syncs;
        private Optional<CrashPoint> point = Optional.empty();
        private Optional<Crash> interrupted = Optional.empty();

        Aimed(Consumer<Runnable> outsideTurn) {
            syncs = new SimulatedSyncThread(world, this::syncTime, clock::instant, outsideTurn);
        }

        void turnBegins() {
            if (aim.isPresent()) {
                point = Optional.of(new CrashPoint(aim.get(), world.marks()));
                aim = Optional.empty();
            }
            if (!syncs.hasWorked()) { // else the turns around that sync count as one
                point.ifPresent(CrashPoint::turnBegins);
            }
        }

        @Override
        public void beforeAppend(Persist record) {
            point.ifPresent(armed -> armed.beforeAppend(record));
        }

        @Override
        public void beforeSync() {
            if (disk == Health.FAILING) {
                disk = Health.FAILED;
                throw new UncheckedIOException(new IOException("the disk failed"));
            }
            beside(CrashPoint::beforeSync);
        }

        @Override
        public void afterSync() {
            for (int force = world.wiring().forces(1); force > 0; force--) {
                takes(syncs.endSync());
            }
            beside(CrashPoint::afterSync);
        }

        private long syncTime() {
            long half = syncLasts / 2;
            boolean isSteady = world.scene().disks() == World.Disks.SLOW;
            return isSteady ? chance.between(syncLasts, syncLasts * 11 / 10) : half + chance.around(half);
        }

        @Override
        public void beforeSend() {
            point.ifPresent(CrashPoint::beforeSend);
        }

        @Override
        public void beforeKeep() {
            beside(CrashPoint::beforeKeep);
        }

        @Override
        public void afterKeep() {
            beside(CrashPoint::afterKeep);
        }

        private void takes(long nanos) {
            if (nanos == 0) {
                return; // perhaps no turn is running
            }
            lateWaits += clock.lasting(settings.heartbeat().toNanos()) < lag ? 1 : 0;
            lag += nanos;
            stoodStill += nanos;
            clock.runAhead(lag);
        }

        /** What is thrown beside the loop goes by way of the loop: the power does not wait for that. */
        private void beside(Consumer<CrashPoint> place) {
            try {
                point.ifPresent(place);
            } catch (Crash crash) {
                interrupted = Optional.of(crash);
                throw crash;
            }
        }

        @Override
        public void beforeCompaction() {
            point.ifPresent(CrashPoint::beforeCompaction);
        }

        @Override
        public void afterCompaction() {
            takes(syncLasts);
            point.ifPresent(CrashPoint::afterCompaction);
        }
    }

    @Override
    public NodeId id() {
        return settings.self();
    }

    /** No two disks have the same identity. */
    private DiskId newDisk() {
        return new DiskId(1_000L * settings.self().number() + ++disks);
    }

    public SimulatedClock clock() {
        return clock;
    }

    @Override
    public int lives() {
        return lives;
    }

    @Override
    public boolean isUp() {
        return life.isPresent();
    }

    @Override
    public long pausedUntil() {
        return pausedUntil;
    }

    @Override
    public long standsUntil() {
        return Math.max(pausedUntil, busyUntil);
    }

    public Optional<NodeStatus> standing() {
        return life.map(current -> current.node.status());
    }

    @Override
    public Optional<Coordinator> door() {
        return life.map(current -> current.door);
    }

    @Override
    public void whenDead(Runnable mourner) {
        life.ifPresent(current -> current.mourners.add(mourner));
    }

    /** It is switched off for good, and its disk is never read again. */
    public void retire() {
        crash();
        isRetired = true;
    }

    /** Its disk is gone. It comes back with an empty one, under the same id. */
    public void replaceDisk() {
        crash();
        memory = new SimulatedDisk(newDisk());
        world.watch().diskReplaced(id());
        disk = Health.REPLACED;
    }

    /** Whether its node has forgotten what it promised. */
    public boolean hasNewDisk() {
        return disk == Health.REPLACED;
    }

    public boolean isRetired() {
        return isRetired;
    }

    public Kind kind() {
        return kind;
    }

    /** The feature level that its release supports. */
    public int level() {
        return settings.level();
    }

    /** Its node has other settings from its next start on. */
    public void configure(UnaryOperator<NodeSettings> change) {
        settings = change.apply(settings);
    }

    /** No record or snapshot finds room on its disk any more. */
    public void fillDisk() {
        memory.fill();
    }

    public void makeRoom() {
        memory.makeRoom();
        wake();
    }

    /** Begins a life from what the disk remembers. */
    public void start() {
        if (life.isPresent() || isRetired()) {
            return;
        }
        if (kind == Kind.FORGETFUL) {
            memory = SimulatedDisk.ofOneLife(newDisk());
            configure(before -> Plan.telling(before, world.roll().latest()));
        }
        lives++;
        busyUntil = world.queue().now();
        pausedUntil = busyUntil;
        world.watch().started(id(), lives, memory.records());
        try {
            life = Optional.of(new Life());
            world.network().attach(id(), this);
            wake();
        } catch (UncheckedIOException failed) { // what was written last is not on the disk; it starts again
            disk = Health.WELL;
            world.marks().reached(Mark.DISK_FAILED);
            world.queue().in(chance.around(100_000_000), this::start);
        } catch (InvariantViolation broken) {
            world.ended(id(), broken);
        }
    }

    /** The power goes now, between two turns. */
    public void crash() {
        if (life.isPresent()) {
            world.marks().reached(Mark.CRASH_IDLE);
            die("idle");
        }
    }

    /** The power goes when this life next comes to {@code newAim}. */
    public void crashAt(CrashPoint.Aim newAim) {
        aim = Optional.of(newAim);
    }

    /** The next sync throws, and what it has written is not known. */
    public void failSync() {
        disk = disk == Health.REPLACED ? disk : Health.FAILING;
    }

    /** Nothing is aimed at it any more, its disk is quick and well, and it turns. */
    void repair() {
        if (disk == Health.FAILED && life.isPresent()) {
            die("a sync has failed in its thread"); // its next turn would end it, and nobody would start it again
        }
        aim = Optional.empty();
        life.ifPresent(current -> current.hazard.point = Optional.empty());
        disk = disk == Health.REPLACED ? disk : Health.WELL;
        memory.makeRoom();
        syncLasts = syncAtBest;
        pausedUntil = world.queue().now();
        wake();
    }

    /** Takes no turn for a while; input piles up and the clock runs on. */
    public void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, world.queue().now() + nanos);
    }

    @Override
    public long stoodStill() {
        return stoodStill;
    }

    public void syncsIn(long nanos) {
        syncLasts = nanos;
    }

    /** The clock runs at another rate from now on. */
    public void runClockAt(double rate) {
        clock.runAt(rate);
        wake();
    }

    @Override
    public void received(NodeId from, PeerMessage message) {
        life.ifPresent(current -> {
            world.delivered(from, id(), message);
            current.inbox.received(from, message);
            wake();
        });
    }

    @Override
    public void connectionLost(NodeId peer) {
        life.ifPresent(current -> {
            world.transcript().note(peer.number(), () -> id() + " lost its connection to " + peer);
            current.inbox.connectionLost(peer);
            wake();
        });
    }

    @Override
    public void wake() {
        turnAt(world.queue().now() + chance.around(20_000));
    }

    private void turnAt(long instant) {
        long earliest = Math.max(instant, Math.max(busyUntil, pausedUntil));
        if (life.isPresent() && earliest < nextTurnAt) {
            nextTurnAt = earliest;
            long expected = ++turns;
            world.queue().at(earliest, () -> turn(expected));
        }
    }

    private void turn(long expected) {
        if (expected != turns || life.isEmpty()) {
            return;
        }
        nextTurnAt = Long.MAX_VALUE;
        if (world.queue().now() < pausedUntil) {
            turnAt(pausedUntil);
            return;
        }
        turn(life.get());
    }

    private void turn(Life current) {
        world.counted();
        lag = 0;
        lateWaits = 0;
        clock.runAhead(0);
        current.hazard.turnBegins();
        try {
            current.node.turn();
            if (disk == Health.FAILED) {
                throw new InvariantViolation("PERSIST_FIRST: a node went on after a sync had failed");
            }
        } catch (Crash crash) {
            die(crash.getMessage());
            return;
        } catch (UncheckedIOException failed) {
            disk = Health.WELL;
            world.marks().reached(Mark.DISK_FAILED);
            die(failed.getMessage());
            return;
        } catch (InvariantViolation broken) {
            die("a law was broken");
            world.ended(id(), broken);
            return;
        }
        clock.runAhead(0);
        busyUntil = world.queue().now() + lag + 5_000 + chance.around(15_000);
        world.watch().waited(id(), lateWaits);
        world.watch().turned(id(), current.node.status());
        long left = current.node.dueNanos() - current.ports.clock().nanos();
        if (left < FAR) {
            turnAt(Math.max(clock.instantOf(clock.nanos() + left), world.queue().now() + 1));
        }
    }

    private void die(@Nullable String where) {
        Life ending = life.orElseThrow();
        life = Optional.empty();
        disk = disk == Health.FAILED ? Health.WELL : disk; // a sync in its thread failed, and no turn came after it
        clock.runAhead(0);
        turns++;
        nextTurnAt = Long.MAX_VALUE;
        int unsynced = ending.journal.unsynced();
        int surviving = chance.pick(0, unsynced, (int) chance.between(0, unsynced));
        if (surviving > 0 && surviving < unsynced) {
            world.marks().reached(Mark.TORN_BATCH);
        }
        world.crashed(id(), where + ", " + surviving + " of " + unsynced + " unsynced records survive");
        ending.journal.crash(surviving);
        world.network().hangUp(id());
        if (chance.happens(0.3)) {
            memory.loseKept();
        }
        ending.mourners.forEach(Runnable::run);
    }
}
