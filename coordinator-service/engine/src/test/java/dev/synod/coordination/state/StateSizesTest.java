package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Does the state count its entries by kind? */
class StateSizesTest {

    private final Play play = new Play();

    @Test
    void holdsThatWaitAreCountedApartFromThoseThatHaveTheirLock() {
        assertThat(play.coordination.sizes()).isEqualTo(new StateSizes(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0));
        var mine = play.open("mine");
        var other = play.open("other");
        play.ask(Ask.of("ledger", "a").in(mine));
        play.ask(Ask.of("ledger", "b").in(other).queued());
        play.ask(Ask.of("ledger", "c").in(other).queued());
        play.ask(Ask.of("till", "a").in(mine));
        play.enter("x", mine, 0);
        play.enter("y", other, 0);

        // Events: two sessions, two grants, two waits, two candidates and a leader; in three topics.
        long eventBytes = play.coordination.sizes().eventBytes();
        assertThat(play.coordination.sizes()).isEqualTo(new StateSizes(2, 2, 2, 2, 1, 2, 0, 3, 9, eventBytes, 0));
        assertThat(eventBytes).isBetween(9 * 330L, play.coordination.memory().used() - 1);

        play.close(mine);

        assertThat(play.coordination.sizes())
                .extracting(StateSizes::sessions, StateSizes::locks, StateSizes::holds, StateSizes::waiting)
                .containsExactly(1, 1, 1, 1);
    }
}
