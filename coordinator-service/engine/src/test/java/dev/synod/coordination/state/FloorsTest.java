package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.Relation;
import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.event.EventLimits;
import dev.synod.coordination.event.TopicTable;
import dev.synod.coordination.name.Position;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Contexts that have room for two or three processes, beside the same history with room for all. Spec: {@code
 * CausalClocks.tla}, {@code SAFE_SIDE}, {@code LINEAR}, {@code NO_MORE_THAN_THAT}.
 */
@Tag("long")
class FloorsTest {

    private static final int STEPS = 500;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 60);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void neverLoseOrder(long seed) {
        new Pair(seed).walk();
    }

    @Test
    void loseConcurrencyAndNothingElse() {
        int compared = 0;
        int lost = 0;
        for (long seed = 1; seed <= 20; seed++) {
            var pair = new Pair(seed);
            pair.walk();
            compared += pair.pairs;
            lost += pair.lost;
        }
        assertThat(compared).isGreaterThan(50_000);
        assertThat(lost).as("events that are said to be before, though they were concurrent").isPositive();
    }

    private static CoordinationState state(int characters) {
        return new CoordinationState(Small.quotas(12, 5, 11, 3, 2, 7, 3, 1)
                .with(new Quotas.OfRuns(2, 2))
                .with(new EventLimits(6, 1 << 20, 1L << 40, 5, 3, characters, 2, 100)));
    }

    /** Two states. The clients of each send the contexts that this state has told them. */
    private static final class Pair {

        private final CoordinationState roomy = state(CausalContext.MOST_CHARACTERS);
        private final CoordinationState narrow = state(26);
        private final RandomCommands toRoomy;
        private final RandomCommands toNarrow;
        private final long seed;
        /** All events ever, also those that can no longer be seen: an archive has them. */
        private final List<StampedEvent> exact = new ArrayList<>();
        private final List<StampedEvent> floored = new ArrayList<>();
        private long slot;
        private int pairs;
        private int lost;

        Pair(long seed) {
            this.seed = seed;
            toRoomy = new RandomCommands(seed);
            toNarrow = new RandomCommands(seed);
        }

        void walk() {
            while (slot < STEPS) {
                slot++;
                Command exact = toRoomy.next(slot);
                Command floored = toNarrow.next(slot);
                ApplyResult one = apply(roomy, toRoomy, exact);
                ApplyResult other = apply(narrow, toNarrow, floored);
                if (one.outcome() instanceof Outcome.NoSuchEvent && other.outcome() instanceof Outcome.Published) {
                    return; // a floor covers the cause; from here on, the two histories differ
                }
                if (!one.outcome().getClass().equals(other.outcome().getClass())) {
                    fail(where() + one.outcome() + " and " + other.outcome() + " to " + floored);
                }
                narrow.check();
                isTakenBack(other.context());
                compare();
            }
        }

        private ApplyResult apply(CoordinationState state, RandomCommands commands, Command command) {
            ApplyResult applied = state.apply(new Position(slot), Instant.ofEpochSecond(slot), command);
            state.sessions("", "", 100).stream()
                    .filter(session -> session.id().opened().number() == slot)
                    .forEach(session -> commands.heardOf(session.id()));
            state.topics().eventsAfter("", new Position(slot - 1), 1_000).forEach(commands::heardOf);
            return applied;
        }

        /** The service accepts what it has told. */
        private void isTakenBack(CausalContext told) {
            assertThat(narrow.objection(told)).as(where()).isEmpty();
            assertThat(told.atMost(told.lamport())).isEqualTo(told);
            assertThat(told.lamport().time()).isLessThanOrEqualTo(narrow.highestLamport());
            assertThat(told.vector().length()).isLessThanOrEqualTo(26);
        }

        private void compare() {
            int compared = exact.size();
            exact.addAll(published(roomy.topics()));
            floored.addAll(published(narrow.topics()));
            assertThat(floored).as(where()).hasSameSizeAs(exact);
            for (int later = compared; later < exact.size(); later++) {
                assertThat(floored.get(later).id()).as(where()).isEqualTo(exact.get(later).id());
                for (int earlier = 0; earlier < later; earlier++) {
                    Relation truth = exact.get(earlier).stamp().relation(exact.get(later).stamp());
                    Relation told = floored.get(earlier).stamp().relation(floored.get(later).stamp());
                    pairs++;
                    if (told != truth) {
                        lost++;
                        boolean isCovered = floored.get(earlier).stamp().lamport().time()
                                <= floored.get(later).stamp().vector().floor();
                        if (truth != Relation.CONCURRENT || told != Relation.BEFORE || !isCovered) {
                            fail(where() + floored.get(earlier) + " is " + truth + ", not " + told + " "
                                    + floored.get(later));
                        }
                    }
                }
            }
        }

        private List<StampedEvent> published(TopicTable topics) {
            return topics.eventsAfter("", new Position(slot - 1), 10_000);
        }

        private String where() {
            return "seed " + seed + " position " + slot + ": ";
        }
    }
}
