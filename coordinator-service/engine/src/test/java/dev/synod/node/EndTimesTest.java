package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.Explanation;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.service.InvalidRequestException;
import dev.synod.service.LockService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Holds with an end time in a cluster of three nodes: who ends them, and what people are told. */
class EndTimesTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final People people = new People();
    private final String a = people.session("a", "5s");

    private Hold take(HoldRequest body) {
        return people.done(people.locks().acquire("job", "h", body, people.request()).await());
    }

    private List<Hold> holders() {
        return people.done(people.locks().lock("job", people.request()).await()).holders();
    }

    private Explanation.Reason why() {
        return people.whyLock("job").reasons().getFirst();
    }

    @Test
    void thePresidentHandsTheLockToAWaiterAtTheEndTime() {
        var hold = take(HoldRequest.keptFor(MINUTE, a));
        var waiter = people.ask("job", people.session("b"), "exclusive");
        assertThat(hold.keptUntil()).isEqualTo(hold.grantedAt().map(at -> at.plus(MINUTE)));

        people.advance(MINUTE.minus(SECOND));
        assertThat(holders()).containsExactly(hold);
        assertThat(why().text()).contains("lockAtMostFor", "Its session has ended");
        people.advance(SECOND.plus(SECOND));

        assertThat(holders()).extracting(Hold::hold).containsExactly(waiter.hold());
        assertThat(people.whyLock("job").reasons().getLast().text()).contains("its end time was over");
    }

    @Test
    void aHoldThatNobodyTakesOverIsRemoved() {
        take(HoldRequest.keptFor(Duration.ofHours(1), a));
        var release = new LockService.Shortening(Optional.empty(), "20s");
        people.done(people.locks().shorten("job", "h", release, people.request()).await());
        assertThat(holders().getFirst().released()).contains(true);
        assertThat(why().text()).contains("lockAtLeastFor");
        assertThat(why().remedy().orElseThrow()).contains("synod locks break job");

        people.advance(Duration.ofSeconds(21));

        assertThat(holders()).isEmpty();
    }

    @Test
    void suchAHoldCannotWait() {
        assertThatThrownBy(() -> take(HoldRequest.keptFor(MINUTE, a).withWait(SECOND)))
                .isInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("keepFor");
    }
}
