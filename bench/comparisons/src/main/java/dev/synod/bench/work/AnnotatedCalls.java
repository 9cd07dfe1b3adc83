package dev.synod.bench.work;

import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Work;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import java.util.function.Function;

/** Calls of annotated methods, without a transaction. */
public final class AnnotatedCalls {

    private final Applications applications;
    private final Deployment deployment;

    static class Methods {

        @DistributedLock(name = "counter:#{#key}", waitAtMost = "20s")
        public void locked(Counters counters, int key) {
            counters.add(key);
        }

        @ClusterConcurrencyLimit(name = "permits", limit = 64, waitAtMost = "20s")
        public void limited() {
            // Only the permit is measured.
        }

        @CausalEvent(topic = "written", type = "written")
        public String published(String text) {
            return text;
        }
    }

    public AnnotatedCalls(Applications applications, Deployment deployment) {
        this.applications = applications;
        this.deployment = deployment;
    }

    public Contender locks() {
        return contender("lock", methods -> {
            var counters = new Counters();
            return Work.updating(counters::total, (thread, key) -> methods.locked(counters, key));
        });
    }

    public Contender permits() {
        return contender("permit", methods -> Work.of((thread, key) -> methods.limited()));
    }

    /** Without the outbox, as the client's own call. */
    public Contender writes(int bytes) {
        var text = "x".repeat(bytes);
        return contender(
                "event of " + bytes + " bytes",
                methods -> Work.of((thread, key) -> methods.published(text)),
                "synod.client.outbox.enabled=false");
    }

    private Contender contender(String feature, Function<Methods, Work> work, String... settings) {
        return new Contender(Contender.SYNOD, deployment.of("annotation, " + feature),
                () -> work.apply(applications.withSynod(Methods.class, deployment, settings).getBean(Methods.class)));
    }
}
