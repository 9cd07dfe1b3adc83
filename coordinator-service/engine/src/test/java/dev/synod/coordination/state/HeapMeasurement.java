package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.CommandCodec;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Fills a state with entries of one kind after the other, and prints for each the bytes that an entry takes: on the
 * heap, on the heap after the state was written and read, and as the state counts them. It needs a process of its own.
 */
final class HeapMeasurement {

    private static final TopicName ORDERS = new TopicName("orders");

    private final Map<String, BiConsumer<HeapMeasurement, Integer>> kinds = new LinkedHashMap<>();
    private CoordinationState state = new CoordinationState();
    private List<SessionId> sessions = List.of();
    private long slot;

    private HeapMeasurement() {
        kinds.put("session", (all, i) -> all.open("billing-" + i % 100, Map.of(), Optional.empty()));
        kinds.put("session with a key", (all, i) -> all.open("billing-" + i % 100, Map.of(), Optional.of("key-" + i)));
        kinds.put("session with metadata", (all, i) ->
                all.open("billing-" + i % 100, Map.of("zone", "eu-west-1a", "rack", "r-" + i), Optional.empty()));
        kinds.put("session with a context that others have too", (all, i) -> all.sayKnowing(i,
                new Command.OpenSession(new ProcessName("billing"), Play.TTL, Map.of(), Optional.empty())));
        kinds.put("lock with a context that others have too", (all, i) -> {
            all.sayKnowing(i, Ask.of("invoices-2026-" + i, "first").command());
            all.say(Ask.of("invoices-2026-" + i, "next").queued().command());
            all.release("invoices-2026-" + i, "first");
        });
        kinds.put("lock with a session of its own", (all, i) ->
                all.say(Ask.of("invoices-2026-" + i, "worker-1").command()));
        kinds.put("lock", (all, i) -> all.say(Ask.of("invoices-2026-" + i, "worker-1").in(all.session(i)).command()));
        kinds.put("lock with an end time", (all, i) -> all.say(new Command.AcquireTimed(
                new LockName("invoices-2026-" + i), new HoldName("worker-1"), all.session(i), Duration.ofDays(1))));
        kinds.put("waiting hold", (all, i) -> all.say(Ask.of("l" + i % 50, "w" + i).in(all.session(i)).queued()
                .command()));
        kinds.put("shared hold", (all, i) -> all.say(Ask.of("l", "reader-" + i).in(all.session(i)).shared().command()));
        kinds.put("hold of ten locks", HeapMeasurement::acquireTen);
        kinds.put("candidate", (all, i) -> all.enter("election-" + i, "c", i));
        kinds.put("candidate of one election", (all, i) -> all.enter("election", "candidate-" + i, i));
        kinds.put("idle election", (all, i) -> {
            all.enter("election-" + i, "c", i);
            all.say(new Command.Withdraw(new ElectionName("election-" + i), new CandidateName("c")));
        });
        kinds.put("finished run", HeapMeasurement::run);
        kinds.put("claimed run", (all, i) -> all.claim(i));
        kinds.put("paused job", (all, i) ->
                all.say(new Command.PauseJob(new JobName("job-" + i), "no paper since " + i, "anna")));
        kinds.put("used name", (all, i) -> all.say(new Command.UseNames(
                all.session(i), List.of(new NameUse(NameUse.Kind.JOB, "job-" + i, "application-" + i)))));
        kinds.put("cursor", (all, i) -> all.say(new Command.PutCursor(
                new TopicName("topic-" + i), new ConsumerName("consumer-" + i), 0, Command.Rewind.IGNORED)));
        kinds.put("event", (all, i) -> all.publish(ORDERS, i, "{}"));
        kinds.put("large event", (all, i) -> all.publish(ORDERS, i, "\"" + "x".repeat(2_000) + "\""));
        kinds.put("event of a publisher that knows a hundred others", HeapMeasurement::publishKnowing);
        kinds.put("topic", (all, i) -> all.publish(new TopicName("topic-" + i), i, "{}"));
        kinds.put("topic that was longer", HeapMeasurement::publishAndTrim);
        kinds.put("lock whose queue was longer", (all, i) -> crowd(i,
                name -> say(Ask.of("l" + i, name).in(session(i)).queued().command()), name -> release("l" + i, name)));
        kinds.put("lock that had more holders", (all, i) -> crowd(i,
                name -> say(Ask.of("l" + i, name).in(session(i)).shared().command()), name -> release("l" + i, name)));
        kinds.put("election that had more candidates", (all, i) -> all.crowd(i,
                name -> all.enter("e" + i, name, i),
                name -> all.say(new Command.Withdraw(new ElectionName("e" + i), new CandidateName(name)))));
        kinds.put("session that had more locks", (all, i) -> {
            var session = all.open("billing-" + i % 100, Map.of(), Optional.empty());
            all.crowd(i, name -> say(Ask.of(name + "-" + i, "h").in(session).command()),
                    name -> release(name + "-" + i, "h"));
        });
    }

    public static void main(String[] arguments) {
        int count = Integer.parseInt(arguments[0]);
        var measurement = new HeapMeasurement();
        measurement.kinds.forEach((name, add) -> measurement.measure(name, count, i -> add.accept(measurement, i)));
    }

    private void measure(String name, int count, IntConsumer add) {
        state = new CoordinationState();
        slot = 0;
        say(new Command.SetMemoryLimit(StateMeter.MOST));
        say(new Command.KeepEvents(1, 1));
        sessions = IntStream.range(0, 100).mapToObj(i -> open("worker-" + i, Map.of(), Optional.empty())).toList();
        if (name.contains("event")) {
            say(new Command.KeepEvents(count, StateMeter.MOST));
        }
        add.accept(0);
        long before = heap();
        long countedBefore = state.memory().used();
        for (int i = 1; i <= count; i++) {
            add.accept(i);
        }
        long live = heap() - before;
        long counted = state.memory().used() - countedBefore;
        state = CoordinationState.read(ByteBuffer.wrap(state.write()));
        long read = heap() - before;
        System.out.printf("%s: %d %d %d%n", name, live / count, read / count, counted / count);
    }

    /** Returns how many bytes are in use after a garbage collection. */
    static long heap() {
        var runtime = Runtime.getRuntime();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) { // only each fourth collection removes all that is dead
            System.gc();
            least = Math.min(least, runtime.totalMemory() - runtime.freeMemory());
        }
        return least;
    }

    /** Applies a command as a node does, which has read it from its bytes. */
    private Outcome say(Command command) {
        slot++;
        Command read = CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(command)));
        Outcome outcome = state.apply(new Position(slot), Instant.ofEpochSecond(slot), read).outcome();
        if (outcome instanceof Outcome.QuotaReached(String what)) {
            throw new IllegalStateException(what);
        }
        return outcome;
    }

    /** Equal contexts come after so many others that no cache of the latest ones has them. */
    private void sayKnowing(int number, Command command) {
        if (number == 0) {
            IntStream.range(0, sessions.size()).forEach(i -> publish(ORDERS, i, "{}"));
        }
        var vector = sessions.stream().map(session -> session + "=1").sorted().collect(Collectors.joining(","));
        var told = CausalContext.parse("lamport=" + (1_000 + number % 1_200) + ";" + vector);
        say(new Command.WithContext(told, command));
    }

    private SessionId open(String process, Map<String, String> metadata, Optional<String> key) {
        say(new Command.OpenSession(new ProcessName(process), Play.TTL, metadata, key));
        return new SessionId(new ProcessName(process), new Position(slot));
    }

    private SessionId session(int number) {
        return sessions.get(number % sessions.size());
    }

    private void acquireTen(int number) {
        var locks = new ArrayList<MultiHoldView.Share>();
        for (int i = 0; i < 10; i++) {
            locks.add(new MultiHoldView.Share(new LockName("lock-" + number + "-" + i), LockMode.EXCLUSIVE));
        }
        say(new Command.AcquireMany(
                new HoldName("many-" + number),
                new Owner.OwnSession(new ProcessName("cron"), Play.TTL),
                locks,
                Duration.ZERO,
                new Waiting.No(),
                new AttemptId(1)));
    }

    private void enter(String election, String candidate, int number) {
        say(new Command.EnterElection(
                new ElectionName(election),
                new CandidateName(candidate),
                new Owner.InSession(session(number)),
                "http://10.0.0.7:8080",
                0));
    }

    private FencingToken claim(int number) {
        var firing = Instant.ofEpochSecond(number);
        say(new Command.ClaimRun(new JobName("job-" + number % 20), firing, session(number), "runner-1", 3));
        return new FencingToken(slot);
    }

    private void run(int number) {
        FencingToken token = claim(number);
        say(new Command.FinishRun(
                new JobName("job-" + number % 20),
                Instant.ofEpochSecond(number),
                token,
                RunView.Verdict.SUCCEEDED,
                Optional.of("rows: " + number)));
    }

    private void publish(TopicName topic, int number, String data) {
        say(publishing(topic, number, data));
    }

    private Command publishing(TopicName topic, int number, String data) {
        var draft = new EventDraft(
                "order.placed", Optional.of("order-" + number), EventContent.Json.of(data), List.of());
        return new Command.Publish(session(number), topic, List.of(draft), Optional.empty());
    }

    /** For each tenth number, many come, and all but three go again. */
    private void crowd(int number, Consumer<String> come, Consumer<String> go) {
        if (number % 10 == 0) {
            IntStream.range(0, 400).forEach(i -> come.accept("c" + i));
            IntStream.range(3, 400).forEach(i -> go.accept("c" + i));
        }
    }

    private void release(String lock, String hold) {
        say(new Command.Release(new LockName(lock), new HoldName(hold), Optional.empty()));
    }

    private void publishAndTrim(int number) {
        var draft = new EventDraft("order.placed", Optional.empty(), EventContent.Json.of("{}"), List.of());
        var topic = new TopicName("topic-" + number / 10);
        if (number % 10 == 0) {
            say(new Command.KeepEvents(500, StateMeter.MOST));
            say(new Command.Publish(session(number), topic, Collections.nCopies(500, draft), Optional.empty()));
            say(new Command.KeepEvents(1, 1));
        }
    }

    private void publishKnowing(int number) {
        List<StampedEvent> newest = state.topics().events(ORDERS, state.topics().seen(ORDERS).last() - 1, 1);
        if (newest.isEmpty()) {
            publish(ORDERS, number, "{}");
        } else {
            say(new Command.WithContext(newest.getFirst().stamp().context(), publishing(ORDERS, number, "{}")));
        }
    }
}
