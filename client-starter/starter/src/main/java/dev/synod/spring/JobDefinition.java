package dev.synod.spring;

import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A job that is declared in code: its name, its schedule, and the rules of {@link OncePerCluster}, with the same
 * defaults. It is immutable: each method returns a changed copy.
 *
 * <pre>{@code
 * var nightly = JobDefinition.cron("settlement", "0 30 1 * * *", ZoneOffset.UTC).catchUp("3d").retries(5);
 * jobs.schedule(nightly, this::settle);
 * }</pre>
 *
 * @param cron empty if the job has a rate
 * @param zone of the cron expression
 * @param rate empty if the job has a cron expression
 * @param rules the attributes of {@link OncePerCluster} that are set, by their names
 */
public record JobDefinition(
        String name, Optional<String> cron, ZoneId zone, Optional<Duration> rate, Map<String, Object> rules) {

    public JobDefinition {
        if (cron.isPresent() == rate.isPresent()) {
            throw new IllegalArgumentException("the job " + name + " needs either a cron expression or a rate");
        }
        rules = Map.copyOf(rules);
    }

    /** A job with a cron expression as in {@code @Scheduled}. With {@code -}, it runs only on request. */
    public static JobDefinition cron(String name, String expression, ZoneId zone) {
        return new JobDefinition(name, Optional.of(expression.strip()), zone, Optional.empty(), Map.of());
    }

    /** A job whose firings are the multiples of the rate since 1970. */
    public static JobDefinition fixedRate(String name, Duration rate) {
        return new JobDefinition(name, Optional.empty(), ZoneOffset.UTC, Optional.of(rate), Map.of());
    }

    /** See {@link OncePerCluster#catchUp}. */
    public JobDefinition catchUp(String which) {
        return with("catchUp", which);
    }

    /** See {@link OncePerCluster#retries}. */
    public JobDefinition retries(int times) {
        return with("retries", times);
    }

    /** See {@link OncePerCluster#retryPause}. */
    public JobDefinition retryPause(Duration pause) {
        return with("retryPause", pause.toString());
    }

    /** See {@link OncePerCluster#timeout}. */
    public JobDefinition timeout(Duration limit) {
        return with("timeout", limit.toString());
    }

    /** Lets runs overlap: see {@link OncePerCluster#overlap}. */
    public JobDefinition overlap() {
        return with("overlap", true);
    }

    /** See {@link OncePerCluster#maxAttempts}. */
    public JobDefinition maxAttempts(int attempts) {
        return with("maxAttempts", attempts);
    }

    private JobDefinition with(String rule, Object value) {
        var changed = new HashMap<>(rules);
        changed.put(rule, value);
        return new JobDefinition(name, cron, zone, rate, changed);
    }
}
