package dev.synod.simulation.client;

import dev.synod.api.AbortRequest;
import dev.synod.api.FiringPage;
import dev.synod.api.PauseRequest;
import dev.synod.api.StartRunRequest;
import dev.synod.service.JobService;
import dev.synod.service.Result;
import dev.synod.simulation.history.History;
import dev.synod.simulation.history.JobRecord;
import dev.synod.simulation.history.ScheduledJob;
import dev.synod.simulation.history.ScheduledJob.Release;
import dev.synod.simulation.world.Chance;
import dev.synod.simulation.world.SimulatedClock;
import dev.synod.simulation.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Two instances of an application with scheduled jobs, and their operator. While there are faults, instances stop,
 * crash and get new releases, and the operator pauses, requests, cancels, aborts and deletes. Afterwards the instances
 * stay up and do what is left.
 */
public final class JobCrowd {

    /** How long after the faults the jobs may have work, in nanoseconds. */
    public static final long CATCHING_UP = 180_000_000_000L;

    private static final long SECOND = 1_000_000_000L;
    private static final String OPERATOR = "operator";

    /** So long after the last work, the sessions of crashed instances have ended, and no retry waits. */
    private static final long QUIET = 8 * SECOND;

    /** A firing without a run is not shown as missed at once. */
    private static final Duration LATE = Duration.ofMinutes(2);

    private final World world;
    private final List<Client> instances;
    private final Client operator;
    private final JobRecord record = new JobRecord();

    /** Whether all instances are down at the last firing, which is the only one that some jobs make up in the end. */
    private final boolean endsWithoutInstances;

    private boolean isStormy = true;
    private boolean isResumed;
    private long worked;

    public JobCrowd(World world, History history) {
        this.world = world;
        instances = Stream.of(1, 2)
                .map(number -> new Client(number, world, new Door(world, history, number), this::life))
                .toList();
        operator = new Client(3, world, new Door(world, history, 3), this::life);
        endsWithoutInstances = operator.chance().happens(0.5);
    }

    public void begin() {
        instances.forEach(Client::live);
        operate();
    }

    /** Whether all firings have passed. */
    public boolean hasFired() {
        return world.queue().now() > ScheduledJob.LAST_FIRING;
    }

    /** From now on nothing goes wrong in the application, and no answer is lost. */
    public void calmDown() {
        isStormy = false;
        instances.forEach(Client::losesNothing);
        operator.losesNothing();
    }

    /** Whether no job is paused, and the instances have been up with nothing to do for long. */
    public boolean isQuiet() {
        return isResumed
                && instances.stream().allMatch(instance -> instance.keeper().tenancy().isPresent())
                && world.queue().now() > worked + QUIET;
    }

    /** Has the operator list the firings of all jobs, and then stops the instances. */
    public void stop() {
        for (var job : ScheduledJob.values()) {
            insist(
                    services -> services.after(LATE)
                            .jobs()
                            .firings(job.job().text(), Optional.empty(), Optional.empty(), services.context()),
                    page -> {
                        record.saw(job, ((Result.Ok<FiringPage>) page).body().firings());
                        if (record.shown().size() == ScheduledJob.values().length) {
                            instances.forEach(Client::stop);
                        }
                    });
        }
    }

    public boolean hasStopped() {
        return instances.stream().allMatch(Client::hasStopped);
    }

    public JobRecord record() {
        return record;
    }

    boolean isStormy() {
        return isStormy;
    }

    void worked() {
        worked = world.queue().now();
    }

    /** Runs an action at a time of the true wall clock, unless that has passed. */
    void at(Instant time, Runnable action) {
        long nanos = Duration.between(SimulatedClock.trueTime(0), time).toNanos();
        if (nanos > world.queue().now()) {
            world.queue().at(nanos, action);
        }
    }

    // ---- an instance

    /** What an instance does in one session. */
    private Client.Activity life(Client client) {
        return done -> {
            var instance = new JobInstance(client, this);
            instance.begin();
            stay(instance, done);
        };
    }

    /** After the faults, only an instance of an earlier release stops. */
    private void stay(JobInstance instance, Runnable done) {
        Client client = instance.client();
        Chance chance = client.chance();
        long now = world.queue().now();
        boolean isLast = isStormy && endsWithoutInstances && now > ScheduledJob.LAST_FIRING - 2 * SECOND;
        boolean stops = isLast || (isStormy ? chance.happens(0.04) : instance.release() != Release.THIRD);
        Runnable restart = () -> client.sleep(chance.between(0, 4 * SECOND) + (isLast ? 4 * SECOND : 0), done);
        if (!instance.isDeclared()) {
            worked();
        }
        if (!instance.tenancy().isBelieved() || client.isStopping()) {
            worked();
            done.run();
        } else if (!stops) {
            client.sleep(SECOND / 4, () -> stay(instance, done));
        } else if (chance.happens(0.5)) {
            client.keeper().close(restart);
        } else {
            instance.tenancy().end(now); // a crash
            restart.run();
        }
    }

    // ---- the operator

    private void operate() {
        Chance chance = operator.chance();
        if (!isStormy) {
            resume(List.of(ScheduledJob.values()), () -> {
                worked();
                isResumed = true;
            });
            return;
        }
        var job = chance.pick(ScheduledJob.values());
        String name = job.job().text();
        Instant firing = chance.pick(ScheduledJob.Schedule.EVEN.firings());
        Runnable next = () -> operator.sleep(chance.around(SECOND), this::operate);
        int drawn = chance.below(20);
        if (drawn < 4) {
            var pause = new PauseRequest(Optional.of("a test"));
            insist(
                    services -> services.runs().pause(name, pause, OPERATOR, services.context()),
                    any -> operator.sleep(chance.between(0, 4 * SECOND), () -> resume(List.of(job), next)));
        } else if (drawn < 16) {
            var body = drawn < 7 ? StartRunRequest.now() : StartRunRequest.of(firing);
            var sender = new JobService.Sender(OPERATOR, Optional.of(operator.newName()));
            insist(services -> services.jobs().request(name, body, sender, services.context()), any -> next.run());
        } else if (drawn < 19) {
            insist(
                    services -> services.jobs().cancel(name, firing.toString(), OPERATOR, services.context()),
                    any -> next.run());
        } else {
            insist(services -> services.runs().delete(name, services.context()), any -> next.run());
        }
    }

    /** The operator aborts every other call that hangs. */
    void hangs(ScheduledJob job) {
        Chance chance = operator.chance();
        var abort = new AbortRequest(Optional.of(chance.happens(0.3)));
        if (chance.happens(0.5)) {
            operator.sleep(chance.between(0, 3 * SECOND), () -> ServiceCall.ask(
                    operator,
                    services -> services.hungCalls().abort(job.job().text(), abort, OPERATOR, services.context()),
                    any -> {}));
        }
    }

    private void resume(List<ScheduledJob> jobs, Runnable then) {
        if (jobs.isEmpty()) {
            then.run();
            return;
        }
        insist(
                services -> services.runs().resume(jobs.getFirst().job().text(), OPERATOR, services.context()),
                any -> resume(jobs.subList(1, jobs.size()), then));
    }

    private <T> void insist(Function<ServiceCall.Services, Result<T>> request, Consumer<Result<T>> then) {
        ServiceCall.ask(operator, request, answer -> answer.ifPresentOrElse(
                then, () -> operator.sleep(operator.chance().around(SECOND / 10), () -> insist(request, then))));
    }
}
