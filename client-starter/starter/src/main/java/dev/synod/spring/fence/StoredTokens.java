package dev.synod.spring.fence;

import java.sql.Connection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ConcurrentLruCache;

/**
 * The tokens that this process has recently found committed in MySQL or MariaDB.
 *
 * <p>There, a transaction must not read a guard row to find out whether it has to store its token. The first read fixes
 * its snapshot. If it then waits for the commit of an earlier holder, it does not see that commit, and InnoDB lets it
 * overwrite it. So it stores each token that is not known here, without reading first.
 */
final class StoredTokens {

    /** A forgotten token counts as new: transactions lock its row until one of them has committed. */
    private static final int MOST = 10_000;

    /** A {@code get} adds its key, or keeps it longer. */
    private final ConcurrentLruCache<Key, Boolean> known = new ConcurrentLruCache<>(MOST, key -> true);

    /** Has the database too, since a routing DataSource has several. */
    record Key(@Nullable String url, @Nullable String catalog, String name, long token) {}

    /** Whether a read of the row would fix a snapshot in MySQL or MariaDB, and the row may lack its token. */
    boolean mustStoreFirst(GuardRow row, int isolation) {
        return isolation > Connection.TRANSACTION_READ_COMMITTED
                && row.keyInMySql().filter(key -> !isKnown(key)).isPresent()
                && !row.isReadOnly();
    }

    private boolean isKnown(Key key) {
        return (known.contains(key) && known.get(key))
                || pending().filter(own -> own.keys.contains(key)).isPresent();
    }

    void add(GuardRow row) {
        row.keyInMySql().ifPresent(known::get);
    }

    /** Adds the token if the current transaction, which has stored it, commits. */
    void addAfterCommit(Key key) {
        pending().orElseGet(this::begin).keys.add(key);
    }

    private Optional<Pending> pending() {
        return Optional.ofNullable((Pending) TransactionSynchronizationManager.getResource(this));
    }

    private Pending begin() {
        var pending = new Pending();
        TransactionSynchronizationManager.registerSynchronization(pending);
        pending.resume();
        return pending;
    }

    /** The tokens that one transaction has stored. The first listener of its commit: others may make fenced calls. */
    private final class Pending implements TransactionSynchronization {

        private final Set<Key> keys = new HashSet<>();

        @Override
        public int getOrder() {
            return Ordered.HIGHEST_PRECEDENCE;
        }

        @Override
        public void resume() {
            TransactionSynchronizationManager.bindResource(StoredTokens.this, this);
        }

        @Override
        public void suspend() {
            TransactionSynchronizationManager.unbindResourceIfPossible(StoredTokens.this);
        }

        @Override
        public void afterCommit() {
            keys.forEach(known::get); // after a rollback to a savepoint, the last check has stored them again
        }

        @Override
        public void afterCompletion(int status) {
            suspend();
        }
    }
}
