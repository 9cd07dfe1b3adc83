package dev.synod.spring.fence;

import dev.synod.spring.transaction.TransactionEnd;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ConcurrentLruCache;

/**
 * The tokens that this process has recently found committed in MySQL or MariaDB.
 *
 * <p>There, a transaction must not read a guard row to find out whether it has to store its token. The first read fixes
 * its snapshot. If it then waits for the commit of an earlier holder, it does not see that commit, and InnoDB lets it
 * overwrite it. So it stores each token that is not known here, without reading first.
 */
final class StoredTokens {

    /** A forgotten token only makes one more transaction lock its row. */
    private static final int MOST = 10_000;

    /** A {@code get} adds its key, or keeps it longer. */
    private final ConcurrentLruCache<Key, Boolean> known = new ConcurrentLruCache<>(MOST, key -> true);

    /** Has the database too, since a routing DataSource has several. */
    record Key(@Nullable String url, @Nullable String catalog, String name, long token) {}

    /** Whether the row is in MySQL or MariaDB, and may lack its token. */
    boolean mayLack(GuardRow row) {
        return row.keyInMySql().filter(key -> !(known.contains(key) && known.get(key))).isPresent();
    }

    void add(GuardRow row) {
        row.keyInMySql().ifPresent(known::get);
    }

    /** Adds the token if the current transaction, which has stored it, commits. */
    void addAfterCommit(GuardRow row) {
        row.keyInMySql().ifPresent(key -> TransactionEnd.afterCompletion(status -> {
            if (status == TransactionEnd.Status.COMMITTED) {
                known.get(key);
            }
        }));
    }
}
