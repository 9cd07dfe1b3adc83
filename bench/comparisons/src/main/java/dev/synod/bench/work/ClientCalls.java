package dev.synod.bench.work;

import dev.synod.api.event.CursorRequest;
import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Traffic;
import dev.synod.bench.load.Work;
import dev.synod.client.Elections;
import dev.synod.client.Events;
import dev.synod.client.Locks;
import dev.synod.client.Runs;
import dev.synod.client.SynodClient;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.context.ApplicationContext;
import org.springframework.util.function.ThrowingFunction;

/** Calls of the starter's beans, without a transaction. All threads share the application's session. */
public final class ClientCalls {

    private static final Duration WAIT = Duration.ofSeconds(20);

    private final Applications applications;
    private final Deployment deployment;

    public ClientCalls(Applications applications, Deployment deployment) {
        this.applications = applications;
        this.deployment = deployment;
    }

    public Contender locks() {
        return contender("lock", application -> {
            var locks = application.getBean(Locks.class);
            return Counters.under((thread, key) -> locks.acquire("counter:" + key, WAIT));
        });
    }

    public Contender writes(int bytes) {
        return contender("event of " + bytes + " bytes", application -> {
            var events = application.getBean(Events.class);
            var event = new Events.Publication("written", Optional.empty(), "x".repeat(bytes));
            return Work.of((thread, key) -> events.publish("written", event));
        });
    }

    public Contender severalLocks(int count) {
        return contender(count + " locks at once", application -> {
            var locks = application.getBean(Locks.class);
            return Counters.under((thread, key) -> {
                var names = IntStream.range(0, count).mapToObj(lock -> "counter:" + key + ":" + lock);
                return locks.tryAcquireAll(names.collect(Collectors.toCollection(TreeSet::new)), WAIT).orElseThrow();
            });
        });
    }

    /** A call enters the thread's election, waits until it leads, and withdraws. */
    public Contender leads() {
        return contender("lead", application -> {
            record Seeker(Elections.Candidacy candidacy, Semaphore granted) {}
            var seekers = IntStream.range(0, Traffic.MANY.threads())
                    .mapToObj(thread -> application.getBean(Elections.class).stand(Unique.name("election")))
                    .map(candidacy -> new Seeker(candidacy, new Semaphore(0)))
                    .toList();
            for (var seeker : seekers) {
                seeker.candidacy().withdraw();
                seeker.candidacy().onGranted(lead -> seeker.granted().release());
            }
            return Work.of((thread, key) -> {
                var seeker = seekers.get(thread);
                seeker.candidacy().standAgain();
                if (!seeker.granted().tryAcquire(WAIT.toSeconds(), TimeUnit.SECONDS)) {
                    throw new TimeoutException(seeker.candidacy().election());
                }
                seeker.candidacy().withdraw();
            });
        });
    }

    public Contender runs() {
        return contender("run of a job", application -> {
            var runs = application.getBean(Runs.class);
            var job = Unique.name("job") + "-";
            return Work.of((thread, key) -> runs.claim(job + thread, Unique.firing(), 1).orElseThrow().succeeded());
        });
    }

    public Contender pages(int size) {
        return contender("page of " + size + " events", application -> {
            var events = application.getBean(Events.class);
            var topic = Unique.name("page");
            // The cursor keeps the events if memory gets short.
            application.getBean(SynodClient.class).putCursor(topic, "bench", new CursorRequest(Optional.of(0L)), false);
            for (int event = 0; event < size; event++) {
                events.publish(topic, new Events.Publication("written", Optional.empty(), RestCalls.PAGED));
            }
            return Work.of((thread, key) -> events.after(topic, 0, Duration.ZERO).get(size - 1).id());
        });
    }

    private Contender contender(String feature, ThrowingFunction<ApplicationContext, Work> work) {
        return new Contender(Contender.SYNOD, deployment.of("client, " + feature),
                () -> work.apply(applications.withSynod(AnnotatedCalls.Methods.class, deployment)));
    }
}
