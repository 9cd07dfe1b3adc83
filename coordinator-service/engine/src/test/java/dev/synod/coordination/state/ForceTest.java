package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The events of a forced change name the operator and the reason. */
class ForceTest {

    private static final Optional<String> STUCK = Optional.of("stuck");

    private final Play play = new Play();
    private final SessionId session = play.open("p");

    private void force(Command command) {
        play.say(new Command.Forced("anna", STUCK, command));
    }

    private static Command breaking(String lock) {
        return new Command.BreakLock(new LockName(lock));
    }

    private List<StampedEvent> told(TopicName topic) {
        return play.coordination.topics().events(topic, 0, 100).stream()
                .filter(event -> event.position().equals(play.position()))
                .toList();
    }

    private static void isAnnas(StampedEvent event) {
        assertThat(event.content()).isInstanceOfSatisfying(EventContent.Forced.class, forced -> {
            assertThat(forced.by()).isEqualTo("anna");
            assertThat(forced.reason()).isEqualTo(STUCK);
        });
    }

    @Test
    void aBrokenLockIsToldWithWhoBrokeItButNotWhatItsNextHolderWasGranted() {
        play.ask(Ask.of("ledger", "a").in(session));
        play.ask(Ask.of("ledger", "b").in(session).queued());
        force(breaking("ledger"));

        assertThat(play.holders("ledger")).containsExactly("b");
        assertThat(told(ClusterEvents.LOCKS)).extracting(StampedEvent::type)
                .containsExactly("lock.broken", "lock.granted");
        isAnnas(told(ClusterEvents.LOCKS).getFirst());
        assertThat(told(ClusterEvents.LOCKS).getLast().content()).isInstanceOf(EventContent.OfHold.class);
    }

    @Test
    void aBreakForAnExpiredHolderDoesNotEndItsLockDelay() {
        play.ask(Ask.of("ledger", "a").in(session).delay(Duration.ofSeconds(30)));
        var late = new Command.BreakLock(new LockName("ledger"), Optional.of(play.token("ledger", "a")));
        play.expire(session);

        assertThat(play.say(late)).isEqualTo(new Outcome.StaleToken(Optional.empty()));
        assertThat(play.ask(Ask.of("ledger", "b").in(play.open("q")))).isInstanceOf(Outcome.LockUnavailable.class);
    }

    @Test
    void aLockThatOnlyADelayKeptIsToldOfToo() {
        play.ask(Ask.of("ledger", "a").in(session).delay(Duration.ofSeconds(30)));
        play.expire(session);
        Position since = play.position();
        force(breaking("ledger"));

        assertThat(told(ClusterEvents.LOCKS)).extracting(StampedEvent::type).containsExactly("delay.lifted");
        assertThat(told(ClusterEvents.LOCKS).getFirst().content())
                .isEqualTo(new EventContent.Forced(
                        "anna", STUCK, new EventContent.OfDelay(new LockName("ledger"), since)));
    }

    @Test
    void aTransferredLeadIsToldWithWhoTransferredItAtBothEnds() {
        play.enter("x", session, 0);
        play.enter("y", session, 0);
        force(new Command.TransferLead(new ElectionName("reports"), new CandidateName("y")));

        assertThat(told(ClusterEvents.ELECTIONS)).extracting(StampedEvent::type)
                .containsExactly("leader.revoked", "leader.elected");
        told(ClusterEvents.ELECTIONS).forEach(ForceTest::isAnnas);
    }

    @Test
    void whatNobodyIsNamedForIsToldAsItAlwaysWas() {
        play.ask(Ask.of("ledger", "a").in(session));
        play.breakLock("ledger");

        assertThat(told(ClusterEvents.LOCKS).getFirst().content()).isInstanceOf(EventContent.OfHold.class);
    }

    @Test
    void aStateKeepsWhoForcedWhatInTheBytesThatItAlwaysHas() {
        var motion = new EventContent.OfAdminRequest(EventContent.Wish.ADD, 300, Optional.of("h:1"));
        force(new Command.NoteAdminRequest(motion));
        play.ask(Ask.of("idle", "a").in(session).delay(Duration.ofSeconds(30)));
        play.expire(session);
        force(breaking("idle"));

        byte[] written = play.coordination.write();

        assertThat(HexFormat.of().formatHex(written))
                .contains("0b04616e6e610105737475636b" + "0901ac020103683a31")
                .contains("0b04616e6e610105737475636b" + "0a0469646c6504");
        var read = CoordinationState.read(ByteBuffer.wrap(written));
        assertThat(read.topics().events(ClusterEvents.MEMBERS, 0, 9).getFirst().content())
                .isEqualTo(new EventContent.Forced("anna", STUCK, motion));
        assertThat(read.write()).isEqualTo(written);
    }
}
