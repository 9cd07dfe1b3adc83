package dev.synod.spring.internal.transaction;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/**
 * Keeps a locked method that a listener calls from writing to the finished transaction. That would commit after the
 * release of the lock, or never. It must be inside the method's own {@code @Transactional}. Loaded only if Spring's
 * transactions are on the class path.
 */
public final class FinishedTransactionInterceptor implements MethodInterceptor {

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        var finished = ThreadTransaction.finished();
        for (var transaction : finished) {
            transaction.lateCall().filter(late -> !late.isReadOnly()).ifPresent(late -> {
                throw new IllegalStateException(late.method() + " is called by a listener of a finished transaction,"
                        + " and would join it. Its writes would commit after the lock is released, or never. Give it"
                        + " @Transactional(propagation = REQUIRES_NEW), or readOnly = true");
            });
        }
        return finished.isEmpty() || !finished.get(0).isLast() ? call.proceed() : outside(finished.get(0), call);
    }

    /** A method without a transaction may send a mail, or call a repository, which then begins a new transaction. */
    private static @Nullable Object outside(ThreadTransaction finished, MethodInvocation call) throws Throwable {
        var suspension = finished.manager()
                .getTransaction(new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NOT_SUPPORTED));
        try {
            return call.proceed();
        } finally {
            finished.manager().commit(suspension);
        }
    }
}
