package dev.synod.spring.internal.job;

import dev.synod.client.Runs.Retries;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.AnnotationTexts;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The attributes of {@link OncePerCluster} that say when a firing runs, and how often. */
record JobRules(int maxAttempts, boolean overlap, CatchUp catchUp, Optional<Retries> retries) {

    /** The most that the cluster allows. */
    static final int MOST_ATTEMPTS = 1_000;

    /** Of a leader's cron method without {@link OncePerCluster}. */
    static final JobRules OF_LEADER = new JobRules(1, false, CatchUp.Named.RECENT, Optional.empty());

    private static final int MOST_RETRIES = 100;
    private static final Duration SHORTEST_CATCH_UP = Duration.ofSeconds(1);
    private static final Duration LONGEST_CATCH_UP = Duration.ofDays(366);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(1);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(24);

    /**
     * @param job for the message: a method, or a job that is declared in code
     * @throws MisusedAnnotationException if a value is wrong
     */
    static JobRules of(OncePerCluster annotation, String job, AnnotationTexts texts) {
        if (annotation.maxAttempts() < 1 || annotation.maxAttempts() > MOST_ATTEMPTS) {
            throw new MisusedAnnotationException(
                    job,
                    "has maxAttempts = " + annotation.maxAttempts(),
                    "Set it to a number from 1 to " + MOST_ATTEMPTS + ".");
        }
        return new JobRules(
                annotation.maxAttempts(),
                annotation.overlap(),
                catchUp(annotation.catchUp(), job, texts),
                retries(annotation, job, texts));
    }

    private static CatchUp catchUp(String text, String job, AnnotationTexts texts) {
        var value = texts.constant(text, job).strip().toLowerCase(Locale.ROOT);
        return Stream.of(CatchUp.Named.values())
                .filter(named -> named.name().equalsIgnoreCase(value))
                .<CatchUp>map(named -> named)
                .findFirst()
                .or(() -> Optional.of(value)
                        .filter(any -> value.matches("[0-9p].*"))
                        .map(any -> texts.duration("catchUp", text, job).truncatedTo(ChronoUnit.MILLIS))
                        .filter(time -> isWithin(time, SHORTEST_CATCH_UP, LONGEST_CATCH_UP))
                        .map(CatchUp.Within::new))
                .orElseThrow(() -> new MisusedAnnotationException(
                        job,
                        "has catchUp = '" + text + "'",
                        "Write recent, none, last, or how far back all firings are made up, such as 6h or 3d: from 1s"
                                + " to " + LONGEST_CATCH_UP.toDays() + "d."));
    }

    private static Optional<Retries> retries(OncePerCluster annotation, String job, AnnotationTexts texts) {
        if (annotation.retries() < 0 || annotation.retries() > MOST_RETRIES) {
            throw new MisusedAnnotationException(
                    job, "has retries = " + annotation.retries(), "Set it to a number from 0 to " + MOST_RETRIES + ".");
        }
        var pause = texts.duration("retryPause", annotation.retryPause(), job).truncatedTo(ChronoUnit.MILLIS);
        if (!isWithin(pause, SHORTEST_PAUSE, LONGEST_PAUSE)) {
            throw new MisusedAnnotationException(
                    job,
                    "has retryPause = '" + annotation.retryPause() + "'",
                    "Set it to a time from 1ms to " + LONGEST_PAUSE.toHours() + "h.");
        }
        return annotation.retries() == 0 ? Optional.empty() : Optional.of(new Retries(annotation.retries(), pause));
    }

    private static boolean isWithin(Duration time, Duration shortest, Duration longest) {
        return time.compareTo(shortest) >= 0 && time.compareTo(longest) <= 0;
    }
}
