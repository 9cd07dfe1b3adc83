package dev.synod.sharedlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.simulation.world.Chance;
import dev.synod.simulation.world.EventQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Replicas over one simulated database, and what tests ask of them. */
abstract class ReplicaFixture {

    static final LockName LOCK = new LockName("ledger");
    static final Duration TTL = Duration.ofSeconds(10);
    static final Duration WITHIN = Duration.ofSeconds(5);

    final EventQueue queue = new EventQueue();
    final SimulatedLog log = new SimulatedLog(queue);
    final ReplicaSettings settings = ReplicaSettings.STANDARD.withSnapshots(50, Duration.ZERO);
    private int named;

    ReplicaHost start(ReplicaSettings own) {
        var chance = new Chance(1, Chance.Concern.TURN, ++named);
        var host = new ReplicaHost(named, new ReplicaHost.Setting(queue, log, own), chance, 1);
        host.start();
        done(host.replica().started());
        return host;
    }

    <T> T done(CompletableFuture<T> future) {
        long end = queue.now() + Duration.ofMinutes(5).toNanos();
        while (!future.isDone() && queue.now() < end) {
            queue.step();
        }
        assertThat(future).isDone();
        return future.join();
    }

    void pass(Duration time) {
        var over = new CompletableFuture<Boolean>();
        queue.in(time.toNanos(), () -> over.complete(true));
        done(over);
    }

    static <T> T value(CompletableFuture<Answer<T>> answer) {
        if (answer.getNow(null) instanceof Answer.Done<T> done) {
            return done.value();
        }
        throw new AssertionError("not done: " + answer.getNow(null));
    }

    <T> T answer(CompletableFuture<Answer<T>> answer) {
        done(answer);
        return value(answer);
    }

    Outcome submit(ReplicaHost host, Command command) {
        return answer(host.replica().submit(command, WITHIN));
    }

    SessionId open(ReplicaHost host) {
        var open = new Command.OpenSession(new ProcessName("p" + ++named), TTL, Map.of(), Optional.empty());
        return ((Outcome.SessionOpened) submit(host, open)).session().id();
    }

    Command.Acquire acquire(SessionId session, Command.Waiting waiting) {
        return new Command.Acquire(
                LOCK,
                new HoldName("h" + ++named),
                new Command.Owner.InSession(session),
                LockMode.EXCLUSIVE,
                Duration.ZERO,
                waiting,
                new AttemptId(named));
    }

    Command.Acquire acquire(SessionId session) {
        return acquire(session, new Command.Waiting.No());
    }

    HoldView hold(ReplicaHost host, SessionId session) {
        return ((Outcome.Held) submit(host, acquire(session))).hold();
    }

    static long token(HoldView hold) {
        return ((HoldView.State.Held) hold.state()).token().number();
    }

    boolean renew(ReplicaHost host, SessionId session) {
        return answer(host.replica().renew(session, state -> state.session(session).isPresent(), WITHIN));
    }

    boolean isOpen(ReplicaHost host, SessionId session) {
        return answer(host.replica().read(state -> state.session(session).isPresent(), WITHIN));
    }

    List<HoldView> holders(ReplicaHost host) {
        return answer(host.replica().read(state -> state.lock(LOCK).holders(), WITHIN));
    }

    void writeRows(ReplicaHost host, int rows) {
        for (int i = 0; i < rows; i++) {
            submit(host, new Command.BreakLock(new LockName("unused")));
        }
    }
}
