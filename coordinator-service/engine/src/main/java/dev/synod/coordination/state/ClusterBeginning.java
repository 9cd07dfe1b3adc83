package dev.synod.coordination.state;

import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Stores where the cluster began, if its founding skipped positions. */
final class ClusterBeginning implements StateSection {

    /** Each restore at level 11 has passed a multiple of this, and nothing else does. */
    private static final long GENERATION = 1_000_000_000_000L;

    private Optional<FirstPositions> stored = Optional.empty();

    /** @param applied the position of the state so far; {@link Position#ZERO} unless it is restored */
    void begin(Position first, Position applied) {
        stored = Optional.of(applied.equals(Position.ZERO)
                ? FirstPositions.of(List.of(first.number()))
                : firstPositions(applied).restoredAt(first.number()));
    }

    /** Of a cluster that was founded at level 11, they follow from its position. */
    FirstPositions firstPositions(Position applied) {
        long restored = applied.number() / GENERATION * GENERATION;
        return stored.orElseGet(() -> restored == 0 ? FirstPositions.ONE : FirstPositions.ONE.restoredAt(restored));
    }

    /** Returns whether a session was opened before the cluster began. Never if that was founded at level 11. */
    boolean isAfter(SessionId session) {
        return stored.isPresent() && session.opened().number() < stored.get().first();
    }

    /** Returns whether the cluster began no later than right after this position. */
    boolean isReachedAt(Position applied) {
        return stored.isEmpty() || stored.get().first() - 1 <= applied.number();
    }

    @Override
    public boolean isEmpty() {
        return stored.isEmpty();
    }

    /** A few numbers, which do not grow with the state. */
    @Override
    public long bytes() {
        return 0;
    }

    @Override
    public void write(Writer out) {
        var all = stored.map(FirstPositions::all).orElse(List.of());
        out.number(all.size());
        all.forEach(out::number);
    }

    @Override
    public void read(Reader in) {
        var all = new ArrayList<Long>();
        for (int left = in.count(); left > 0; left--) {
            all.add(Parts.position(in).number());
        }
        stored = all.isEmpty() ? Optional.empty() : Optional.of(FirstPositions.of(all));
    }
}
