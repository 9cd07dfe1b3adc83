package dev.synod.spring.fence;

import java.time.OffsetDateTime;

/**
 * The guard row that a raise in PostgreSQL has left. If the raise was not synced, a crash of the database may lose it,
 * and another call may store the same token later. The time tells these two rows apart. Spec: {@code GuardRows.tla}.
 *
 * @param key its database, name and token
 * @param at the row's {@code raised_at}
 * @param isolation that of a transaction which asks for none, as a constant of {@link java.sql.Connection}
 * @param isInOnlyTable whether a transaction in that database can find no other guard table, whatever its search path
 */
record Raise(StoredTokens.Key key, OffsetDateTime at, int isolation, boolean isInOnlyTable) {

    /** When a raise in PostgreSQL reaches the disk. */
    enum Sync {
        AT_ONCE,
        /** With the commit of the writing transaction that follows. */
        WITH_THE_WORK
    }
}
