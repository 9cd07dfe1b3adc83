package dev.synod.server.rest.http;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.springframework.web.server.adapter.HttpWebHandlerAdapter;

/**
 * Limits the stack traces of failed requests in the log. A library may throw for an odd header, also on a path that
 * needs no credentials. Each such request would add some kilobytes, so anybody could fill the disk.
 */
public final class ErrorLogLimit extends TurboFilter implements AutoCloseable {

    private static final int MOST = 10;
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private final LoggerContext logs;
    private final LongSupplier nanos;
    private long periodBegan;
    private long errors;

    /** Applies to these logs until it is closed. */
    public ErrorLogLimit(LoggerContext logs, LongSupplier nanos) {
        this.logs = logs;
        this.nanos = nanos;
        periodBegan = nanos.getAsLong();
        logs.addTurboFilter(this);
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        if (thrown == null || !level.equals(Level.ERROR) || !isOfRequests(logger.getName())) {
            return FilterReply.NEUTRAL;
        }
        long number = count();
        if (number == MOST + 1) {
            logs.getLogger(ErrorLogLimit.class)
                    .warn("more than {} errors of requests in a minute: the rest of that minute is not logged", MOST);
        }
        return number > MOST ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    /** WebFlux logs the failures of pages. */
    private static boolean isOfRequests(String logger) {
        return logger.equals(HttpProblems.class.getName())
                || logger.equals(HttpWebHandlerAdapter.class.getName())
                || logger.startsWith("dev.synod.server.http.");
    }

    private synchronized long count() {
        long now = nanos.getAsLong();
        if (now - periodBegan >= PERIOD.toNanos()) {
            periodBegan = now;
            errors = 0;
        }
        return ++errors;
    }

    @Override
    public void close() {
        logs.getTurboFilterList().remove(this);
    }
}
