package dev.synod.bench.work;

import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Work;
import dev.synod.client.Events;
import dev.synod.client.Locks;
import java.time.Duration;
import java.util.Optional;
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

    private Contender contender(String feature, ThrowingFunction<ApplicationContext, Work> work) {
        return new Contender(Contender.SYNOD, deployment.of("client, " + feature),
                () -> work.apply(applications.withSynod(LockedTransactions.Locking.class, deployment)));
    }
}
