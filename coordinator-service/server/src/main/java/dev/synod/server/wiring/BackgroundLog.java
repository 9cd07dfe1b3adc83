package dev.synod.server.wiring;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Lets another thread write the log. If nobody reads standard output, as when a container's log driver hangs, one line
 * would otherwise stop the thread that talks to the other nodes.
 */
final class BackgroundLog {

    /** So many lines can wait. Further ones are lost. */
    static final int LINES = 512;

    private final List<AsyncAppender> queues = new CopyOnWriteArrayList<>();

    /** Puts a queue before each output of these logs. Call it before other threads log. */
    void start(LoggerContext logs) {
        var root = logs.getLogger(Logger.ROOT_LOGGER_NAME);
        root.iteratorForAppenders().forEachRemaining(output -> {
            var queue = new AsyncAppender();
            queue.setContext(logs);
            queue.setName(output.getName());
            queue.setQueueSize(LINES);
            queue.setNeverBlock(true);
            queue.addAppender(output);
            queue.start();
            root.detachAppender(output);
            root.addAppender(queue);
            queues.add(queue);
        });
    }

    /** Ends the log. Waits up to a second for each output to take its last lines. */
    void close() {
        queues.forEach(AsyncAppender::stop);
    }
}
