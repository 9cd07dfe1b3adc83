package dev.synod.spring.internal.transaction;

import dev.synod.spring.internal.jpa.EntityManagers;
import dev.synod.spring.internal.jpa.Versions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * What a thread had open when it was granted a lock: entity managers, snapshots of a database, transactions of
 * messages. Work that uses one of them would not see what the last holder has committed.
 *
 * <p>They are noted at the grant, and dealt with where the work begins. By then, a method with {@code REQUIRES_NEW} has
 * suspended them, and a fenced one has stored its token: until then, a paused holder can still commit.
 */
public final class EarlierReads {

    private static final boolean HAS_TRANSACTIONS =
            isPresent("org.springframework.transaction.support.TransactionSynchronizationManager");
    private static final boolean HAS_JDBC = isPresent("org.springframework.jdbc.datasource.ConnectionHolder");
    private static final boolean HAS_JPA =
            isPresent("jakarta.persistence.EntityManager", "org.springframework.orm.jpa.EntityManagerHolder");

    private static final String REMEDY = "Acquire the lock before the transaction begins, or give the locked method"
            + " @Transactional(propagation = REQUIRES_NEW). If it reads nothing from this database, set"
            + " @DistributedLock(refresh = false)";

    private static final String REMEDY_OF_JPA = REMEDY + ". In a web request, set spring.jpa.open-in-view=false";

    /** As Spring has bound them to the thread. Each is removed when it has been refreshed. */
    private final Set<Object> resources = ConcurrentHashMap.newKeySet();

    /** The entity managers that were refreshed without their versions. A call that shares the lock may want those. */
    private final Set<Object> withOldVersions = ConcurrentHashMap.newKeySet();

    private EarlierReads() {}

    private static boolean isPresent(String... types) {
        return Stream.of(types).allMatch(type -> ClassUtils.isPresent(type, EarlierReads.class.getClassLoader()));
    }

    /** Those of a lock that this thread has just been granted. */
    static EarlierReads ofThread() {
        var earlier = new EarlierReads();
        var bound = bound();
        bound.stream()
                .filter(resource -> isEntityManager(resource) || UnsynchronizedTransactions.isOfMessages(resource))
                .forEach(earlier.resources::add);
        if (HAS_JDBC && !bound.isEmpty()) {
            JdbcTransactions.holders().stream().filter(Snapshots::isTaken).forEach(earlier.resources::add);
        }
        return earlier;
    }

    /** Call this before a wait for a lock. Otherwise the waiters could have all connections, and the holder none. */
    static void releaseIdleConnections() {
        var bound = bound();
        if (!bound.isEmpty() && !TransactionSynchronizationManager.isActualTransactionActive()) {
            CallerScope.outside(() -> {});
            bound.stream().filter(EarlierReads::isEntityManager).forEach(EntityManagers::releaseIdleConnection);
        }
    }

    /** Whether the current thread has a lock under which it must read what the last holder has committed. */
    public static boolean isUnderLock() {
        return newestLock().isPresent();
    }

    /**
     * Prepares the thread for work under its newest lock: refreshes the entities that it has loaded before the grant.
     *
     * @throws IllegalStateException if the work would still read old data, or commit after the release
     * @throws org.springframework.dao.OptimisticLockingFailureException if an entity has unflushed changes, and its
     *     row has changed too
     */
    public static void refresh() {
        refresh(Map.of());
    }

    /** As {@link #refresh()}, and also refreshes what was loaded before these tokens were in their guard rows. */
    public static void refresh(Map<String, Long> tokens) {
        var lock = newestLock();
        var earlier = lock.flatMap(use -> use.hold().earlierReads()).orElseGet(EarlierReads::new);
        for (var resource : bound()) {
            boolean isOlderThanGrant = earlier.resources.contains(resource);
            if (isEntityManager(resource)) {
                earlier.refreshEntities(resource, tokens, lock.map(LockUse::versions).orElse(Versions.KEEP));
            } else if (isOlderThanGrant && UnsynchronizedTransactions.isOfMessages(resource)) {
                UnsynchronizedTransactions.requireNotAlone();
            } else if (isOlderThanGrant) {
                throw new IllegalStateException("the lock is acquired in a transaction that has already used the"
                        + " database, with REPEATABLE READ (the default of MySQL and MariaDB) or a stricter isolation."
                        + " A transactional job has, for the row of its firing. It would not see what the last holder"
                        + " has committed. " + REMEDY + ". Or use READ"
                        + " COMMITTED: spring.datasource.hikari.transaction-isolation=TRANSACTION_READ_COMMITTED");
            }
        }
    }

    private void refreshEntities(Object resource, Map<String, Long> tokens, Versions versions) {
        boolean lacksVersions = versions == Versions.REFRESH && withOldVersions.remove(resource);
        if (lacksVersions || resources.contains(resource) || EntityManagers.isOlderThan(resource, tokens)) {
            EntityManagers.refresh(resource, tokens, versions, REMEDY_OF_JPA);
            resources.remove(resource);
            if (versions == Versions.KEEP) {
                withOldVersions.add(resource);
            }
        }
    }

    /** The newest that protects data. */
    private static Optional<LockUse> newestLock() {
        for (var uses = LockUse.ofThread().descendingIterator(); uses.hasNext(); ) {
            var use = uses.next();
            if (use.hold().earlierReads().isPresent()) {
                return Optional.of(use);
            }
        }
        return Optional.empty();
    }

    static boolean isEntityManager(Object resource) {
        return HAS_JPA && EntityManagers.isOne(resource);
    }

    private static Collection<Object> bound() {
        return HAS_TRANSACTIONS ? List.copyOf(TransactionSynchronizationManager.getResourceMap().values()) : List.of();
    }
}
