package dev.synod.simulation.verdict;

import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.DecreeReader;
import dev.synod.node.DecreeReader.Reading;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.Decree;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.paxos.SnapshotMetadata;
import dev.synod.simulation.history.Owners;
import dev.synod.simulation.law.Ledger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The chosen ledger, read as commands, with the instants from which on each was chosen together with all before it. */
final class Chronicle {

    private final List<Entry> entries = new ArrayList<>();
    private final Map<Position, Entry> byPosition = new HashMap<>();

    /** The positions after which the state of a log in a database has begun again. */
    private final Set<Position> beginnings = new HashSet<>();

    private final Owners owners = new Owners();
    private final Slot first;
    private final Configuration founding;
    private final int alpha;

    /**
     * One slot.
     *
     * @param decree chosen there
     * @param reading empty for decrees that change nothing
     * @param instant from which on the ledger is chosen through this slot
     * @param moment the same, as a moment
     */
    record Entry(Position position, Decree decree, Optional<Reading> reading, long instant, long moment) {

        Optional<Command> command() {
            return reading.map(Reading::command);
        }

        /** Without what its sender knew. */
        Optional<Command> meant() {
            return command()
                    .map(command -> command instanceof Command.WithContext knowing ? knowing.command() : command);
        }
    }

    /** A slot replayed on a fresh state. */
    record Replayed(Entry entry, Optional<ApplyResult> applied, CoordinationState state) {

        Optional<Outcome> outcome() {
            return applied.map(ApplyResult::outcome);
        }
    }

    private Chronicle(Slot first, Configuration founding, int alpha) {
        this.first = first;
        this.founding = founding;
        this.alpha = alpha;
    }

    static Chronicle of(Ledger ledger) {
        Chronicle chronicle = new Chronicle(
                ledger.first(), ledger.electorates().in(ledger.first()), ledger.electorates().alpha());
        long instant = 0;
        long moment = 0;
        for (long number = ledger.first().number(); number <= ledger.prefix().number(); number++) {
            Ledger.Choice choice = ledger.chosen(new Slot(number));
            instant = Math.max(instant, choice.instant());
            moment = Math.max(moment, choice.moment());
            Optional<Reading> reading = choice.decree() instanceof Decree.Payload payload
                    ? DecreeReader.read(
                            payload, ledger.electorates().in(new Slot(number)).level())
                    : Optional.empty();
            chronicle.add(new Entry(new Position(number), choice.decree(), reading, instant, moment));
        }
        return chronicle;
    }

    /** The steps of a log in a database. Their positions have gaps. */
    static Chronicle of(List<LogVerdict.Step> steps) {
        var founding = Configuration.founding(new TreeMap<>(Map.of(new NodeId(1), "database")));
        var first = new Slot(steps.getFirst().position().number() + 1);
        Chronicle chronicle = new Chronicle(first, founding.raisedTo(FeatureLevel.NEWEST), 1);
        for (var step : steps.subList(1, steps.size())) {
            var reading = step.command().flatMap(payload -> DecreeReader.read(payload, FeatureLevel.NEWEST));
            var decree = step.command().map(Decree.class::cast).orElseGet(Decree.NoOp::new);
            chronicle.add(new Entry(step.position(), decree, reading, step.instant(), step.moment()));
            if (step.command().isEmpty()) {
                chronicle.beginnings.add(step.position());
            }
        }
        return chronicle;
    }

    private void add(Entry entry) {
        entries.add(entry);
        byPosition.put(entry.position(), entry);
        entry.meant().ifPresent(command -> {
            if (command instanceof Command.Acquire acquire) {
                note(acquire.owner(), entry.position(), new Named(acquire.lock(), acquire.hold()));
            } else if (command instanceof Command.AcquireMany acquire) {
                note(acquire.owner(), entry.position(), new Named(acquire.hold(), acquire.hold()));
            } else if (command instanceof Command.EnterElection enter) {
                note(enter.owner(), entry.position(), new Named(enter.election(), enter.candidate()));
            }
        });
    }

    private record Named(Record thing, Record name) {}

    private void note(Owner owner, Position position, Named named) {
        if (owner instanceof Owner.OwnSession own) {
            owners.note(new SessionId(own.process(), position), named.thing(), named.name());
        }
    }

    List<Entry> entries() {
        return entries;
    }

    Owners owners() {
        return owners;
    }

    Optional<Entry> at(Position position) {
        return Optional.ofNullable(byPosition.get(position));
    }

    /** The position of a node that has begun the ledger, and has applied nothing. */
    long beforeFirst() {
        return first.before().number();
    }

    /** Plays the ledger on a fresh state and shows it after each slot. */
    CoordinationState replay(Consumer<Replayed> after) {
        return replay((entry, state) -> {}, after);
    }

    /** The same, and shows before each slot what is to come. */
    CoordinationState replay(BiConsumer<Entry, CoordinationState> before, Consumer<Replayed> after) {
        CoordinationState state = new CoordinationState();
        if (beforeFirst() > 0) {
            state.beginCluster(new Position(first.number()));
        }
        SnapshotMetadata known = SnapshotMetadata.of(founding).raised(first.before(), founding);
        for (Entry entry : entries) {
            before.accept(entry, state);
            if (beginnings.contains(entry.position())) {
                state.beginCluster(new Position(entry.position().number() + 1), CoordinationState.DueWork.KEPT);
            }
            if (known.through().number() < entry.position().number() - 1) {
                known = known.raised(new Slot(entry.position().number() - 1), founding);
            }
            Optional<ApplyResult> applied = DecreeReader.enact(state, known, entry.decree());
            known = known.with(entry.decree(), alpha);
            after.accept(new Replayed(entry, applied, state));
        }
        return state;
    }
}
