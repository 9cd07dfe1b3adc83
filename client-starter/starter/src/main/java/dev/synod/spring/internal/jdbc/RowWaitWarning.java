package dev.synod.spring.internal.jdbc;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once if a new holder waits long for a row. PostgreSQL waits without limit, and does not tell the client. */
public final class RowWaitWarning {

    private static final Logger LOG = LoggerFactory.getLogger(RowWaitWarning.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final CompletableFuture<Boolean> isLate = new CompletableFuture<>();

    private RowWaitWarning() {}

    /** Call this before the statements that may wait, and {@link #cancel} after them. */
    public static RowWaitWarning schedule(String table, String name) {
        var warning = new RowWaitWarning();
        var unused = warning.isLate.completeOnTimeout(true, PATIENCE.toSeconds(), TimeUnit.SECONDS).thenAccept(late -> {
            if (late) {
                LOG.warn(
                        "still waiting for the row of {} in {} after {} s. A paused process may have locked it. End"
                                + " that process, or let the database end idle transactions: in PostgreSQL, set"
                                + " idle_in_transaction_session_timeout",
                        name, table, PATIENCE.toSeconds());
            }
        });
        return warning;
    }

    public void cancel() {
        isLate.complete(false);
    }
}
