package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.KeyReport;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PublishId;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.Rules;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.CommandCodec;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.SourceName;
import dev.synod.coordination.name.TopicName;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Fills a state with requests in which every name and every text is new, and as long as the API allows. */
final class LargestRequests {

    private static final TopicName ORDERS = new TopicName("orders");
    private static final AttemptId ATTEMPT = new AttemptId(1);

    /** What a client repeats. */
    @SuppressWarnings("ImmutableEnumChecker") // its lambdas do not change, though no annotation says so
    enum Kind {
        OPEN_SESSIONS(LargestRequests::openLargest),
        CLOSED_SESSIONS(all -> all.say(new Command.CloseSession(all.openLargest()))),
        HELD_LOCKS(all -> all.say(Ask.of(all.name(), all.name()).by(all.ownSession()).command())),
        ENDED_HOLDS(LargestRequests::endHolds),
        SHARED_HOLDS_OF_SEVERAL_LOCKS(LargestRequests::shareSeveral),
        ENDED_HOLDS_OF_SEVERAL_LOCKS(LargestRequests::endSeveral),
        CANDIDATES(all -> all.enter(new ElectionName(all.name()))),
        WITHDRAWN_CANDIDATES(LargestRequests::withdraw),
        FINISHED_RUNS(all -> all.run(new JobName(all.name("job")))),
        DELETED_JOBS(LargestRequests::deleteJob),
        PAUSED_JOBS(all -> all.say(new Command.PauseJob(new JobName(all.name()), all.text(256), all.text(256)))),
        EVENTS(LargestRequests::publishLargest),
        EVENTS_WITH_CAUSES(LargestRequests::publishWithCauses),
        EVENTS_THAT_KNOW_RETIRED_PROCESSES(all -> all.sayKnowingRetired(event(all.first, ORDERS, List.of()))),
        SESSIONS_THAT_KNOW_RETIRED_PROCESSES(all -> all.sayKnowingRetired(opening("p"))),
        KEYS_OF_DELETED_TOPICS(LargestRequests::publishAndDelete),
        CURSORS(LargestRequests::putCursors),
        ADMIN_REQUESTS(LargestRequests::askForMember),
        HOLDS_WITH_AN_END_TIME(LargestRequests::keepHold),
        USED_NAMES(LargestRequests::useNames),
        FIRINGS_OF_KEYS(LargestRequests::reportKey),
        LANES(all -> all.publishOnce(new PublishId.InLane(0, 1))),
        SOURCES(all -> all.publishOnce(new PublishId.OfSource(new SourceName("s".repeat(200)), 1, "m"))),
        KEYS_OF_TOPICS(all -> all.publishOnce(new PublishId.KeyOfTopic("k".repeat(200)))),
        FAILING_LISTENERS(LargestRequests::reportFailure);

        private final Consumer<LargestRequests> round;

        Kind(Consumer<LargestRequests> round) {
            this.round = round;
        }
    }

    final Set<Class<?>> sent = new LinkedHashSet<>();
    CoordinationState state = new CoordinationState();
    Rules rules;

    private final String letter;
    private final SessionId first;
    private long slot;
    private int names;

    /** @param letter the character that fills all texts */
    LargestRequests(Rules rules, String letter, long limit) {
        this.rules = rules;
        this.letter = letter;
        say(new Command.SetMemoryLimit(limit));
        first = open(name());
    }

    /** Prints the bytes of each kind: on the heap, on the heap after reading, and counted. Needs its own process. */
    public static void main(String[] arguments) {
        for (Kind kind : Kind.values()) {
            var requests = new LargestRequests(Rules.NEWEST, "漢", StateMeter.STANDARD).repeat(kind, 1);
            requests.restore();
            long before = HeapMeasurement.heap();
            long counted = requests.repeat(kind, 900).state.memory().used();
            long live = HeapMeasurement.heap() - before;
            requests.restore();
            try {
                System.out.printf("%s: %d %d %d%n", kind, live, HeapMeasurement.heap() - before, counted);
            } finally {
                Reference.reachabilityFence(requests);
            }
        }
    }

    LargestRequests repeat(Kind kind, int rounds) {
        for (int i = 0; i < rounds; i++) {
            kind.round.accept(this);
        }
        return this;
    }

    /** Applies a command as a node does, which has read it from its bytes. */
    Outcome say(Command command) {
        sent.add(command.getClass());
        Command read = CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(command)));
        return state.apply(new Position(++slot), Instant.EPOCH, read, rules).outcome();
    }

    /** Continues with the state that a node reads from a snapshot. */
    void restore() {
        state = CoordinationState.read(ByteBuffer.wrap(state.write()));
    }

    Outcome publish() {
        return say(event(first, ORDERS, List.of()));
    }

    static Command.OpenSession opening(String process) {
        return new Command.OpenSession(new ProcessName(process), Play.TTL, Map.of(), Optional.empty());
    }

    private String name() {
        return name(Integer.toString(names++));
    }

    private String name(String start) {
        return start + "x".repeat(200 - start.length());
    }

    private String text(int length) {
        String start = Integer.toString(names++);
        return start + letter.repeat(length - start.length());
    }

    private SessionId open(String process) {
        say(opening(process));
        return new SessionId(new ProcessName(process), new Position(slot));
    }

    private Owner ownSession() {
        return new Owner.OwnSession(new ProcessName(name()), Play.TTL);
    }

    private Outcome force(Command command) {
        sent.add(command.getClass());
        return say(new Command.Forced(text(256), Optional.of(text(256)), command));
    }

    private SessionId openLargest() {
        var metadata = new TreeMap<String, String>();
        for (int i = 0; i < 16; i++) {
            metadata.put(text(256), text(256));
        }
        var open = new Command.OpenSession(new ProcessName(name()), Play.TTL, metadata, Optional.of(text(200)));
        say(new Command.ByCaller(text(256), Optional.of(text(256)), Optional.empty(), open));
        return new SessionId(open.process(), new Position(slot));
    }

    private void endHolds() {
        var lock = new LockName(name());
        var session = open(name());
        var released = Ask.of(lock.text(), name()).in(session).command();
        var waiting = Ask.of(lock.text(), name()).by(ownSession()).queued().command();
        say(released);
        say(waiting);
        say(new Command.LeaveQueue(lock, waiting.hold(), ATTEMPT));
        say(new Command.Release(lock, released.hold(), Optional.empty()));
        say(Ask.of(lock.text(), name()).in(session).delay(Play.TTL).command());
        say(new Command.ExpireSession(session));
        say(new Command.LiftDelay(lock, new Position(slot)));
        var open = new Command.OpenSession(new ProcessName(name()), Play.TTL, Map.of(), Optional.of(text(200)));
        say(new Command.WithSession(open, Ask.of(lock.text(), name()).in(session).command()));
        var opened = new SessionId(open.process(), new Position(slot));
        force(new Command.BreakLock(lock));
        say(new Command.CloseSession(opened));
    }

    private void useNames() {
        if (rules != Rules.LEVEL_11) {
            say(new Command.UseNames(open(name()), List.of(new NameUse(NameUse.Kind.JOB, name(), text(1_024)))));
        }
    }

    private void reportKey() {
        if (rules.includes(Rules.LEVEL_13)) {
            var key = name().substring(0, 187);
            var election = new ElectionName("g:partitions:" + key);
            say(new Command.EnterElection(election, new CandidateName("c"), new Command.Owner.InSession(first), "", 0));
            var cause = Optional.of(text(300));
            var report = new KeyReport(key, new FencingToken(slot), Instant.EPOCH, KeyReport.Stage.DONE, cause, cause);
            say(new Command.ReportKeys(first, "g", new JobName(name()), text(1_024), List.of(report)));
        }
    }

    private void publishOnce(PublishId id) {
        if (rules != Rules.LEVEL_11) {
            var topic = new TopicName(name());
            say(new Command.PublishOnce(event(open(name()), topic, List.of()), id));
            say(new Command.DeleteTopic(topic));
        }
    }

    private void reportFailure() {
        if (rules != Rules.LEVEL_11) {
            say(new Command.SetCursor(
                    new Command.PutCursor(new TopicName(name()), new ConsumerName(name()), 0, Command.Rewind.IGNORED),
                    Optional.empty(),
                    Optional.of(CursorView.Store.DATABASE),
                    Optional.of(Position.ZERO),
                    Optional.of(new CursorView.Failure(1, 1, text(CursorView.Failure.LONGEST_MESSAGE)))));
        }
    }

    private void keepHold() {
        if (rules == Rules.LEVEL_11) {
            return; // it has no such commands
        }
        var asked = new Command.AcquireTimed(
                new LockName(name()), new HoldName(name()), open(name()), Duration.ofDays(1));
        say(asked);
        say(new Command.ShortenHold(asked.lock(), asked.hold(), Optional.empty(), asked.keepFor()));
        say(new Command.CloseSession(asked.session()));
        say(new Command.ExpireHolds());
    }

    private void shareSeveral() {
        say(AskMany.of(name(), name("a"), name("b"), name("c"), name("d")).shared().command());
    }

    private void endSeveral() {
        String[] locks = Stream.generate(this::name).limit(4).toArray(String[]::new);
        var held = new HoldName(name());
        var waiting = new HoldName(name());
        say(AskMany.of(held.text(), locks).in(first).command());
        say(AskMany.of(waiting.text(), locks).queued().command());
        say(new Command.LeaveMany(waiting, ATTEMPT));
        say(new Command.ReleaseMany(held, Optional.empty()));
    }

    private CandidateName enter(ElectionName election) {
        var candidate = new CandidateName(name());
        say(new Command.EnterElection(election, candidate, ownSession(), text(1_024), 0));
        return candidate;
    }

    private void withdraw() {
        var election = new ElectionName(name());
        var candidates = List.of(enter(election), enter(election));
        force(new Command.TransferLead(election, candidates.getLast()));
        candidates.forEach(candidate -> say(new Command.Withdraw(election, candidate)));
    }

    private void run(JobName job) {
        var session = open(name());
        var firing = Instant.ofEpochSecond(slot);
        say(new Command.ClaimRun(job, firing, session, text(256), 1));
        say(new Command.FinishRun(
                job, firing, new FencingToken(slot), RunView.Verdict.FAILED, Optional.of(text(1_024))));
        say(new Command.CloseSession(session));
    }

    private void deleteJob() {
        var job = new JobName(name());
        run(job);
        if (rules != Rules.LEVEL_11) {
            repeat(job);
        }
        say(new Command.PauseJob(job, text(256), text(256)));
        say(new Command.ResumeJob(job, text(256)));
        say(new Command.DeleteJob(job));
    }

    private void repeat(JobName job) {
        var session = open(name());
        var firing = Instant.ofEpochSecond(slot);
        say(new Command.UseNames(session, List.of(new NameUse(NameUse.Kind.SCHEDULE, job.text(), text(1_024)))));
        var force = RequestView.Force.NO;
        var asked = new RequestView.Asked(text(256), Optional.of(text(256)), Optional.of(text(200)), force);
        say(new Command.RequestRun(job, firing, asked));
        var claim = new Command.ClaimRun(job, firing, session, text(256), 1);
        say(new Command.ClaimAgain(claim, new Position(slot), force));
        var finish = new Command.FinishRun(
                job, firing, new FencingToken(slot), RunView.Verdict.FAILED, Optional.of(text(1_024)));
        say(new Command.FailRun(finish, 1, Play.TTL));
        say(new Command.CancelRequest(job, firing, text(256)));
        say(new Command.CloseSession(session));
    }

    private static Command.Publish event(SessionId session, TopicName topic, List<EventId> causes) {
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), causes);
        return new Command.Publish(session, topic, List.of(draft), Optional.empty());
    }

    private static List<StampedEvent> events(Outcome outcome) {
        return outcome instanceof Outcome.Published(var events) ? events : List.of();
    }

    private void publishLargest() {
        var draft = new EventDraft(text(200), Optional.of(text(500)), EventContent.Json.of(text(100)), List.of());
        say(new Command.Publish(first, ORDERS, List.of(draft), Optional.of(text(200))));
    }

    private void publishWithCauses() {
        for (var cause : events(publish())) {
            say(event(first, ORDERS, Collections.nCopies(EventDraft.MOST_CAUSES, cause.id())));
        }
    }

    /** The processes retire afterwards. Then only the stored context has their names. */
    private void sayKnowingRetired(Command command) {
        var topic = new TopicName("gone");
        var sessions = Stream.generate(() -> open(name())).limit(8).toList();
        var known = sessions.stream()
                .flatMap(session -> events(say(event(session, topic, List.of()))).stream())
                .map(event -> event.stamp().context())
                .reduce(CausalContext.EMPTY, CausalContext::union);
        say(new Command.WithContext(known, command));
        sessions.forEach(session -> say(new Command.CloseSession(session)));
        say(new Command.DeleteTopic(topic));
    }

    private void publishAndDelete() {
        var topic = new TopicName(name("topic"));
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        say(new Command.Publish(first, topic, List.of(draft), Optional.of(Integer.toString(++names))));
        say(new Command.DeleteTopic(topic));
    }

    private void putCursors() {
        var topic = new TopicName(name());
        var forgotten = new ConsumerName(name());
        say(new Command.PutCursor(topic, new ConsumerName(name()), 0, Command.Rewind.IGNORED));
        say(new Command.PutCursor(topic, forgotten, 0, Command.Rewind.IGNORED));
        say(new Command.ForgetCursor(topic, forgotten));
    }

    private void askForMember() {
        var request = new EventContent.OfAdminRequest(EventContent.Wish.ADD, 2, Optional.of(text(300)));
        force(new Command.NoteAdminRequest(request));
    }
}
