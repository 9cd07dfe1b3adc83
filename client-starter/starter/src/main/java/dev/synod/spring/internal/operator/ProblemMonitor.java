package dev.synod.spring.internal.operator;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.api.Subject;
import dev.synod.api.operator.Checkup;
import dev.synod.api.operator.OperatorRequest;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.client.SynodException;
import dev.synod.client.internal.MachineTimers;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.call.PhasedLifecycle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Asks regularly for the problems that concern this application, and logs when each begins and ends. */
public final class ProblemMonitor extends PhasedLifecycle {

    /** The code of the problem that a check has failed. */
    public static final String NOT_CHECKED = "not-checked";

    private static final Logger LOG = LoggerFactory.getLogger(ProblemMonitor.class);

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Operators operators;
    private final String application;
    private final Timers timers;
    private final Executor threads;
    private final BooleanSupplier isWanted;
    private final List<Consumer<Checkup>> followers = new ArrayList<>();
    private final AtomicInteger failures = new AtomicInteger();

    private Checkup last = new Checkup(List.of(), List.of());
    private Optional<Timers.Timer> next = Optional.empty();

    /** @param isWanted whether a regular check is to be made now */
    public ProblemMonitor(
            Operators operators, String application, Timers timers, Executor threads, BooleanSupplier isWanted) {
        super(DEFAULT_PHASE);
        this.operators = operators;
        this.application = application;
        this.timers = timers;
        this.threads = threads;
        this.isWanted = isWanted;
    }

    /** The text of a problem changes as time passes. */
    private record Identity(String code, Optional<Subject> about, Optional<String> listener) {

        static Identity of(Item problem) {
            return new Identity(problem.code(), problem.about(), problem.listener());
        }
    }

    /** A request about this application. */
    public OperatorRequest request(OperatorRoute route) {
        return OperatorRequest.of(route).with("application", application);
    }

    /** The result of the last check. */
    public synchronized Checkup last() {
        return last;
    }

    /** Calls the follower now, and after each check. */
    public synchronized void follow(Consumer<Checkup> follower) {
        followers.add(follower);
        follower.accept(last);
    }

    /** Checks now. If that fails, the earlier problems stay, since nobody knows that they have ended. */
    public Checkup check() {
        return check(1);
    }

    /** @param enough how many failures in a row are a problem */
    private Checkup check(int enough) {
        try {
            var now = operators.send(request(OperatorRoute.CHECKUP), Checkup.class);
            failures.set(0);
            return note(now);
        } catch (SynodException | IllegalArgumentException failed) {
            if (failures.incrementAndGet() < enough) {
                return last();
            }
            var unknown = new Item(
                    NOT_CHECKED,
                    Severity.error,
                    "This instance cannot look for problems of its jobs and listeners: " + failed.getMessage(),
                    Optional.empty(),
                    Optional.empty());
            var earlier = last().problems().stream().filter(problem -> !problem.code().equals(NOT_CHECKED));
            return note(new Checkup(Stream.concat(Stream.of(unknown), earlier).toList(), List.of()));
        }
    }

    private synchronized Checkup note(Checkup now) {
        for (var begun : onlyIn(now, last)) {
            LOG.atLevel(begun.severity() == Severity.error ? Level.ERROR : Level.WARN).log(
                    "problem {} begins: {}",
                    begun.code(),
                    Operators.printable(begun.text() + begun.remedy().map(remedy -> " " + remedy).orElse("")));
        }
        for (var ended : onlyIn(last, now)) {
            LOG.info("problem {} has ended. It was: {}", ended.code(), Operators.printable(ended.text()));
        }
        last = now;
        followers.forEach(follower -> follower.accept(now));
        return now;
    }

    private static List<Item> onlyIn(Checkup one, Checkup other) {
        var known = other.problems().stream().map(Identity::of).collect(Collectors.toSet());
        return one.problems().stream().filter(problem -> !known.contains(Identity.of(problem))).toList();
    }

    /** A test's clock passes days at once, and nobody reads its log. */
    @Override
    protected synchronized void begin() {
        next.ifPresent(Timers.Timer::cancel);
        next = isRunning() && timers instanceof MachineTimers
                ? Optional.of(timers.after(INTERVAL, () -> threads.execute(this::checkAndGoOn)))
                : Optional.empty();
    }

    private void checkAndGoOn() {
        try {
            if (isRunning() && isWanted.getAsBoolean()) {
                check(2); // one may meet the restart of a sidecar, or a new president
            }
        } finally {
            begin();
        }
    }

    @Override
    protected synchronized void end() {
        next.ifPresent(Timers.Timer::cancel);
    }
}
