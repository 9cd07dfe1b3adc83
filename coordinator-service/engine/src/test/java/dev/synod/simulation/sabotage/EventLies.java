package dev.synod.simulation.sabotage;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PublishId;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.SourceName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.Coordinator;
import dev.synod.simulation.history.Operation.Result.SawEvents;
import dev.synod.simulation.history.Operation.Result.SawTogether;
import dev.synod.simulation.world.Chance;
import dev.synod.simulation.world.Machine;
import dev.synod.simulation.world.Wiring;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Lies about events, about several locks at once, and about runs. */
final class EventLies {

    private EventLies() {}

    // ---- what nodes are asked

    private static Wiring asking(UnaryOperator<Command> changed) {
        return new Wiring() {
            @Override
            public Coordinator door(Machine machine, Coordinator honest) {
                return new DoorAround(honest) {
                    @Override
                    public CompletableFuture<Answer<Outcome>> submit(Command command, Duration within) {
                        return super.submit(changed.apply(command), within);
                    }
                };
            }
        };
    }

    /** Nobody's clock learns from a context. */
    static Wiring forgetsContexts(long seed) {
        return asking(command -> command instanceof Command.WithContext knowing ? knowing.command() : command);
    }

    /** A client that sends its context is taken to know all contexts that any client ever sent. */
    static Wiring gossips(long seed) {
        CausalContext[] all = {CausalContext.EMPTY};
        return asking(command -> {
            if (!(command instanceof Command.WithContext(CausalContext context, Command known))) {
                return command;
            }
            CausalContext before = all[0];
            // What a client makes up, nodes refuse, and with it all that came along.
            all[0] = context.lamport().time() == 0 ? before : before.merge(context);
            return new Command.WithContext(context.merge(before), known);
        });
    }

    /** A key is left out: each try publishes. */
    static Wiring forgetsKeys(long seed) {
        return asking(EventLies::withoutKey);
    }

    private static Command withoutKey(Command command) {
        return switch (command) {
            case Command.WithContext(CausalContext context, Command known) ->
                new Command.WithContext(context, withoutKey(known));
            case Command.Publish publish ->
                new Command.Publish(publish.session(), publish.topic(), publish.drafts(), Optional.empty());
            case Command other -> other;
        };
    }

    /** A number is remembered only in the session, so another sender's repetition is stored again. */
    static Wiring forgetsSources(long seed) {
        return asking(command -> command instanceof Command.PublishOnce(var publish, PublishId.OfSource id)
                ? new Command.PublishOnce(publish, new PublishId.OfSource(
                        new SourceName("of-" + publish.session().opened()), id.number(), id.mark()))
                : command);
    }

    /** A lane's number is left out: each try publishes. */
    static Wiring forgetsLanes(long seed) {
        return asking(command ->
                command instanceof Command.PublishOnce(var publish, PublishId.InLane id) ? publish : command);
    }

    /** No cursor holds its unread events. */
    static Wiring trimsUnread(long seed) {
        return asking(command -> command instanceof Command.PutCursor put
                ? new Command.SetCursor(put, Optional.of(false), Optional.empty(), Optional.empty(), Optional.empty())
                : command);
    }

    // ---- what clients are told

    private static Wiring telling(BiFunction<Command, Outcome, Outcome> changed) {
        return new Wiring() {
            @Override
            public Coordinator door(Machine machine, Coordinator honest) {
                return new DoorAround(honest) {
                    @Override
                    public CompletableFuture<Answer<Outcome>> submit(Command command, Duration within) {
                        return super.submit(command, within).thenApply(answer -> EventLies.changed(
                                answer, outcome -> changed.apply(command, outcome)));
                    }
                };
            }
        };
    }

    private static <T> Answer<T> changed(Answer<T> answer, UnaryOperator<T> change) {
        return answer instanceof Answer.Done<T>(T value, var position, var known)
                ? new Answer.Done<>(change.apply(value), position, known)
                : answer;
    }

    /** Every publisher is told that its events were the first of all. */
    static Wiring countsFromOne(long seed) {
        return telling((command, outcome) -> outcome instanceof Outcome.Published(List<StampedEvent> events)
                ? new Outcome.Published(events.stream().map(EventLies::first).toList())
                : outcome);
    }

    private static StampedEvent first(StampedEvent event) {
        CausalStamp stamp = event.stamp();
        return with(event, event.content(), new CausalStamp(stamp.process(), new LamportClock(1), stamp.vector()));
    }

    private static StampedEvent with(StampedEvent event, EventContent content, CausalStamp stamp) {
        return new StampedEvent(
                event.id(),
                event.topic(),
                event.sequence(),
                event.type(),
                event.key(),
                content,
                event.position(),
                event.causes(),
                stamp,
                event.publishedAt());
    }

    /** A client that asks for a run is told that it has the run, although another has it. */
    static Wiring runsTwice(long seed) {
        return telling((command, outcome) -> {
            boolean has = outcome instanceof Outcome.AlreadyClaimed(Optional<RunView> run)
                    && run.filter(one -> one.state() instanceof RunView.State.Claimed).isPresent();
            return has && command instanceof Command.ClaimRun claim
                    ? new Outcome.RunFound(asClaimed(claim, ((Outcome.AlreadyClaimed) outcome).run().orElseThrow()))
                    : outcome;
        });
    }

    private static RunView asClaimed(Command.ClaimRun claim, RunView run) {
        return new RunView(
                run.job(),
                run.firing(),
                run.state(),
                claim.runner(),
                claim.session(),
                run.attempt(),
                run.maxAttempts(),
                run.claimed(),
                run.claimedAt(),
                0);
    }

    // ---- what readers are shown

    interface Retelling {
        Object retold(Object value);
    }

    static Wiring reading(Retelling retelling) {
        return new Wiring() {
            @Override
            public Coordinator door(Machine machine, Coordinator honest) {
                return new DoorAround(honest) {
                    @Override
                    @SuppressWarnings("unchecked") // what is told instead is of the type of what was read
                    public <T> CompletableFuture<Answer<T>> read(
                            Function<CoordinationState, T> query, Duration within) {
                        return super.read(query, within).thenApply(answer -> EventLies.changed(
                                answer, value -> value == null ? value : (T) retelling.retold(value)));
                    }
                };
            }
        };
    }

    private static Wiring readingEvents(long seed, UnaryOperator<List<StampedEvent>> changed) {
        Chance chance = new Chance(seed, Chance.Concern.SABOTAGE, 0);
        return reading(value -> value instanceof SawEvents seen && seen.events().size() > 2 && chance.happens(0.1)
                ? new SawEvents(seen.topic(), seen.after(), seen.limit(), changed.apply(seen.events()))
                : value);
    }

    /** Now and then a reader is shown something that nobody has said. */
    static Wiring inventsEvents(long seed) {
        return readingEvents(seed, events -> {
            List<StampedEvent> invented = new ArrayList<>(events);
            invented.set(1, with(events.get(1), EventContent.Json.of("\"never\""), events.get(1).stamp()));
            return invented;
        });
    }

    /** Now and then a topic ends earlier for its reader than it does. */
    static Wiring losesEvents(long seed) {
        return readingEvents(seed, events -> events.subList(0, events.size() - 2));
    }

    /** Now and then a reader is not shown one of the events in the middle. */
    static Wiring skipsEvents(long seed) {
        return readingEvents(seed, events -> {
            List<StampedEvent> fewer = new ArrayList<>(events);
            fewer.remove(1);
            return fewer;
        });
    }

    /** A hold of several locks is shown without one of them. */
    static Wiring showsSomeOfSeveral(long seed) {
        return reading(value -> {
            if (!(value instanceof SawTogether seen) || seen.holds().isEmpty()) {
                return value;
            }
            MultiHoldView hold = seen.holds().get(0);
            MultiHoldView.Share lacking = hold.locks().get(hold.locks().size() - 1);
            return new SawTogether(
                    seen.locks().stream()
                            .map(lock -> lock.name().equals(lacking.lock()) ? without(lock, hold) : lock)
                            .toList(),
                    seen.holds());
        });
    }

    private static LockView without(LockView lock, MultiHoldView gone) {
        List<HoldView> holders = lock.holders().stream()
                .filter(hold -> !hold.hold().equals(gone.hold()))
                .toList();
        return new LockView(lock.name(), holders, lock.waiting(), lock.withheld());
    }

    /** Of two queues in which the same holds wait, one is shown the other way round. */
    static Wiring crossesQueues(long seed) {
        return reading(value -> {
            if (!(value instanceof SawTogether seen)) {
                return value;
            }
            Set<Object> before = new HashSet<>();
            List<LockView> locks = new ArrayList<>();
            for (LockView lock : seen.locks()) {
                Set<Object> waiting = lock.waiting().stream().map(HoldView::hold).collect(Collectors.toSet());
                boolean crossed = waiting.stream().filter(before::contains).count() > 1;
                locks.add(
                        crossed
                                ? new LockView(lock.name(), lock.holders(), lock.waiting().reversed(), lock.withheld())
                                : lock);
                before.addAll(waiting);
            }
            return new SawTogether(locks, seen.holds());
        });
    }
}
