package dev.synod.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets the method's transaction commit only if no newer holder of its lock, lead or run has begun to work.
 *
 * <pre>{@code
 * @DistributedLock("account-#{#id}") @Transactional @Fenced
 * public void credit(long id, long cents) {
 *     accounts.findById(id).orElseThrow().add(cents);
 * }
 * }</pre>
 *
 * <p>The largest fencing token of each name is stored in a guard row of the same database, in the table
 * {@code synod_fence}. A call stores its token before it reads, and checks it again just before the commit. JPA
 * entities that were loaded before the token was stored are refreshed, as {@link DistributedLock} describes. It works
 * with PostgreSQL, MySQL, MariaDB (also Group Replication and Galera) and H2, in transactions of JDBC or JPA, but not
 * of JTA or R2DBC.
 *
 * <p>The method needs a transaction, and {@link LeaderOnly}, {@link Partitioned}, {@link DistributedLock} or
 * {@link OncePerCluster} on itself or on a caller in the same thread that neither returns a publisher nor suspends. The
 * innermost of these gives the token. If the lease of another one is known to be lost, the call fails with {@code
 * LeaseLostException}; it is not checked in the database.
 *
 * <p>Without these annotations, the token is that of the lock which the thread acquired last through Spring
 * Integration, ShedLock or {@code java.util.concurrent.locks.Lock}. With ShedLock's annotations, set
 * {@code @EnableSchedulerLock(order = SynodAdvisors.ORDER)}: by default, ShedLock acquires the lock too late, inside
 * the transaction.
 *
 * <p>Best put it on the method that begins the transaction. If it joins that of a caller, a new token is stored in that
 * transaction, which must not be read-only, and with REPEATABLE READ must not have read yet. The next holder then waits
 * until it ends, even if this instance is paused. So let the database end idle transactions:
 * {@code idle_in_transaction_session_timeout}. Other threads with the same token wait too, so call fenced methods in
 * the same order everywhere. After a rollback, the holder before can still commit.
 *
 * <p>The next holder also waits if the method joins a transaction while the thread has one of another database or kind.
 * A listener whose cursor is in the database is a caller with a transaction, unless the listener's own method has this
 * annotation for the same row, and no {@link DistributedLock}. Its name may then depend only on the parameters.
 *
 * <p>A read-only transaction is checked only at the beginning. Do not write in one: H2, and some settings of other
 * drivers, would let such a write commit.
 *
 * <p>It does not protect anything outside this transaction: files, messages and other services have to compare the
 * fencing token themselves. And a late write is rejected only when the next holder has begun to call a fenced method
 * with the same name.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Fenced {

    /**
     * Name of the guard row, as in {@link DistributedLock#name}. Default: the name of the lock, election or job.
     *
     * <p>A row must serve only one of them, or the newest token would reject the valid holders of the others. If a lock
     * has the name of an election or a job, the application does not start until one of them has its own row here. With
     * the locks of {@code Locks.tryAcquireAll}, the default is the row of each lock.
     */
    String value() default "";
}
