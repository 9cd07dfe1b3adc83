package dev.synod.server.transport;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/** What the transport's libraries log at info and above. */
final class LibraryLog {

    private final Logger netty = (Logger) LoggerFactory.getLogger("io.netty");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    LibraryLog() {
        netty.setLevel(Level.INFO);
        netty.addAppender(lines);
        lines.start();
    }

    List<String> end() {
        netty.detachAppender(lines);
        netty.setLevel(null);
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
