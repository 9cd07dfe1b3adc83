package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.PeerMessage.Forward;
import dev.synod.node.port.PeerMessage.Forwarded;
import dev.synod.node.port.PeerMessage.RequestId;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An observer writes the commands that it forwards. That must not give it more than the API gives. */
class ForgedCommandsTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final NodeId OBSERVER = new NodeId(77);
    private static final Command HARMLESS = new Command.BreakLock(new LockName("a"));

    private final Table table = new Table(3, 3, Limits.STANDARD.withCapacity(StateMeter.LEAST));
    private final Node president = elect();
    private long number;

    /** The ledger shows the ids of a voter's requests. The voter would tell its client the outcome of the forgery. */
    @Test
    void itCannotAnswerTheRequestOfAVoter() {
        var voter = table.others(president).getFirst();
        table.wait(voter.submit(HARMLESS, WITHIN));
        var last = CommandEnvelope.decode(table.lastCommand()).id();
        var next = new RequestId(last.origin(), last.life(), last.number() + 1);

        forward(new CommandEnvelope(FeatureLevel.NEWEST, next, Instant.EPOCH, HARMLESS));
        var open = new Command.OpenSession(new ProcessName("honest"), WITHIN, Map.of(), Optional.empty());

        assertThat(valueOf(table.wait(voter.submit(open, WITHIN)))).isInstanceOf(Outcome.SessionOpened.class);
    }

    static Stream<Command> commandsOfThePresident() {
        return Stream.of(
                new Command.SetMemoryLimit(StateMeter.MOST),
                new Command.ExpireSession(new SessionId(new ProcessName("a"), new Position(1))),
                new Command.LiftDelay(new LockName("a"), new Position(1)),
                new Command.KeepEvents(1, 1),
                new Command.ArchiveReached(Optional.of(new Position(1_000))));
    }

    /** It could let the state outgrow the voters' heap, or delete the cluster's own events. */
    @ParameterizedTest
    @MethodSource("commandsOfThePresident")
    void itCannotForwardWhatOnlyAPresidentDecides(Command command) {
        var refusals = new ArrayList<PeerMessage>();
        table.lose(message -> message instanceof PeerMessage.Overloaded && refusals.add(message));

        forward(FeatureLevel.NEWEST, HARMLESS);
        forward(FeatureLevel.NEWEST, command);
        table.advance(Duration.ofMillis(10));

        assertThat(refusals).containsExactly(new PeerMessage.Overloaded(7, List.of(number)));
    }

    /** By the first rules, a run keeps its detail even if the state is full. */
    @Test
    void itCannotChooseRulesThatLetTheStateOutgrowItsLimit() {
        var runs = new ArrayList<RunView>();
        for (int job = 0; job < 2; job++) {
            var owner = table.openSession();
            for (int second = 0; second < 900; second++) {
                var claim = new Command.ClaimRun(new JobName("j" + job), Instant.ofEpochSecond(second), owner, "", 1);
                runs.add(((Outcome.RunFound) valueOf(table.wait(president.submit(claim, WITHIN)))).run());
            }
        }
        var detail = Optional.of(Character.toString(0x1F600).repeat(1_024));

        runs.forEach(run -> forward(
                FeatureLevel.FIRST,
                new Command.FinishRun(run.job(), run.firing(), run.token(), RunView.Verdict.FAILED, detail)));
        table.advance(Duration.ofSeconds(2));

        var last = runs.getLast();
        var stored = valueOf(table.wait(president.readLocally(state -> state.run(last.job(), last.firing()))));
        assertThat(stored.orElseThrow().state()).isInstanceOf(RunView.State.Finished.class);
        var memory = valueOf(table.wait(president.readLocally(state -> state.memory())));
        assertThat(memory.used()).isLessThan(memory.limit() * 11 / 10);
    }

    /** The state keeps the keys of ended sessions, and no request frees that memory. */
    @Test
    void itCannotFillTheStateForGoodWithLongKeys() {
        for (int length = 1 << 21; length > 300; length /= 2) {
            var key = Optional.of("k".repeat(length));
            forward(FeatureLevel.NEWEST, new Command.OpenSession(new ProcessName("a"), WITHIN, Map.of(), key));
        }
        table.advance(WITHIN.multipliedBy(2));

        assertThat(valueOf(table.wait(president.readLocally(state -> state.memory()))).used()).isLessThan(100_000);
    }

    private void forward(int level, Command command) {
        forward(new CommandEnvelope(level, new RequestId(OBSERVER, 7, number + 1), Instant.EPOCH, command));
    }

    private void forward(CommandEnvelope envelope) {
        var command = new Forwarded(++number, envelope.encode());
        president.received(OBSERVER, new Forward(president.status().ballot(), 7, 0, List.of(command)));
    }

    private Node elect() {
        table.advance(Duration.ofSeconds(2));
        return table.president();
    }

    private static <T> T valueOf(Answer<T> answer) {
        return ((Answer.Done<T>) answer).value();
    }
}
