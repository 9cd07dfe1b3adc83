package dev.synod.coordination.state;

import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.KeyReport;
import dev.synod.coordination.SessionView;
import dev.synod.coordination.event.EventLimits;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** A state under random commands, one at a time; the bounds differ from seed to seed. */
final class RandomHistory {

    private static final List<Quotas> BOUNDS = List.of(
            Small.quotas(8, 5, 11, 3, 2, 7, 3, 1)
                    .with(new Quotas.OfRuns(2, 2))
                    .with(new EventLimits(4, 1 << 20, 5_000, 5, 3, 60, 2, 1)),
            Small.quotas(9, 40, 12, 4, 12, 8, 4, 3)
                    .with(new Quotas.OfRuns(3, 3))
                    .with(new EventLimits(9, 4_000, 9_000, 9, 4, 30, 5, 2)),
            Small.quotas(8, 0, 11, 3, 0, 7, 3, 0).with(new EventLimits(1, 600, 1_000, 6, 1, 24, 0, 0))
                    .withFormerNames(1),
            Quotas.STANDARD);

    private final long seed;
    private final RandomCommands commands;
    private final CoordinationState coordination;
    private final Set<SessionId> heardOf = new LinkedHashSet<>();
    private boolean maySetLimit = true;
    private Optional<Random> keyReports = Optional.empty();
    private long slot;
    private Command command = new Command.CloseSession(new SessionId(new ProcessName("p"), Position.ZERO));

    RandomHistory(long seed) {
        this.seed = seed;
        var drawn = new RandomCommands(seed).withTimedHolds().withSources();
        commands = seed % 7 < 3 ? drawn.withRequests() : drawn; // the others have more of the rare events
        coordination = new CoordinationState(BOUNDS.get((int) (seed % BOUNDS.size())));
    }

    /** Lets the state take no more memory than this from now on. */
    void limit(long bytes) {
        slot++;
        coordination.apply(position(), at(), new Command.SetMemoryLimit(bytes));
        maySetLimit = false;
    }

    /** Lets the owner of a key report firings between the other commands. */
    void withKeyReports() {
        keyReports = Optional.of(new Random(seed));
    }

    private Optional<Command> keyReport(Random dice) {
        return coordination.election(new ElectionName("crawl:partitions:a")).leader().map(owner -> {
            var cause = Optional.of("no paper").filter(any -> dice.nextBoolean());
            var stage = List.of(KeyReport.Stage.values()).get(dice.nextInt(3));
            var firing = Instant.ofEpochSecond(slot / 20 * 20);
            var report = new KeyReport("a", owner.term().orElseThrow(), firing, stage, cause, cause);
            var method = RandomCommands.JOBS.get(dice.nextInt(2));
            return new Command.ReportKeys(owner.session(), "crawl", method, "every PT20S", List.of(report));
        });
    }

    /** Goes on in a cluster that is restored from the state. Returns its first position. */
    Position restore() {
        slot++;
        var first = new Position(slot + 1);
        coordination.beginCluster(first);
        return first;
    }

    /** Applies the next command. */
    ApplyResult step() {
        slot += 1 + slot % 3 / 2;
        command = keyReports.filter(dice -> dice.nextInt(5) == 0)
                .flatMap(this::keyReport)
                .orElseGet(() -> commands.next(slot));
        while (!maySetLimit && command instanceof Command.SetMemoryLimit) {
            command = commands.next(slot);
        }
        ApplyResult applied = coordination.apply(position(), at(), command);
        for (SessionView session : coordination.sessions("", "", 100)) {
            if (heardOf.add(session.id())) {
                commands.heardOf(session.id());
            }
        }
        coordination.topics().eventsAfter("", new Position(slot - 1), 100).forEach(commands::heardOf);
        return applied;
    }

    RandomHistory steps(int count) {
        for (int i = 0; i < count; i++) {
            step();
        }
        return this;
    }

    CoordinationState coordination() {
        return coordination;
    }

    /** The last command. */
    Command command() {
        return command;
    }

    Position position() {
        return new Position(slot);
    }

    Instant at() {
        return Instant.ofEpochSecond(slot, slot * 1_000_000 % 1_000_000_000);
    }

    @Override
    public String toString() {
        return "seed " + seed + " position " + slot + ": " + command;
    }
}
