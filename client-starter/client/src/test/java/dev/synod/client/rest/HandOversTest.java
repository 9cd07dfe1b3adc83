package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.rest.ApiRequest.Method;
import dev.synod.client.rest.HandOvers.Way;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which hold waits in the process for the release before it, and which must ask the cluster itself? */
@Timeout(30)
class HandOversTest {

    private static final Duration NEVER = Duration.ofHours(1);

    private final HandOvers handOvers = new HandOvers(NEVER, NEVER);

    private static ApiRequest again(String hold) {
        return new ApiRequest(
                Method.PUT, "/{hold}", List.of(hold), Optional.empty(), Optional.empty(), NEVER, NEVER, NEVER);
    }

    private Optional<HttpAnswer> queued(String hold, long position, int inQueue, Duration left) {
        return handOvers.await(new HandOvers.Queued("ledger", hold, position, inQueue, again(hold)), left);
    }

    private void hold(String hold) {
        handOvers.enter("ledger", hold);
        handOvers.granted("ledger", hold);
    }

    @Test
    void aReleaseTakesAlongTheHoldThatTheClusterHasQueuedFirst() throws Exception {
        hold("holder");
        assertThat(handOvers.enter("ledger", "second")).isEqualTo(Way.TOGETHER);
        assertThat(handOvers.enter("ledger", "first")).isEqualTo(Way.WITH_RELEASE);
        var second = RequestWindowTest.waiting(() -> queued("second", 9, 2, NEVER));
        var first = RequestWindowTest.waiting(() -> queued("first", 8, 1, NEVER));

        var next = handOvers.leave("ledger", "holder").orElseThrow();
        next.answer().complete(Optional.empty());

        assertThat(next.request()).isEqualTo(again("first"));
        assertThat(first.get()).isEmpty();
        var last = handOvers.leave("ledger", "first").orElseThrow();
        assertThat(second).isNotDone();
        last.answer().complete(Optional.empty());
        assertThat(handOvers.enter("ledger", "later")).isEqualTo(Way.TOGETHER);
    }

    @Test
    void aHoldBehindAnotherProcessAsksAtOnceAndLaterOnesGoAlone() {
        assertThat(handOvers.enter("ledger", "first")).isEqualTo(Way.TOGETHER);

        assertThat(queued("first", 8, 1, NEVER)).isEmpty();

        assertThat(handOvers.enter("ledger", "later")).isEqualTo(Way.ALONE);
        assertThat(handOvers.enter("till", "other")).isEqualTo(Way.TOGETHER);
    }

    /** Its request may have overtaken the other one. */
    @Test
    void aHoldDoesNotWaitForOneWhosePlaceIsUnknown() {
        handOvers.enter("ledger", "unknown");
        handOvers.enter("ledger", "queued");

        assertThat(queued("queued", 8, 1, NEVER)).isEmpty();
    }

    @Test
    void aHoldWhoseTimeIsOverIsNotTakenAlong() {
        hold("holder");
        handOvers.enter("ledger", "tired");

        assertThat(queued("tired", 8, 1, Duration.ofMillis(1))).isEmpty();

        assertThat(handOvers.leave("ledger", "holder")).isEmpty();
    }

    @Test
    void aHolderThatHasLostItsLockCountsOnlyUntilTheNextGrant() {
        hold("lost");
        hold("next");
        handOvers.leave("ledger", "next");
        handOvers.enter("ledger", "queued");

        assertThat(queued("queued", 8, 1, NEVER)).isEmpty();
    }
}
