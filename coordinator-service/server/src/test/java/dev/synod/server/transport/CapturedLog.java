package dev.synod.server.transport;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;

/** What this package logs while it is open, down to debug; nothing of it reaches the console. */
public final class CapturedLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {

    /** Tests that read or write this log run one after another. */
    public static final String OF_TRANSPORT = "dev.synod.server.transport";

    private final Logger logger = (Logger) LoggerFactory.getLogger(OF_TRANSPORT);
    private final Queue<ILoggingEvent> events = new ConcurrentLinkedQueue<>();

    CapturedLog() {
        logger.setLevel(Level.DEBUG);
        logger.setAdditive(false);
        logger.addAppender(this);
        start();
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.getFormattedMessage();
        events.add(event);
    }

    List<String> lines(Level level, String containing) {
        return events.stream()
                .filter(event -> event.getLevel() == level)
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.contains(containing))
                .toList();
    }

    @Override
    public void close() {
        logger.detachAppender(this);
        logger.setAdditive(true);
        logger.setLevel(null);
        stop();
    }
}
