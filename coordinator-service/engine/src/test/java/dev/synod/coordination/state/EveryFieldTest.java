package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.Rules;
import dev.synod.coordination.RunView;
import dev.synod.coordination.event.EventLimits;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.TopicName;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Nothing that a state keeps is left out when it is written, and nothing that is added later will be. */
class EveryFieldTest {

    private static final int SEEDS = 24;
    private static final int STEPS = 300;

    /** What a session held when it ended is told by events of their own, so that these are never told with it. */
    private static final Set<String> EMPTY_IN_EVENTS =
            Set.of("SessionView.holds", "SessionView.candidacies", "HoldView.end");

    @Test
    void comesBackWithTheValueThatItHad() {
        var likeness = new Likeness();
        var unused = new CoordinationState();
        assertThat(likeness.differences(unused, CoordinationState.read(ByteBuffer.wrap(unused.write())))).isEmpty();
        for (long seed = 1; seed <= SEEDS; seed++) {
            var history = new RandomHistory(seed);
            for (int step = 0; step < STEPS; step += 5) {
                history.steps(5);
                var copy = CoordinationState.read(ByteBuffer.wrap(history.coordination().write()));
                assertThat(likeness.differences(history.coordination(), copy)).as(history.toString()).isEmpty();
            }
        }
        for (var rare : List.of(
                forced(), withContextsThatLostTheirProcesses(), withPausedAndManyDeletedJobs(), restored(500),
                restored(700, 900), withKeysOfLevel11(), withOutagesAndRetries(), KeyFiringTableTest.varied())) {
            assertThat(likeness.differences(rare, CoordinationState.read(ByteBuffer.wrap(rare.write())))).isEmpty();
        }
        // A field that never changed was not compared: a new one must be made to differ by the commands above.
        assertThat(likeness.values().entrySet())
                .filteredOn(field -> !field.getValue().contains("") && !EMPTY_IN_EVENTS.contains(field.getKey()))
                .filteredOn(field -> field.getValue().size() <= 1)
                .isEmpty();
        assertThat(likeness.values()).hasSizeGreaterThan(60);
        assertThat(likeness.values().keySet()).containsAll(Likeness.UNORDERED);
        assertThat(likeness.notCompared()).isEqualTo(new TreeSet<>(Likeness.REPRESENTATION));
    }

    private static CoordinationState restored(long... firsts) {
        var play = new Play();
        play.open("p");
        LongStream.of(firsts).forEach(play::beginCluster);
        return play.coordination;
    }

    private static CoordinationState withOutagesAndRetries() {
        var play = new Play();
        var session = play.open("p");
        play.say(new Command.UseNames(session, List.of(new NameUse(NameUse.Kind.SCHEDULE, "bill", "every PT1H"))));
        play.coordination.presidencyOpens(play.now().plusSeconds(60), Optional.empty());
        play.coordination.rowWritten(play.now());
        var claim = new Command.ClaimRun(new JobName("bill"), Instant.EPOCH, session, "", 1);
        play.say(claim);
        for (int retry = 1; retry <= 2; retry++) {
            var token = new FencingToken(play.position().number());
            var end = new Command.FinishRun(
                    claim.job(), claim.firing(), token, RunView.Verdict.FAILED, Optional.empty());
            play.say(new Command.FailRun(end, 2, Play.TTL));
            play.say(new Command.ClaimAgain(claim, play.position(), RequestView.Force.NO));
        }
        play.say(new Command.UseNames(session, List.of(new NameUse(NameUse.Kind.CUMULATIVE, "bill", "-"))));
        play.say(new Command.UseNames(session, List.of(new NameUse(NameUse.Kind.SCHEDULE, "mail", "every PT1M"))));
        play.coordination.logSealed();
        return play.coordination;
    }

    /** One more key than a session keeps. */
    private static CoordinationState withKeysOfLevel11() {
        var play = new Play(Quotas.STANDARD.with(new EventLimits(9, 9_000, 9_000, 9, 9, 99, 2, 9)), Rules.LEVEL_11);
        var event = Publishing.events(play.open("p"), "orders", 1, "a");
        List.of("1", "2", "3").forEach(key -> play.say(Publishing.withKey(event, key)));
        return play.coordination;
    }

    /** What hardly ever happens by chance: somebody lifts delays, and asks for changes of the cluster. */
    private static CoordinationState forced() {
        var play = new Play();
        for (String lock : List.of("ledger", "mail")) {
            var session = play.open("p");
            play.ask(Ask.of(lock, "a").in(session).delay(Duration.ofSeconds(30)));
            play.expire(session);
            var breaking = new Command.BreakLock(new LockName(lock));
            play.say(new Command.Forced("anna", Optional.of(lock), breaking));
        }
        var add = new EventContent.OfAdminRequest(EventContent.Wish.ADD, 2, Optional.of("host-2:7172"));
        var remove = new EventContent.OfAdminRequest(EventContent.Wish.REMOVE, 3, Optional.empty());
        play.say(new Command.Forced("anna", Optional.empty(), new Command.NoteAdminRequest(add)));
        play.say(new Command.Forced("ben", Optional.empty(), new Command.NoteAdminRequest(remove)));
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        var session = play.open("p");
        for (int i = 0; i < 6; i++) {
            play.say(new Command.Publish(
                    session, new TopicName("orders"), Collections.nCopies(500, draft), Optional.empty()));
        }
        play.say(new Command.KeepEvents(9, 1 << 20)); // which is more than one decree trims
        play.say(new Command.DeleteTopic(new TopicName("orders")));
        return play.coordination;
    }

    /** The context of the released lock is longer than all that are remembered may be together. */
    private static CoordinationState withContextsThatLostTheirProcesses() {
        var limits = new EventLimits(9, 1_000, 1_000, 9, 9, 99, 9, 1);
        var play = new Play(Small.quotas(9, 9, 9, 9, 9, 9, 9, 9).with(limits));
        var session = play.open("a-process-whose-name-has-more-than-forty-characters");
        play.ask(Ask.of("ledger", "a").in(session));
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        play.say(new Command.Publish(session, RandomEvents.TOPICS.get(0), List.of(draft), Optional.empty()));
        play.release("ledger", "a");
        return play.coordination;
    }

    /** One more is deleted than are remembered by name. */
    private static CoordinationState withPausedAndManyDeletedJobs() {
        var play = new Play(Small.quotas(9, 9, 9, 9, 9, 9, 9, 9).withFormerNames(2));
        var session = play.open("p");
        for (JobName job : RandomCommands.JOBS) {
            play.say(new Command.ClaimRun(job, Instant.EPOCH, session, "", 1));
            var token = new FencingToken(play.position().number());
            play.say(new Command.FinishRun(job, Instant.EPOCH, token, RunView.Verdict.FAILED, Optional.empty()));
            play.say(new Command.DeleteJob(job));
            play.say(new Command.PauseJob(job, job + " is done", "owner of " + job));
        }
        return play.coordination;
    }

    /** The comparison above can fail: it finds what sets any two of these states apart. */
    @Test
    void showsWhereItDiffers() {
        for (var script : StateHashTest.DIFFERENT) {
            for (var other : StateHashTest.DIFFERENT) {
                var one = new Play();
                script.forEach(line -> line.accept(one));
                var two = new Play();
                other.forEach(line -> line.accept(two));
                var differences = new Likeness().differences(one.coordination, two.coordination);
                assertThat(differences.isEmpty()).isEqualTo(script.equals(other));
            }
        }
    }
}
