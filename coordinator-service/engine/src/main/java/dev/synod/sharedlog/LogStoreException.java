package dev.synod.sharedlog;

import org.jspecify.annotations.Nullable;

/** A failure of a {@link LogStore}. Its message names the cause and the remedy, and callers of the replica read it. */
public final class LogStoreException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean mayHaveAppended;

    private LogStoreException(String message, @Nullable Throwable cause, boolean mayHaveAppended) {
        super(message, cause);
        this.mayHaveAppended = mayHaveAppended;
    }

    /** The call has appended nothing, and never will. For example, there was no connection. */
    public static LogStoreException withoutEffect(String message, @Nullable Throwable cause) {
        return new LogStoreException(message, cause, false);
    }

    /** The call may have appended its row, or may still do so. */
    public static LogStoreException unknownOutcome(String message, @Nullable Throwable cause) {
        return new LogStoreException(message, cause, true);
    }

    public boolean mayHaveAppended() {
        return mayHaveAppended;
    }
}
