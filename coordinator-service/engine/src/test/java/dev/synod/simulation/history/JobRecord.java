package dev.synod.simulation.history;

import dev.synod.api.Firing;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How the calls of the scheduled jobs have really ended, and what an operator was shown of their firings at last. */
public final class JobRecord {

    private final Map<Long, Ending> endings = new HashMap<>();
    private final Map<ScheduledJob, List<Firing>> shown = new EnumMap<>(ScheduledJob.class);

    /** The end of a call. */
    public sealed interface Ending {

        record Committed() implements Ending {}

        record Threw(String what) implements Ending {}
    }

    public void ended(long token, Ending ending) {
        endings.put(token, ending);
    }

    /** Empty if the call with this token has not ended, or has never begun. */
    public Optional<Ending> ending(long token) {
        return Optional.ofNullable(endings.get(token));
    }

    public void saw(ScheduledJob job, List<Firing> firings) {
        shown.put(job, firings);
    }

    public Map<ScheduledJob, List<Firing>> shown() {
        return shown;
    }
}
