package dev.synod.spring.fence;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A guard row that a transaction has updated, and so locks until it ends. While that transaction is suspended, its
 * thread must not wait for the row: the database sees no deadlock, and PostgreSQL would wait for ever.
 */
final class LockedRow implements TransactionSynchronization {

    private final Key key;
    private final Set<Object> laterSavepoints = Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean isLocked = true;

    private record Key(DataSource database, String name) {}

    private LockedRow(Key key) {
        this.key = key;
    }

    /** Notes that the current transaction has locked the row. */
    static void note(DataSource database, String name) {
        TransactionSynchronizationManager.registerSynchronization(new LockedRow(new Key(database, name)));
    }

    /** @throws IllegalStateException if a suspended transaction of this thread has locked the row */
    static void requireNotSuspended(DataSource database, String name) {
        if (TransactionSynchronizationManager.hasResource(new Key(database, name))) {
            throw new IllegalStateException("this call would wait for its own caller, whose suspended transaction has"
                    + " locked the guard row of " + name + ". Put @Fenced and the lock on the method that begins the"
                    + " outer transaction, or let this call join that transaction");
        }
    }

    @Override
    public void suspend() {
        if (isLocked && !TransactionSynchronizationManager.hasResource(key)) {
            TransactionSynchronizationManager.bindResource(key, this);
        }
    }

    @Override
    public void resume() {
        if (isLocked) {
            TransactionSynchronizationManager.unbindResourceIfPossible(key);
        }
    }

    @Override
    public void savepoint(Object savepoint) {
        laterSavepoints.add(savepoint);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        isLocked &= laterSavepoints.contains(savepoint);
    }

    /** Not after the commit: other listeners of the commit may come first, and begin new transactions. */
    @Override
    public void beforeCompletion() {
        isLocked = false;
    }
}
