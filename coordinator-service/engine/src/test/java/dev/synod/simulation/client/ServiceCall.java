package dev.synod.simulation.client;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.Coordinator;
import dev.synod.node.port.SilentSession;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.WatchKey;
import dev.synod.service.HungCallService;
import dev.synod.service.JobService;
import dev.synod.service.NameService;
import dev.synod.service.NodeClient;
import dev.synod.service.RequestContext;
import dev.synod.service.RequestWaiter;
import dev.synod.service.Result;
import dev.synod.service.RunService;
import dev.synod.service.explanation.JobClock;
import dev.synod.simulation.history.History.Query;
import dev.synod.simulation.history.History.Reading;
import dev.synod.simulation.history.Operation;
import dev.synod.simulation.history.ScheduledJob;
import dev.synod.simulation.world.Host;
import dev.synod.simulation.world.SimulatedClock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One request to the production services of jobs. They wait for the node on a thread, and a simulation has none. So the
 * request breaks off at each new question to the node, and begins again with the answers and the times that it has had.
 */
final class ServiceCall<T> implements RequestWaiter {

    private final Client client;
    private final Host host;
    private final Function<Services, Result<T>> request;
    private final Consumer<Optional<Result<T>>> then;
    private final List<Object> heard = new ArrayList<>();
    private int next;

    record Services(NodeClient node, JobClock clock, RequestContext context) {

        JobService jobs() {
            return new JobService(node, clock);
        }

        RunService runs() {
            return new RunService(node, clock);
        }

        NameService names() {
            return new NameService(node);
        }

        HungCallService hungCalls() {
            return new HungCallService(node, clock);
        }

        /** The services as they would answer so much later, if nothing happened meanwhile. */
        Services after(Duration time) {
            return new Services(node, new JobClock(InstantSource.offset(clock, time), clock.cron()), context);
        }
    }

    private static final class BrokenOff extends RuntimeException {

        private static final long serialVersionUID = 1;

        BrokenOff() {
            super(null, null, false, false);
        }
    }

    private ServiceCall(Client client, Function<Services, Result<T>> request, Consumer<Optional<Result<T>>> then) {
        this.client = client;
        this.host = client.home();
        this.request = request;
        this.then = then;
    }

    /** Asks once. Tells nothing if the node did not do its part: a command may then have happened or not. */
    static <T> void ask(Client client, Function<Services, Result<T>> request, Consumer<Optional<Result<T>>> then) {
        new ServiceCall<>(client, request, then).run();
    }

    private void run() {
        next = 0;
        var clock = new JobClock(() -> SimulatedClock.trueTime(nanos()), ScheduledJob.CRON);
        var context = new RequestContext(CausalContext.EMPTY, this);
        Result<T> result;
        try {
            result = request.apply(new Services(new NodeClient(new Node()), clock, context));
        } catch (BrokenOff untilTheAnswer) {
            return;
        }
        then.accept(Optional.of(result));
    }

    @SuppressWarnings("unchecked") // the same question stands at this place each time
    private <A> CompletableFuture<Answer<A>> answer(Request<A> question) {
        if (next < heard.size()) {
            return CompletableFuture.completedFuture((Answer<A>) heard.get(next++));
        }
        client.askAt(host, question, reply -> {
            if (reply instanceof Reply.Told<A>(Answer.Done<A> done)) {
                heard.add(done);
                run();
            } else {
                client.moveOn();
                then.accept(Optional.empty());
            }
        });
        throw new BrokenOff();
    }

    private <A> CompletableFuture<Answer<A>> look(
            Reading reading, Duration within, Function<Coordinator, CompletableFuture<Answer<A>>> call) {
        var query = new Query<A>(new Operation.Question.Other("jobs"), reading, any -> new Operation.Result.Unjudged());
        return answer(new Request<>(query, call, within));
    }

    @Override
    public long nanos() {
        if (next == heard.size()) {
            heard.add(client.world().queue().now());
        }
        return (Long) heard.get(next++);
    }

    @Override
    public Duration limit(Duration within) {
        return Collections.min(List.of(within, Duration.ofSeconds(2)));
    }

    @Override
    public <A> A join(CompletableFuture<A> answer) {
        return answer.join();
    }

    @Override
    public boolean enter() {
        return true;
    }

    @Override
    public void leave() {
        // Nothing is counted.
    }

    @Override
    public <A> Waited<A> await(CompletableFuture<A> change) {
        return new Waited.Answered<>(change.join());
    }

    /** The node as the services see it. */
    private final class Node implements Coordinator {

        @Override
        public CompletableFuture<Answer<Outcome>> submit(Command command, Duration within) {
            return answer(Asking.toDo(command, within));
        }

        @Override
        public <A> CompletableFuture<Answer<A>> read(Function<CoordinationState, A> query, Duration within) {
            return look(Reading.FRESH, within, door -> door.read(query, within));
        }

        @Override
        public <A> CompletableFuture<Answer<A>> readLocally(Function<CoordinationState, A> query) {
            return look(Reading.LOCAL, Duration.ofSeconds(1), door -> door.readLocally(query));
        }

        @Override
        public <A> CompletableFuture<Answer<Optional<A>>> await(
                WatchKey key, Function<CoordinationState, Optional<A>> query, Duration within) {
            return look(Reading.LOCAL, within, door -> door.await(key, query, within));
        }

        @Override
        public Position applied() {
            return client.heard();
        }

        @Override
        public <A> CompletableFuture<Answer<A>> renew(
                SessionId session, Function<CoordinationState, A> query, Duration within) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <A> CompletableFuture<Answer<A>> keepAlive(
                SessionId session, Function<CoordinationState, A> query, Duration within) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Answer<Position>> awaitPosition(Position position, Duration within) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Answer<Duration>> remainingLockDelay(LockName lock) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Answer<List<SilentSession>>> silentSessions() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Snapshot> snapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public FirstPositions firstPositions() {
            throw new UnsupportedOperationException();
        }
    }
}
