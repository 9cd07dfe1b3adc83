package dev.synod.simulation.history;

import dev.synod.coordination.Command;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.simulation.history.Operation.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The token of each hold, as clients were shown it. */
public final class Tokens {

    private static final long SEVERAL = -1;

    private final Map<Key, Long> tokens = new HashMap<>();

    private record Key(LockName lock, HoldName hold) {}

    public Tokens(List<Operation> operations) {
        for (Operation operation : operations) {
            operation.result().ifPresent(this::note);
        }
        for (Operation operation : operations) {
            if (operation.result().filter(result -> result instanceof Result.Came(Outcome.Done done)).isPresent()) {
                operation.meant().ifPresent(this::noteUsed);
            }
        }
        noteUnseenGrants(operations);
    }

    /** A name that was asked for twice may have had a second grant, of which only a refused release tells. */
    private void noteUnseenGrants(List<Operation> operations) {
        var asked = operations.stream()
                .flatMap(operation -> operation.meant().stream())
                .flatMap(Tokens::askedFor)
                .collect(Collectors.groupingBy(key -> key, Collectors.counting()));
        var shown = Set.copyOf(tokens.values());
        for (Operation operation : operations) {
            if (operation.result().orElse(null) instanceof Result.Came(Outcome.StaleToken(var current))
                    && current.filter(token -> !shown.contains(token.number())).isPresent()) {
                tokens.replaceAll((key, token) ->
                        asked.getOrDefault(key, 0L) > 1 && releases(operation, key) ? SEVERAL : token);
            }
        }
    }

    private static Stream<Key> askedFor(Command command) {
        return switch (command) {
            case Command.Acquire one -> Stream.of(new Key(one.lock(), one.hold()));
            case Command.AcquireMany many -> many.locks().stream().map(part -> new Key(part.lock(), many.hold()));
            default -> Stream.empty();
        };
    }

    private static boolean releases(Operation operation, Key key) {
        return switch (operation.meant().orElse(null)) {
            case Command.Release one -> key.equals(new Key(one.lock(), one.hold()));
            case Command.ReleaseMany many -> key.hold().equals(many.hold());
            case null, default -> false;
        };
    }

    /** A client may also have learned the token with which it releases by waiting. Then the name was used before. */
    private void noteUsed(Command command) {
        switch (command) {
            case Command.Release(var lock, var hold, var token) -> token.ifPresent(used -> tokens.computeIfPresent(
                    new Key(lock, hold), (key, shown) -> shown == used.number() ? shown : SEVERAL));
            case Command.ReleaseMany(var hold, var token) -> token.ifPresent(used -> tokens.replaceAll((key, shown) ->
                    !key.hold().equals(hold) || shown == used.number() ? shown : SEVERAL));
            default -> {} // names no token
        }
    }

    private void note(Result result) {
        if (result instanceof Result.Came(Outcome.Held(HoldView hold))) {
            note(hold);
        } else if (result instanceof Result.Came(Outcome.ManyHeld(MultiHoldView many))) {
            many.locks().forEach(part -> note(
                    new HoldView(part.lock(), many.hold(), many.session(), part.mode(), many.state())));
        } else if (result instanceof Result.Came(Outcome.LocksUnavailable unavailable)) {
            unavailable.locks().forEach(occupied -> occupied.holders().forEach(this::note));
        } else if (result instanceof Result.SawTogether seen) {
            seen.locks().forEach(lock -> lock.holders().forEach(this::note));
        } else if (result instanceof Result.Came(Outcome.LockUnavailable unavailable)) {
            unavailable.holders().forEach(this::note);
        } else if (result instanceof Result.SawLock seen) {
            seen.lock().holders().forEach(this::note);
        } else if (result instanceof Result.SawHold seen) {
            note(seen.hold());
        }
    }

    private void note(HoldView hold) {
        if (hold.state() instanceof HoldView.State.Held held) {
            long token = held.token().number();
            tokens.merge(new Key(hold.lock(), hold.hold()), token, (one, other) -> one.equals(other) ? one : SEVERAL);
        }
    }

    /** The token with which a hold is granted; 0 where nobody was shown it, or the name was used more than once. */
    long of(LockName lock, HoldName hold) {
        return Math.max(0, tokens.getOrDefault(new Key(lock, hold), 0L));
    }
}
