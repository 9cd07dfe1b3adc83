package dev.synod.spring.job;

import dev.synod.client.Runs.Basis;
import dev.synod.client.Runs.JobOptions;
import dev.synod.spring.aop.KeyNames;
import java.time.Instant;
import java.util.Optional;

/** A job whose method can also be called for a firing for which the scheduler does not call it. */
interface RunnableJob {

    int LONGEST_SCHEDULE = 1_024;

    String name();

    Schedule firings();

    CatchUp catchUp();

    /** Whether a call would pass {@code @LeaderOnly}. */
    boolean mayRun();

    /** Claims the firing, and runs it if the claim succeeds. Logs what the method throws. */
    void takeOver(Instant firing, Basis basis);

    /** What all instances must agree on. One whose schedule is disabled has no firings that could differ. */
    default Optional<String> schedule() {
        return firings() instanceof Schedule.ByHand
                ? Optional.empty()
                : Optional.of(KeyNames.shortened(firings().text(), LONGEST_SCHEDULE));
    }

    default JobOptions options() {
        return new JobOptions(name(), schedule(), catchUp().parameter());
    }
}
