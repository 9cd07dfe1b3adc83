package dev.synod.spring.fence;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.OptionalLong;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A guard row that a transaction has updated or checked, and so locks until it ends. While that transaction is
 * suspended, its thread must not wait for the row: the database sees no deadlock, and PostgreSQL would wait for
 * ever.
 */
final class LockedRow implements TransactionSynchronization {

    private final Key key;

    /** The token whose holders may share the lock; empty if the row was updated. */
    private final OptionalLong sharedWith;

    private final Set<Object> laterSavepoints = Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean isLocked = true;

    private record Key(DataSource database, String name) {}

    private LockedRow(Key key, OptionalLong sharedWith) {
        this.key = key;
        this.sharedWith = sharedWith;
    }

    /** Notes that the current transaction has updated the row. */
    static void note(DataSource database, String name) {
        TransactionSynchronizationManager.registerSynchronization(
                new LockedRow(new Key(database, name), OptionalLong.empty()));
    }

    /** Notes that the current transaction has made its last check, after which no larger token can be stored. */
    static void noteCheck(DataSource database, String name, long token) {
        TransactionSynchronizationManager.registerSynchronization(
                new LockedRow(new Key(database, name), OptionalLong.of(token)));
    }

    /** @throws IllegalStateException if a suspended transaction of this thread has locked the row against this token */
    static void requireNotSuspended(DataSource database, String name, long token) {
        if (TransactionSynchronizationManager.getResource(new Key(database, name)) instanceof LockedRow row
                && (row.sharedWith.isEmpty() || row.sharedWith.getAsLong() < token)) {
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
        if (equals(TransactionSynchronizationManager.getResource(key))) {
            TransactionSynchronizationManager.unbindResource(key);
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
