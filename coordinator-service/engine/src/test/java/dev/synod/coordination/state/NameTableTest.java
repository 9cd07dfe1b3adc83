package dev.synod.coordination.state;

import static dev.synod.coordination.NameUse.Kind.ELECTION;
import static dev.synod.coordination.NameUse.Kind.JOB;
import static dev.synod.coordination.NameUse.Kind.SCHEDULE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.SessionId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What sessions mean by their names: ONE_VALUE and REFUSED_FOR_CAUSE. */
class NameTableTest {

    private static final Outcome DONE = new Outcome.Done();
    private static final NameUse OF_BILLING = new NameUse(JOB, "cleanup", "billing");
    private static final NameUse OF_SHIPPING = new NameUse(JOB, "cleanup", "shipping");

    private final Play play = new Play();
    private final SessionId p = play.open("p");
    private final SessionId q = play.open("q");
    private final SessionId r = play.open("r");

    private Outcome use(SessionId session, NameUse... uses) {
        return play.say(new Command.UseNames(session, List.of(uses)));
    }

    private static NameUse.Conflict conflict(SessionId refused, NameUse wanted, SessionId first, NameUse used) {
        return new NameUse.Conflict(new NameUse.By(refused, wanted), new NameUse.By(first, used));
    }

    @Test
    void anotherValueIsRefusedUntilTheLastSessionWithTheFirstHasEnded() {
        assertThat(use(q, OF_BILLING)).isEqualTo(DONE);
        assertThat(use(p, OF_BILLING)).isEqualTo(DONE);

        assertThat(use(r, OF_SHIPPING)).isEqualTo(new Outcome.NameInUse(conflict(r, OF_SHIPPING, p, OF_BILLING)));
        play.close(p);
        assertThat(use(r, OF_SHIPPING)).isEqualTo(new Outcome.NameInUse(conflict(r, OF_SHIPPING, q, OF_BILLING)));
        play.expire(q);
        assertThat(use(r, OF_SHIPPING)).isEqualTo(DONE);
    }

    @Test
    void eachUseOfARequestIsDecidedByItself() {
        var election = new NameUse(ELECTION, "cleanup", "shipping");
        use(p, OF_BILLING);

        assertThat(use(q, OF_SHIPPING, election))
                .isEqualTo(new Outcome.NameInUse(conflict(q, OF_SHIPPING, p, OF_BILLING)));
        assertThat(use(r, new NameUse(ELECTION, "cleanup", "billing"))).isInstanceOf(Outcome.NameInUse.class);
    }

    @Test
    void twoSessionsThatChangeTheirScheduleDoNotBlockEachOther() {
        var hourly = new NameUse(SCHEDULE, "cleanup", "hourly");
        var daily = new NameUse(SCHEDULE, "cleanup", "daily");
        use(p, hourly);
        use(q, hourly);

        assertThat(use(p, daily)).isInstanceOf(Outcome.NameInUse.class);
        assertThat(use(q, daily)).isEqualTo(DONE);
        assertThat(use(p, daily)).isEqualTo(DONE);
    }

    @Test
    void aRefusalIsShownWhileBothSessionsLiveAndBlocksNobody() {
        use(p, OF_BILLING);
        use(q, OF_SHIPPING);

        assertThat(use(r, OF_BILLING)).isEqualTo(DONE);
        assertThat(CoordinationState.read(ByteBuffer.wrap(play.coordination.write())).nameConflicts(10))
                .containsExactly(conflict(q, OF_SHIPPING, p, OF_BILLING));
        play.close(p);
        play.close(r);
        assertThat(play.coordination.nameConflicts(10)).isEmpty();
    }

    @Test
    void aSessionThatHasEndedUsesNothing() {
        play.close(p);

        assertThat(use(p, OF_BILLING)).isInstanceOf(Outcome.SessionEnded.class);
        assertThat(use(q, OF_SHIPPING)).isEqualTo(DONE);
    }

    @Test
    void aSessionHasALimit() {
        var most = IntStream.range(0, NameUse.MOST).mapToObj(i -> new NameUse(JOB, "job-" + i, "billing"));
        assertThat(use(p, most.toArray(NameUse[]::new))).isEqualTo(DONE);

        assertThat(use(p, OF_BILLING)).isInstanceOf(Outcome.QuotaReached.class);
        assertThat(use(p, new NameUse(JOB, "job-7", "billing"))).as("a repetition").isEqualTo(DONE);
    }

    @Test
    void aFullStateTakesOnlyRepetitions() {
        use(p, OF_BILLING);
        play.say(new Command.SetMemoryLimit(1));

        assertThat(use(q, OF_BILLING)).isInstanceOf(Outcome.QuotaReached.class);
        assertThat(use(p, OF_BILLING)).isEqualTo(DONE);
        assertThat(use(q)).isEqualTo(DONE);
    }
}
