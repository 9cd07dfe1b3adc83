package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.synod.api.LongestWaits;
import dev.synod.api.LongestWaits.TimedWait;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.service.explanation.Viewer;
import dev.synod.service.explanation.Viewer.ReadAccess;
import dev.synod.service.explanation.WaitFacts;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who has waited longest, and what does this session wait for? */
class LongestWaitsTest {

    private final People people = new People();
    private final String a = people.session("a");
    private final String b = people.session("b");
    private final String c = people.session("c");

    /** b has waited for the ledger for 8 seconds; c for the audit for 5, and for the ledger for none. */
    @BeforeEach
    void queue() {
        people.ask("ledger", a, "exclusive");
        people.ask("audit", b, "exclusive");
        people.ask("ledger", b, "exclusive");
        people.advance(Duration.ofSeconds(3));
        people.ask("audit", c, "exclusive");
        people.advance(Duration.ofSeconds(5));
        people.ask("ledger", c, "exclusive");
    }

    private LongestWaits waits(Optional<String> session, String limit, ReadAccess access) {
        var service = people.explanations(people.table().president());
        return people.done(service.waits(session, Optional.of(limit), access, people.request()));
    }

    private long seconds(TimedWait wait) {
        return Duration.between(wait.since(), people.now()).toSeconds();
    }

    @Test
    void eachLockHasItsLongestWait() {
        assertThat(waits(Optional.empty(), "10", ReadAccess.ALL).waits())
                .extracting(TimedWait::lock, TimedWait::session, this::seconds, TimedWait::queueLength)
                .containsExactly(tuple("ledger", b, 8L, 2), tuple("audit", c, 5L, 1));
        assertThat(waits(Optional.empty(), "1", ReadAccess.ALL)).satisfies(first -> {
            assertThat(first.waits()).singleElement().extracting(TimedWait::heldBy).isEqualTo(Optional.of(a));
            assertThat(first.total()).isEqualTo(2);
        });
    }

    @Test
    void aSessionHasAllItsWaitsAndNotItsHolds() {
        assertThat(waits(Optional.of(c), "10", ReadAccess.ALL).waits())
                .extracting(TimedWait::lock, TimedWait::queuePosition, this::seconds)
                .containsExactly(tuple("audit", 1, 5L), tuple("ledger", 2, 0L));
        assertThat(waits(Optional.of(a), "10", ReadAccess.ALL).waits()).isEmpty();
    }

    @Test
    void aLockThatTheCallerMayNotReadIsLeftOut() {
        var readable = waits(Optional.empty(), "10", subject -> subject.name().equals("audit"));

        assertThat(readable.waits()).extracting(TimedWait::lock).containsExactly("audit");
        assertThat(readable.total()).isOne();
    }

    @Test
    void aWaitWhoseEventIsDeletedLastedLongerThanTheOldestEvent() {
        var read = people.table().president().readLocally(state ->
                WaitFacts.of(state, Optional.of(SessionId.parse(b))));
        var facts = ((Answer.Done<WaitFacts>) people.table().wait(read)).value();
        var trimmed = new WaitFacts(facts.waits(), facts.events().subList(3, 5));

        assertThat(trimmed.longest(10, new Viewer(people.now(), ReadAccess.ALL)).waits())
                .extracting(TimedWait::exact, this::seconds)
                .containsExactly(tuple(false, 5L));
    }
}
