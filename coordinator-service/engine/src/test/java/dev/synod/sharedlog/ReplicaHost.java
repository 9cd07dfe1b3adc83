package dev.synod.sharedlog;

import dev.synod.node.port.Coordinator;
import dev.synod.paxos.NodeId;
import dev.synod.sharedlog.LogStore.NewRow;
import dev.synod.sharedlog.LogStore.Row;
import dev.synod.sharedlog.LogStore.StoredSnapshot;
import dev.synod.simulation.world.Chance;
import dev.synod.simulation.world.EventQueue;
import dev.synod.simulation.world.Host;
import dev.synod.simulation.world.SimulatedClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A process with a replica, in virtual time. Its calls travel to the database and back; it may pause and crash. */
final class ReplicaHost implements Host, ReplicaListener {

    private static final long WATCH = 200_000_000;

    /** What becomes of a call of the database. */
    enum Fate {
        ANSWERED,
        REFUSED,
        /** The connection breaks before the call arrives. */
        LOST,
        ANSWER_LOST,
        /** The connection breaks, and the row commits half a second later. */
        LATE
    }

    /** What all hosts of a run share. */
    record Setting(EventQueue queue, SimulatedLog log, ReplicaSettings settings) {}

    private final NodeId id;
    private final Setting setting;
    private final EventQueue queue;
    private final SimulatedClock clock;
    private final Chance chance;
    private final List<Runnable> mourners = new ArrayList<>();
    private Supplier<Fate> fates = () -> Fate.ANSWERED;
    private UnaryOperator<NewRow> written = row -> row;
    private Optional<Replica> replica = Optional.empty();
    private int lives;
    private long pausedUntil;
    private boolean isCalling;
    private long turnAt = Long.MAX_VALUE;
    private int brokenChains;
    private int seals;

    ReplicaHost(int number, Setting setting, Chance chance, double rate) {
        id = new NodeId(number);
        this.setting = setting;
        queue = setting.queue();
        this.chance = chance;
        clock = new SimulatedClock(queue, chance.between(-1_000_000_000_000L, 1_000_000_000_000L), rate);
    }

    void start() {
        if (replica.isEmpty()) {
            lives++;
            var ports = new Replica.Ports(clock, chance::below, this, this::store, this::wake);
            replica = Optional.of(new Replica(setting.settings(), ports));
            wake();
            watch();
        }
    }

    void crash() {
        replica = Optional.empty();
        lives++;
        isCalling = false;
        turnAt = Long.MAX_VALUE;
        pausedUntil = 0;
        mourners.forEach(Runnable::run);
        mourners.clear();
    }

    void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, queue.now() + nanos);
    }

    void callsEnd(Supplier<Fate> newFates) {
        fates = newFates;
    }

    /** Changes its rows on their way. */
    void writes(UnaryOperator<NewRow> change) {
        written = change;
    }

    Replica replica() {
        return replica.orElseThrow();
    }

    /** Runs a step of this life after a delay, or after the pause in which that ends. */
    private void later(long nanos, Runnable step) {
        int life = lives;
        queue.in(nanos, () -> {
            if (life == lives && queue.now() < pausedUntil) {
                later(pausedUntil - queue.now(), step);
            } else if (life == lives) {
                step.run();
            }
        });
    }

    private void watch() {
        later(WATCH, () -> {
            replica().endOverdueRequests();
            watch();
        });
    }

    @Override
    public void wake() {
        turnIn(chance.around(20_000));
    }

    private void turnIn(long nanos) {
        long instant = queue.now() + nanos;
        if (replica.isPresent() && instant < turnAt) {
            turnAt = instant;
            later(nanos, () -> {
                if (turnAt == instant) {
                    turnAt = Long.MAX_VALUE;
                    turn();
                }
            });
        }
    }

    private void turn() {
        if (!isCalling) {
            replica().nextCall().ifPresentOrElse(
                    this::send, () -> turnIn(Math.max(1_000, clock.instantOf(replica().dueNanos()) - queue.now())));
        }
    }

    private void send(Function<LogStore, Runnable> call) {
        isCalling = true;
        later(travel(), () -> {
            var result = call.apply(new Connection(fates.get()));
            later(travel(), () -> {
                isCalling = false;
                result.run();
                turn();
            });
        });
    }

    private long travel() {
        return 100_000 + chance.around(1_000_000);
    }

    private void store(StoredSnapshot snapshot) {
        later(chance.around(20_000_000), () -> {
            setting.log().store(snapshot);
            setting.log().truncate(setting.settings().kept());
        });
    }

    /** The way to the database for one call. */
    private final class Connection implements LogStore {

        private final Fate fate;

        Connection(Fate fate) {
            this.fate = fate;
        }

        @Override
        public List<Row> read(long from, int limit) {
            if (fate != Fate.ANSWERED) {
                throw LogStoreException.withoutEffect("the database is away", null);
            }
            return setting.log().read(from, limit);
        }

        @Override
        public List<Row> append(NewRow row, int limit) {
            switch (fate) {
                case ANSWERED -> {
                    return setting.log().append(written.apply(row), limit);
                }
                case REFUSED -> throw LogStoreException.withoutEffect("the database is away", null);
                case LOST -> {} // the database hears nothing
                case ANSWER_LOST -> setting.log().append(row, limit);
                case LATE -> queue.in(500_000_000, () -> setting.log().append(row, limit));
            }
            throw LogStoreException.unknownOutcome("the connection is broken", null);
        }

        @Override
        public Optional<StoredSnapshot> newestSnapshot() {
            return setting.log().newestSnapshot();
        }

        @Override
        public void store(StoredSnapshot snapshot) {
            throw new AssertionError("snapshots have a connection of their own");
        }

        @Override
        public void truncate(Duration kept) {
            throw new AssertionError("snapshots have a connection of their own");
        }

        @Override
        public void close() {
            // It has only one call.
        }
    }

    @Override
    public void chainBroken() {
        brokenChains++;
    }

    @Override
    public void sealed() {
        seals++;
    }

    int brokenChains() {
        return brokenChains;
    }

    int seals() {
        return seals;
    }

    @Override
    public NodeId id() {
        return id;
    }

    @Override
    public Optional<Coordinator> door() {
        return replica.map(Coordinator.class::cast);
    }

    @Override
    public int lives() {
        return lives;
    }

    @Override
    public boolean isUp() {
        return replica.isPresent();
    }

    @Override
    public void whenDead(Runnable mourner) {
        mourners.add(mourner);
    }

    @Override
    public long pausedUntil() {
        return pausedUntil;
    }

    @Override
    public long standsUntil() {
        return pausedUntil;
    }

    @Override
    public long stoodStill() {
        return 0;
    }
}
