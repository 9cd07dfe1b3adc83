package dev.synod.server.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.web.server.adapter.HttpWebHandlerAdapter;

/** Can requests that fail fill the log, or hide the errors of the node? */
class ErrorLogLimitTest {

    private static final String OURS = HttpProblems.class.getName();
    private static final String OF_PAGES = HttpWebHandlerAdapter.class.getName();

    private final LoggerContext logs = new LoggerContext();
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final AtomicLong nanos = new AtomicLong();
    private final ErrorLogLimit limit = new ErrorLogLimit(logs, nanos::get);

    @BeforeEach
    void listen() {
        lines.start();
        logs.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(lines);
    }

    @Test
    void aFloodGetsTenStackTracesAndOneWarningEachMinute() {
        for (int minute = 1; minute <= 2; minute++) {
            fail(OURS, 100);
            fail(OF_PAGES, 100);

            assertThat(count(Level.ERROR)).isEqualTo(10L * minute);
            assertThat(count(Level.WARN)).isEqualTo(minute);
            nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        }
    }

    @Test
    void otherErrorsAreAllLogged() {
        fail(OF_PAGES, 100);
        fail("dev.synod.node.Node", 100);

        assertThat(count(Level.ERROR)).isEqualTo(110);
    }

    @Test
    void afterItIsClosedAFloodFillsTheLog() {
        limit.close();
        fail(OURS, 100);

        assertThat(count(Level.ERROR)).isEqualTo(100);
    }

    private void fail(String logger, int times) {
        for (int i = 0; i < times; i++) {
            logs.getLogger(logger).error("failed", new IllegalStateException());
        }
    }

    private long count(Level level) {
        return lines.list.stream().filter(line -> line.getLevel().equals(level)).count();
    }
}
