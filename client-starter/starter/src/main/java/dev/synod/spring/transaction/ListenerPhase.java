package dev.synod.spring.transaction;

import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * A phase in which Spring calls the listeners of a transaction. Spring records it nowhere, so it is read from the
 * thread's stack. Loaded only if Spring's transactions are on the class path.
 */
public enum ListenerPhase {
    /** Spring has made its list of listeners, and does not call {@code beforeCommit} of one that is added now. */
    BEFORE_COMMIT("triggerBeforeCommit"),
    /** The transaction is over, but its connection is still bound to the thread. */
    AFTER_COMPLETION("invokeAfterCompletion");

    private static final String CALLER = TransactionSynchronizationUtils.class.getName();

    private final String method;

    ListenerPhase(String method) {
        this.method = method;
    }

    /** Whether the current thread works for a listener of this phase, perhaps in a new transaction. */
    public boolean isCurrent() {
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(
                frame -> frame.getClassName().equals(CALLER) && frame.getMethodName().equals(method)));
    }
}
