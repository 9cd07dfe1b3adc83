package dev.synod.spring.internal.transaction;

import java.lang.StackWalker.StackFrame;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * The phase in which Spring calls the listeners of a transaction. Spring records it nowhere, so it is read from the
 * thread's stack. A stack of 200 frames takes about 0.1 ms on Java 17, and half of that on Java 25. Loaded only if
 * Spring's transactions are on the class path.
 */
public final class ListenerPhase {

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** The methods of a listener in which the transaction's connection can still write. */
    private static final Set<String> OF_COMMIT = Set.of("beforeCommit", "beforeCompletion", "afterCommit");

    private ListenerPhase() {}

    /**
     * Whether the commit of the current transaction has begun. Spring then does not call {@code beforeCommit} of a
     * listener that is added now. In a new transaction that a listener has begun, the result may be true too early.
     */
    public static boolean hasCommitBegun() {
        return isCalledBy(frame -> isOfCurrentListener(frame) || isOfLastFlush(frame));
    }

    /**
     * Whether a transaction is over, but its connection is still bound to the thread. Also true in a new transaction
     * of a listener.
     */
    public static boolean isAfterCompletion() {
        return isCalledBy(frame -> frame.getDeclaringClass() == TransactionSynchronizationUtils.class
                && frame.getMethodName().equals("invokeAfterCompletion"));
    }

    /** Whether the transaction that the thread is ending has been committed or rolled back. */
    static boolean isAfterEnd() {
        return STACK.walk(frames -> frames
                .filter(frame -> frame.getDeclaringClass() == AbstractPlatformTransactionManager.class)
                .map(StackFrame::getMethodName)
                .filter(method -> method.startsWith("triggerAfter") || method.startsWith("process"))
                .findFirst()
                .filter(method -> method.startsWith("triggerAfter"))
                .isPresent());
    }

    /** The listeners of a suspended transaction are not in Spring's list. */
    private static boolean isOfCurrentListener(StackFrame frame) {
        return TransactionSynchronization.class.isAssignableFrom(frame.getDeclaringClass()) // a name costs more
                && OF_COMMIT.contains(frame.getMethodName())
                && TransactionSynchronizationManager.getSynchronizations().stream()
                        .anyMatch(frame.getDeclaringClass()::isInstance);
    }

    /** JPA writes its entities, and calls their callbacks, when the transaction manager commits, or just before. */
    private static boolean isOfLastFlush(StackFrame frame) {
        return frame.getDeclaringClass() == CommitGuard.Listener.class
                || (AbstractPlatformTransactionManager.class.isAssignableFrom(frame.getDeclaringClass())
                        && frame.getMethodName().equals("doCommit"));
    }

    private static boolean isCalledBy(Predicate<StackFrame> caller) {
        return STACK.walk(frames -> frames.anyMatch(caller));
    }
}
