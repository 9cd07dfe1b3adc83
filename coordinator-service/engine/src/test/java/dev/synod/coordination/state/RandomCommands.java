package dev.synod.coordination.state;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/** Commands about few things, so that they often meet: retries, conflicts, late duplicates, commands about the dead. */
final class RandomCommands {

    static final List<LockName> LOCKS = List.of(new LockName("ledger"), new LockName("mail"), new LockName("tape"));
    static final List<HoldName> HOLDS =
            List.of(new HoldName("a"), new HoldName("b"), new HoldName("c"), new HoldName("d"), new HoldName("e"));
    static final List<ElectionName> ELECTIONS = List.of(
            new ElectionName("reports"), new ElectionName("billing"), new ElectionName("crawl:partitions:a"));
    static final List<CandidateName> CANDIDATES = List.of(
            new CandidateName("x"), new CandidateName("y"), new CandidateName("z"), new CandidateName("w"));
    static final List<JobName> JOBS = List.of(new JobName("bill"), new JobName("mail"), new JobName("sweep"));
    static final List<Instant> FIRINGS =
            IntStream.range(0, 6).mapToObj(hour -> Instant.EPOCH.plusSeconds(3600L * hour)).toList();
    private static final List<ProcessName> PROCESSES = List.of(new ProcessName("p"), new ProcessName("q"));

    private final Random random;
    /** Of its own, so that who forces something changes nothing in what is asked. */
    private final Random force;
    /** Of its own too: who sends what. */
    private final Random callers;
    /** The same for which commands open their session. */
    private final Random openings;
    private final List<SessionId> known = new ArrayList<>();
    private final List<Command> said = new ArrayList<>();
    private final List<Claim> claims = new ArrayList<>();
    private final RandomEvents events;
    private final LockMode permit;
    private Optional<Random> timed = Optional.empty();
    private Optional<Random> requests = Optional.empty();
    private long now;

    RandomCommands(long seed) {
        random = new Random(seed);
        force = new Random(seed);
        callers = new Random(seed);
        openings = new Random(seed + 1);
        events = new RandomEvents(random, new Random(seed + 2));
        permit = new LockMode.Permit(1 + random.nextInt(3));
        known.add(new SessionId(PROCESSES.get(0), new Position(1_000_000)));
    }

    /** Draws commands about holds with an end time too. Their times fit decrees that are a second apart. */
    RandomCommands withTimedHolds() {
        timed = Optional.of(new Random(force.nextLong()));
        return this;
    }

    /** Draws commands that request runs, retry and repeat them too. */
    RandomCommands withRequests() {
        requests = Optional.of(new Random(force.nextLong()));
        return this;
    }

    /** Draws batches of sources too. They can give a session a floor. */
    RandomCommands withSources() {
        events.withSources();
        return this;
    }

    /** Sessions that commands may name from now on. */
    void heardOf(SessionId session) {
        known.add(session);
    }

    /** Events that commands may name from now on. */
    void heardOf(StampedEvent event) {
        events.heardOf(event);
    }

    /** Draws the command of {@code slot}; tokens and positions in it are of the slots before. */
    Command next(long slot) {
        now = slot;
        boolean retry = !said.isEmpty() && random.nextInt(6) == 0;
        Command command = retry ? said.get(said.size() - 1 - random.nextInt(Math.min(said.size(), 8))) : fresh();
        if (canOpen(command) && openings.nextInt(6) == 0) {
            command = opening(command);
        }
        if (command.namesSession() && !(command instanceof Command.ByCaller) && callers.nextInt(3) == 0) {
            command = by(command);
        }
        if (command instanceof Command.ByCaller(var by, var why, var permitted, Command.ClaimRun claim)) {
            claims.add(new Claim(claim.job(), claim.firing(), slot));
        }
        if (command.namesSession() && random.nextInt(4) == 0) {
            command = new Command.WithContext(events.context(session()), command);
        }
        if ((command instanceof Command.BreakLock || command instanceof Command.TransferLead) && force.nextInt(4) > 0) {
            var reason = force.nextBoolean() ? Optional.of("it hangs") : Optional.<String>empty();
            command = new Command.Forced(force.nextBoolean() ? "anna" : "ben", reason, command);
        }
        said.add(command);
        if (command instanceof Command.RequestRun request) {
            claims.add(new Claim(request.job(), request.firing(), slot));
        }
        if (command instanceof Command.ClaimAgain again) {
            claims.add(new Claim(again.job(), again.claim().firing(), slot));
        }
        if (command instanceof Command.ClaimRun claim) {
            claims.add(new Claim(claim.job(), claim.firing(), slot));
        }
        return command;
    }

    private static boolean canOpen(Command command) {
        return command instanceof Command.Creates
                || command instanceof Command.ClaimRun
                || command instanceof Command.LeaveQueue
                || command instanceof Command.LeaveMany;
    }

    private Command opening(Command command) {
        var key = Optional.of("key" + openings.nextInt(2));
        var process = PROCESSES.get(openings.nextInt(PROCESSES.size()));
        var open = new Command.OpenSession(process, Duration.ofSeconds(10), Map.of("zone", "a"), key);
        return new Command.WithSession(open, command);
    }

    private Command by(Command command) {
        var reason = callers.nextBoolean() ? Optional.of("it hangs") : Optional.<String>empty();
        var permitted = callers.nextInt(3) == 0
                ? Optional.<SessionId>empty()
                : Optional.of(known.get(Math.max(0, known.size() - 1 - callers.nextInt(7))));
        return new Command.ByCaller(callers.nextBoolean() ? "anna" : "ben", reason, permitted, command);
    }

    private Command ofTimedHold(Random from) {
        LockName lock = LOCKS.get(from.nextInt(LOCKS.size()));
        HoldName hold = HOLDS.get(from.nextInt(2));
        var keepFor = Duration.ofSeconds(from.nextInt(60));
        return switch (from.nextInt(8)) {
            case 0 -> new Command.ExpireHolds();
            case 1, 2, 3 -> new Command.ShortenHold(lock, hold, token(from), keepFor);
            default -> new Command.AcquireTimed(lock, hold, known.getLast(), keepFor);
        };
    }

    private Command fresh() {
        return timed.filter(from -> from.nextInt(8) == 0)
                .map(this::ofTimedHold)
                .or(() -> requests.filter(from -> !claims.isEmpty() && from.nextInt(8) == 0).map(this::ofRequest))
                .orElseGet(this::untimed);
    }

    private Command ofRequest(Random from) {
        Claim last = claims.get(claims.size() - 1 - from.nextInt(Math.min(claims.size(), 2)));
        var forced = from.nextBoolean() ? RequestView.Force.YES : RequestView.Force.NO;
        var text = Optional.of("text" + from.nextInt(9)).filter(any -> from.nextBoolean());
        var token = new FencingToken(last.slot());
        return switch (from.nextInt(10)) {
            case 0 -> new Command.CancelRequest(last.job(), last.firing(), "anna");
            case 1, 2 -> new Command.RequestRun(
                    last.job(), last.firing(), new RequestView.Asked("by" + from.nextInt(2), text, text, forced));
            case 3, 4 -> new Command.FinishRun(last.job(), last.firing(), token, RunView.Verdict.SUCCEEDED, text);
            case 5, 6 -> new Command.FailRun(
                    new Command.FinishRun(last.job(), last.firing(), token, RunView.Verdict.FAILED, text),
                    2,
                    Duration.ofSeconds(from.nextInt(9)));
            default -> new Command.ClaimAgain(
                    new Command.ClaimRun(last.job(), last.firing(), known.getLast(), "runner", 2),
                    new Position(last.slot()),
                    forced);
        };
    }

    private Command untimed() {
        return switch (random.nextInt(44)) {
            case 0, 1, 2 -> new Command.OpenSession(one(PROCESSES), ttl(), metadata(), key());
            case 3 -> new Command.CloseSession(session());
            case 4 -> new Command.ExpireSession(session());
            case 5, 6 -> new Command.Release(one(LOCKS), one(HOLDS), token(random));
            case 7, 8 -> new Command.LeaveQueue(one(LOCKS), one(HOLDS), attempt());
            case 9 -> random.nextBoolean() ? new Command.BreakLock(one(LOCKS), token(force)) : lift();
            case 10 -> lift();
            case 11, 12, 13, 14 -> new Command.EnterElection(
                    one(ELECTIONS), one(CANDIDATES), owner(), "value" + random.nextInt(2), random.nextInt(3) - 1);
            case 15 -> new Command.Withdraw(one(ELECTIONS), one(CANDIDATES));
            case 16 -> new Command.TransferLead(one(ELECTIONS), one(CANDIDATES));
            case 17, 18, 19 -> many();
            case 20 -> new Command.ReleaseMany(one(HOLDS), token(random));
            case 21 -> new Command.LeaveMany(one(HOLDS), attempt());
            case 22, 23 -> new Command.ClaimRun(
                    one(JOBS),
                    one(FIRINGS),
                    session(),
                    "runner" + random.nextInt(2),
                    1 + random.nextInt(3),
                    one(List.of(Command.Overlap.values())));
            case 24 -> random.nextInt(4) == 0 ? ofJob(one(JOBS)) : finish();
            case 25, 26, 27, 28, 29, 30, 31, 32, 33 -> events.draw(session(), now);
            case 42, 43 -> new Command.UseNames(session(), uses());
            default -> new Command.Acquire(
                    one(LOCKS), one(HOLDS), owner(), mode(), lockDelay(), waiting(), attempt());
        };
    }

    private Command many() {
        List<MultiHoldView.Share> shares = LOCKS.stream()
                .filter(lock -> random.nextInt(3) > 0)
                .map(lock -> new MultiHoldView.Share(lock, mode()))
                .toList();
        List<MultiHoldView.Share> some =
                shares.isEmpty() ? List.of(new MultiHoldView.Share(one(LOCKS), LockMode.SHARED)) : shares;
        return new Command.AcquireMany(one(HOLDS), owner(), some, lockDelay(), waiting(), attempt());
    }

    private List<NameUse> uses() {
        var kinds = List.of(NameUse.Kind.values());
        return IntStream.range(0, random.nextInt(4))
                .mapToObj(i -> new NameUse(one(kinds), JOBS.get(random.nextInt(2)).text(), "value" + random.nextInt(2)))
                .toList();
    }

    private Command ofJob(JobName job) {
        String by = random.nextBoolean() ? "anna" : "ben";
        return switch (random.nextInt(8)) {
            case 0 -> new Command.PauseJob(job, random.nextBoolean() ? "it hangs" : "it costs", by);
            case 1, 2, 3 -> new Command.ResumeJob(job, by);
            default -> new Command.DeleteJob(job);
        };
    }

    private Command finish() {
        RunView.Verdict verdict = one(List.of(RunView.Verdict.values()));
        Optional<String> detail = random.nextBoolean() ? Optional.of("rows: 7") : Optional.empty();
        Claim claim = claims.isEmpty() || random.nextInt(8) == 0
                ? new Claim(one(JOBS), one(FIRINGS), recent(random))
                : claims.get(claims.size() - 1 - random.nextInt(Math.min(claims.size(), 4)));
        var token = new FencingToken(claim.slot());
        return random.nextInt(5) == 0
                ? new Command.AbandonRun(claim.job(), claim.firing(), token)
                : new Command.FinishRun(claim.job(), claim.firing(), token, verdict, detail);
    }

    /** A run that was asked for, and the token that it has if it was had. */
    private record Claim(JobName job, Instant firing, long slot) {}

    private Command lift() {
        return new Command.LiftDelay(one(LOCKS), new Position(recent(random)));
    }

    private long recent(Random from) {
        return Math.max(1, now - from.nextInt(12));
    }

    private SessionId session() {
        return known.get(Math.max(0, known.size() - 1 - random.nextInt(7)));
    }

    private Owner owner() {
        return random.nextInt(3) == 0 ? new Owner.OwnSession(one(PROCESSES), ttl()) : new Owner.InSession(session());
    }

    private LockMode mode() {
        return switch (random.nextInt(8)) {
            case 0, 1, 2 -> LockMode.EXCLUSIVE;
            case 3, 4, 5 -> LockMode.SHARED;
            case 6 -> permit;
            default -> new LockMode.Permit(2);
        };
    }

    private Waiting waiting() {
        return switch (random.nextInt(4)) {
            case 0 -> new Waiting.No();
            case 1 -> new Waiting.InQueue();
            default -> new Waiting.AtMost(Duration.ofMillis(random.nextInt(3)));
        };
    }

    private Duration ttl() {
        return Duration.ofSeconds(10L * (1 + random.nextInt(4) / 3));
    }

    private Duration lockDelay() {
        return Duration.ofSeconds(Math.max(0, random.nextInt(8) - 5));
    }

    private Map<String, String> metadata() {
        return random.nextInt(4) == 0 ? Map.of("zone", "b", "rack", "7") : Map.of("zone", "a");
    }

    private Optional<String> key() {
        return random.nextBoolean() ? Optional.of("key" + random.nextInt(2)) : Optional.empty();
    }

    private Optional<FencingToken> token(Random from) {
        return from.nextInt(3) == 0 ? Optional.of(new FencingToken(recent(from))) : Optional.empty();
    }

    private AttemptId attempt() {
        return new AttemptId(random.nextInt(3));
    }

    private <T> T one(List<T> of) {
        return of.get(random.nextInt(of.size()));
    }
}
