package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class BackgroundLogTest {

    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anOutputThatHangsStopsNobodyAndLaterGetsTheFirstLines() {
        var reader = new CompletableFuture<Boolean>();
        var output = new ListAppender<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent line) {
                reader.join();
                super.append(line);
            }
        };
        output.start();
        var logs = new LoggerContext();
        logs.setMDCAdapter(new LogbackMDCAdapter());
        var root = logs.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(output);
        var log = new BackgroundLog();
        log.start(logs);

        for (int line = 0; line < 10 * BackgroundLog.LINES; line++) {
            root.warn("line {}", line);
        }
        reader.complete(true);
        log.close();

        assertThat(output.list)
                .hasSizeBetween(BackgroundLog.LINES, 3 * BackgroundLog.LINES)
                .extracting(ILoggingEvent::getFormattedMessage)
                .startsWith("line 0", "line 1");
    }
}
