package dev.synod.simulation.client;

import dev.synod.api.JobNews;
import dev.synod.api.UseNamesRequest;
import dev.synod.api.WatchJobsRequest;
import dev.synod.service.JobService;
import dev.synod.service.Result;
import dev.synod.simulation.history.ScheduledJob;
import dev.synod.simulation.history.ScheduledJob.Release;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One session of an instance: it declares the jobs of its release, and has one waiting request for all of them. */
final class JobInstance {

    private static final long ASKS_AGAIN = 500_000_000L;

    private final Client client;
    private final Tenancy tenancy;
    private final Release release;
    private final Map<String, JobRunner> runners = new LinkedHashMap<>();
    private boolean isDeclared;
    private boolean hadNoAnswer;

    JobInstance(Client client, JobCrowd crowd) {
        this.client = client;
        tenancy = client.keeper().tenancy().orElseThrow();
        release = Release.at(client.world().queue().now());
        for (var job : ScheduledJob.values()) {
            runners.put(job.job().text(), new JobRunner(this, job, crowd));
        }
    }

    Client client() {
        return client;
    }

    Tenancy tenancy() {
        return tenancy;
    }

    Release release() {
        return release;
    }

    String session() {
        return tenancy.session().toString();
    }

    /** Whether the cluster has accepted all its schedules. Until then, that of the moved job is the one it may lack. */
    boolean isDeclared() {
        return isDeclared;
    }

    /** Whether a request of this session may still be on its way. */
    boolean hadNoAnswer() {
        return hadNoAnswer;
    }

    void begin() {
        declare(() -> {
            runners.values().forEach(JobRunner::begin);
            watch();
        });
    }

    private void declare(Runnable then) {
        var uses = new ArrayList<UseNamesRequest.@Nullable Use>();
        for (var job : ScheduledJob.values()) {
            var text = job.schedule(release).map(ScheduledJob.Schedule::text);
            var kind = Optional.of(text.isPresent() ? "schedule" : "turned_off");
            uses.add(new UseNamesRequest.Use(kind, Optional.of(job.job().text()), Optional.of(text.orElse("-"))));
        }
        var body = new UseNamesRequest(Optional.of(uses));
        insist(services -> services.names().use(session(), body, services.context()), result -> {
            isDeclared = result instanceof Result.Ok;
            if (!isDeclared) {
                client.sleep(ASKS_AGAIN, () -> declare(() -> {}));
            }
            then.run();
        });
    }

    private void watch() {
        var watches = new ArrayList<WatchJobsRequest.@Nullable Watch>();
        runners.values().forEach(runner -> watches.add(runner.watch()));
        var body = new WatchJobsRequest(Optional.of(watches));
        var watcher = new JobService.Watcher(session(), Optional.of("2s"), job -> true);
        insist(services -> services.jobs().news(watcher, body, services.context()), result -> {
            if (result instanceof Result.Ok<JobNews> news) {
                news.body().jobs().forEach(job -> Objects.requireNonNull(runners.get(job.job())).hear(job));
                runners.values().forEach(JobRunner::lookForLateClaim);
                watch();
            } else {
                tenancy.end(client.world().queue().now());
            }
        });
    }

    /** Asks until it has an answer, or the session is over. */
    <T> void insist(Function<ServiceCall.Services, Result<T>> request, Consumer<Result<T>> then) {
        if (!tenancy.isBelieved()) {
            return;
        }
        ServiceCall.ask(client, request, answer -> answer.ifPresentOrElse(then, () -> {
            hadNoAnswer = true;
            client.sleep(client.chance().around(100_000_000), () -> insist(request, then));
        }));
    }
}
