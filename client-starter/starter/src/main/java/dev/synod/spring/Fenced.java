package dev.synod.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets the method's transaction commit only if no larger fencing token is known for the same name. The largest token is
 * stored in a guard row of the same database, and is checked again just before the commit. The method needs a
 * transaction, and {@link LeaderOnly}, {@link DistributedLock} or {@link OncePerCluster} on itself or on its caller.
 *
 * <p>It works with PostgreSQL, MySQL, MariaDB and H2, in transactions of JDBC or JPA. JTA is not supported.
 *
 * <p>Of several annotations, the innermost one gives the token. The method fails with {@code LeaseLostException} if the
 * lead, run or exclusive lock of another one is known to be lost when it begins; they are not checked in the database.
 * Only callers in the same thread count, and none that returns a publisher or suspends.
 *
 * <p>Without these annotations, the token is that of the lock which the thread acquired last through Spring
 * Integration, ShedLock or {@code java.util.concurrent.locks.Lock}. With ShedLock's annotations, set
 * {@code @EnableSchedulerLock(order = SynodAdvisors.ORDER)}: by default, ShedLock acquires the lock too late, inside
 * the transaction. If an annotation gives the token, such a lock is not checked.
 *
 * <p>If the method joins the transaction of a caller, a new token is stored in that transaction. It then must not be
 * read-only, and the next holder waits until it ends, even if this process is paused. A listener whose cursor is in the
 * database is such a caller, unless the listener's own method has this annotation for the same row, and no
 * {@link DistributedLock}. Let the database end idle transactions: {@code idle_in_transaction_session_timeout}.
 * On such a listener, the name may depend only on the parameters: it is also evaluated before the call begins. The
 * next holder also waits if the method joins a transaction while the thread has one in another DataSource. Do not
 * let it join from inside a transaction of another kind, such as MongoDB's: the last check may then be left out.
 *
 * <p>Other threads with the same new token wait for such a transaction too, so call fenced methods in the same order
 * everywhere. If it rolls back, the token is not stored, and the holder before can still commit.
 *
 * <p>A read-only transaction is checked only at the beginning. Do not write in one: H2, and some settings of other
 * drivers, would let such a write commit.
 *
 * <p>It does not protect anything outside this database: files, messages and other services have to compare the fencing
 * token themselves. Nor does it protect writes with R2DBC, even to the same database: only the JDBC transaction is
 * rolled back. And a late write is rejected only when the next holder has begun to call a fenced method with the same
 * name.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Fenced {

    /**
     * Name of the guard row, as in {@link DistributedLock#name}. Default: the name of the lock, election or job. A row
     * must serve only one of them. If a lock, an election or a job have the same name, give each its own row here:
     * otherwise the newest token rejects the valid holders of the others. With the locks of
     * {@code Locks.tryAcquireAll}, the default is the row of each lock.
     */
    String value() default "";
}
