package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.ProblemList;
import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.ProcessName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeStatus;
import dev.synod.service.NodeClient;
import dev.synod.service.ProblemService;
import dev.synod.service.RequestContext;
import dev.synod.service.Result;
import dev.synod.service.explanation.Viewer.ReadAccess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster of one whose turn runs in another thread, and waits there for the disk. */
@Timeout(60)
class StalledNodeTest {

    private static final Duration WITHIN = Duration.ofHours(1);
    private static final Duration LOOK_EVERY = Duration.ofMillis(250);

    private final AtomicLong now = new AtomicLong();
    private final AtomicReference<Runnable> nextSync = new AtomicReference<>(() -> {});
    private final Node node = new Node(
            SingleNode.settings(Duration.ofMillis(100), Duration.ofMillis(400)),
            new NodePorts(
                    new ReplayableJournal(() -> nextSync.getAndSet(() -> {}).run()),
                    (to, message) -> {},
                    new HandClock(now::get),
                    bound -> 0,
                    Runnable::run));

    @BeforeEach
    void becomeReady() {
        while (!node.status().ready()) {
            pass(LOOK_EVERY);
            node.turn();
        }
    }

    @Test
    void isNotReadyAndRefusesNewRequestsUntilTheTurnEnds() {
        var unused = duringASync(() -> {
            pass(Duration.ofSeconds(6));

            assertThat(node.status().ready()).isFalse();
            assertThat(node.status().role()).isNotEqualTo(NodeStatus.Role.PRESIDING);
            assertThat(List.of(open("b"), node.read(state -> 1, WITHIN), node.readLocally(state -> 1)))
                    .allSatisfy(StalledNodeTest::isRefused);
        });

        assertThat(node.status().ready()).isTrue();
        var later = open("c");
        node.turn();
        assertThat(later.getNow(null)).isInstanceOf(Answer.Done.class);
    }

    @Test
    void aCommandInTheMailboxIsRefusedAndNeverApplied() {
        var proposed = duringASync(() -> {
            var waiting = open("b");
            pass(Duration.ofSeconds(6));

            isRefused(waiting);
        });
        node.turn();

        assertThat(proposed.getNow(null)).isInstanceOf(Answer.Done.class);
        assertThat(node.readLocally(state -> state.sizes().sessions()).join())
                .isInstanceOfSatisfying(Answer.Done.class, sessions -> assertThat(sessions.value()).hasToString("1"));
        assertThat(node.status().mailbox()).isZero();
    }

    @Test
    void itsOnlyProblemNamesTheDisk() {
        var service = new ProblemService(new NodeClient(node), JobClocks.MACHINE, TreeMap::new, List.of());
        var request = new RequestContext(CausalContext.EMPTY, new TableWaiter(new Table(1), () -> {}));

        var unused = duringASync(() -> {
            pass(Duration.ofSeconds(6));

            var listed = (Result.Ok<ProblemList>) service.problems(ReadAccess.ALL, request);
            assertThat(listed.body().problems()).singleElement().satisfies(problem -> {
                assertThat(problem.code()).isEqualTo("node-stalled");
                assertThat(problem.text()).contains("disk");
            });
        });
    }

    /** The sync that begins a new segment forces the disk four times. */
    @Test
    void aSlowDiskIsNoStall() {
        for (int seconds : List.of(2, 2, 8)) {
            var unused = duringASync(() -> {
                pass(Duration.ofSeconds(seconds));

                assertThat(node.status().ready()).isTrue();
            });
        }
    }

    @Test
    void aPauseOfTheWholeProcessIsNoStall() {
        var unused = duringASync(() -> {
            pass(Duration.ofSeconds(1));
            now.addAndGet(Duration.ofMinutes(1).toNanos());
            pass(Duration.ofSeconds(1));

            assertThat(node.status().ready()).isTrue();
            assertThat(open("b")).isNotDone();
        });
    }

    @Test
    void aLongTimeBetweenTurnsIsNoStall() {
        pass(Duration.ofMinutes(1));

        assertThat(node.status().ready()).isTrue();
    }

    private static void isRefused(CompletableFuture<? extends Answer<?>> answer) {
        assertThat(answer.getNow(null))
                .isInstanceOfSatisfying(
                        Answer.NotServing.class, refused -> assertThat(refused.reason()).contains("disk", "restart"));
    }

    private CompletableFuture<Answer<Outcome>> open(String process) {
        return node.submit(
                new Command.OpenSession(new ProcessName(process), WITHIN, Map.of(), Optional.empty()), WITHIN);
    }

    private void pass(Duration time) {
        for (long left = time.dividedBy(LOOK_EVERY); left > 0; left--) {
            now.addAndGet(LOOK_EVERY.toNanos());
            node.checkForStall();
        }
    }

    /** Submits a command, and runs {@code meanwhile} during its sync. Returns its answer when the turn has ended. */
    private CompletableFuture<Answer<Outcome>> duringASync(Runnable meanwhile) {
        var begun = new CompletableFuture<Boolean>();
        var ended = new CompletableFuture<Boolean>();
        nextSync.set(() -> {
            begun.complete(true);
            ended.join();
        });
        var answer = open("a");
        var turn = CompletableFuture.runAsync(node::turn, work -> Thread.ofPlatform().daemon().start(work));
        begun.join();
        try {
            meanwhile.run();
        } finally {
            ended.complete(true);
        }
        turn.join();
        return answer;
    }
}
