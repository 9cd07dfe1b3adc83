package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.LamportClock;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings.Ledger;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.node.port.Snapshot;
import dev.synod.node.snapshot.SnapshotCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** While another thread reads the state of a node, that node applies no decrees. */
class PausedDeliveryTest {

    private static final Duration WITHIN = Duration.ofSeconds(30);
    private static final Limits SMALL = new Limits(
            20_000, 512, 64, 20_000, new Ledger(100, 1L << 20, 50), 8, Limits.STANDARD.messages());

    private final Table table = new Table(3, 3, SMALL);
    private final SessionId session = table.openSession();
    private final Node president = table.president();
    private final Node follower = table.others(president).getFirst();

    private CompletableFuture<Answer<Outcome>> publish(Node node, SessionId by, CausalContext told) {
        var draft = new EventDraft("a", Optional.empty(), EventContent.Json.of("{}"), List.of());
        var publish = new Command.Publish(by, new TopicName("t"), List.of(draft), Optional.empty());
        return node.submit(new Command.WithContext(told, publish), WITHIN);
    }

    private List<CompletableFuture<Answer<Outcome>>> publishPastASnapshot(Node node) {
        return Stream.generate(() -> publish(node, session, CausalContext.EMPTY)).limit(150).toList();
    }

    private LamportClock time(CompletableFuture<Answer<Outcome>> published) {
        return table.wait(published) instanceof Answer.Done<Outcome> done
                        && done.value() instanceof Outcome.Published(var events)
                ? events.getFirst().stamp().lamport()
                : fail(published.toString());
    }

    /** A client may have read events elsewhere that the president has not applied. */
    @Test
    void aPresidentDoesNotLowerTheTimesOfEventsThatItHasNotApplied() {
        var other = table.openSession();
        table.holdBackground(president.status().self());
        var published = publishPastASnapshot(follower);
        var last = time(published.getLast());
        assertThat(president.status().appliedThrough()).isLessThan(follower.status().appliedThrough());

        var effect = publish(follower, other, new CausalContext(last, CausalContext.EMPTY.vector()));
        table.advance(Duration.ofSeconds(2));
        table.releaseBackground();

        assertThat(time(effect)).isGreaterThan(last);
    }

    /** Another node may have told the client of its session. */
    @Test
    void aPresidentDoesNotRenewASessionThatItHasNotApplied() {
        table.holdBackground(president.status().self());
        var published = publishPastASnapshot(follower);
        var open = new Command.OpenSession(new ProcessName("b"), Duration.ofHours(1), Map.of(), Optional.empty());
        var opening = follower.submit(open, WITHIN);
        time(published.getLast());
        SessionId id = table.wait(opening) instanceof Answer.Done<Outcome> done
                        && done.value() instanceof Outcome.SessionOpened(var opened)
                ? opened.id()
                : fail(opening.toString());

        var renewed = president.renew(id, state -> state.session(id), WITHIN);
        table.advance(Duration.ofSeconds(2));
        table.releaseBackground();

        assertThat(table.wait(renewed)).isInstanceOfSatisfying(
                Answer.Done.class, answer -> assertThat((Optional<?>) answer.value()).isPresent());
    }

    @Test
    void aFollowerThatOnlyWaitsIsReady() {
        table.holdBackground(follower.status().self());
        var published = publishPastASnapshot(president);
        time(published.getLast());
        table.advance(Duration.ofSeconds(1));

        assertThat(follower.status().appliedThrough()).isLessThan(follower.status().announced());
        assertThat(follower.status().ready()).isTrue();
    }

    @Test
    void aFollowerThatWaitsWhileItCatchesUpIsNotReady() {
        var id = follower.status().self();
        table.holdBackground(id);
        var published = publishPastASnapshot(president);
        time(published.getLast());
        time(publish(president, session, CausalContext.EMPTY));
        table.kill(id);
        table.start(id);
        table.advance(Duration.ofSeconds(2));

        var status = table.node(id.number()).status();
        assertThat(status.appliedThrough()).isLessThan(status.announced());
        assertThat(status.ready()).isFalse();
    }

    @Test
    void clientsThatAlwaysWantSnapshotsDoNotKeepAPresidentFromWriting() {
        table.holdBackground();
        var first = president.snapshot();
        table.advance(Duration.ofMillis(200));
        table.releaseBackground();
        table.wait(first);

        table.holdBackground();
        var second = president.snapshot();
        var published = publish(president, session, CausalContext.EMPTY);
        table.advance(Duration.ofMillis(100));

        assertThat(published).isDone();
        table.releaseBackground();
        assertThat(table.wait(second).through()).isGreaterThan(first.join().through());
    }

    @Test
    void aNodeThatEndsTellsAllWhoWaitForASnapshot() {
        table.holdBackground();
        var first = president.snapshot();
        table.advance(Duration.ofMillis(200));
        table.releaseBackground();
        table.wait(first);
        var duringTheRest = president.snapshot();
        table.holdBackground();
        var beingMade = follower.snapshot();
        table.advance(Duration.ofMillis(10));

        president.end();
        follower.end();

        assertThat(duringTheRest).isCompletedExceptionally();
        assertThat(beingMade).isCompletedExceptionally();
    }

    @Test
    void aPresidentAnswersWhileItEncodesItsEvents() {
        var journal = table.journal(president.status().self());
        table.holdBackground();
        var published = publishPastASnapshot(president);
        table.advance(Duration.ofSeconds(1));
        assertThat(published.getLast()).isNotDone();

        table.stepBackground();
        table.advance(Duration.ofSeconds(1));

        assertThat(published).allMatch(CompletableFuture::isDone);
        assertThat(journal.snapshot()).isEmpty();
        table.releaseBackground();
        table.advance(Duration.ofSeconds(1));
        var stored = SnapshotCodec.decode(journal.snapshot().orElseThrow().bytes());
        assertThat(stored.through().number()).isEqualTo(100);
        assertThat(stored.state().applied().number()).isEqualTo(100);
        assertThat(stored.state().sizes().events()).isBetween(90L, 100L);
    }

    @Test
    void aPresidentAnswersWhileItEncodesABackup() {
        long before = president.status().appliedThrough().number();
        var backup = backupThatIsBeingEncoded();

        var published = publish(president, session, CausalContext.EMPTY);
        table.advance(Duration.ofMillis(100));

        assertThat(published).isDone();
        assertThat(backup).isNotDone();
        table.releaseBackground();
        assertThat(lastSlotOf(backup)).isEqualTo(before);
    }

    @Test
    void aBackupHasWhatWasAnsweredBeforeItWasAskedFor() {
        var earlier = backupThatIsBeingEncoded();
        time(publish(president, session, CausalContext.EMPTY));

        var later = president.snapshot();
        table.advance(Duration.ofMillis(10));
        table.releaseBackground();

        assertThat(lastSlotOf(later)).isEqualTo(lastSlotOf(earlier) + 1);
    }

    private CompletableFuture<Snapshot> backupThatIsBeingEncoded() {
        table.holdBackground();
        var backup = president.snapshot();
        table.advance(Duration.ofMillis(10));
        table.stepBackground();
        return backup;
    }

    private long lastSlotOf(CompletableFuture<Snapshot> backup) {
        return SnapshotCodec.decode(table.wait(backup).bytes()).state().applied().number();
    }

    @Test
    void aPresidentStaysPresidentAndAnswersLater() {
        table.holdBackground();
        var published = publishPastASnapshot(president);
        table.advance(Duration.ofSeconds(5));
        assertThat(table.president()).isSameAs(president);
        assertThat(published.getLast()).isNotDone();

        table.releaseBackground();

        assertThat(time(published.getLast())).isGreaterThan(time(published.getFirst()));
        assertThat(president.status().appliedThrough()).isEqualTo(president.status().chosenThrough());
    }
}
