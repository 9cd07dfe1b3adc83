package dev.synod.spring;

import dev.synod.client.HeldLock;
import dev.synod.client.LockOptions;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.core.annotation.AliasFor;

/**
 * Runs the method while this instance holds a lock of the cluster.
 *
 * <pre>{@code
 * @DistributedLock("account-#{#id}") @Transactional @Fenced
 * public void credit(long id, long cents) {
 *     accounts.findById(id).orElseThrow().add(cents);
 * }
 * }</pre>
 *
 * <p>The lock is acquired before the method's transaction begins, and released after it has ended. If the caller has a
 * transaction, the lock is held until that has ended too. If the method returns a stage, a future or a publisher, or is
 * a suspending function, it is held until that has ended: see {@code docs/reactive.md}. A parameter of type
 * {@link HeldLock} receives the lock.
 *
 * <p>A cancelled call keeps the lock until its code has stopped: a coroutine with its {@code finally} blocks, and
 * blocking steps on Reactor's schedulers. The caller does not wait for that. Code that another library's thread has
 * begun is not seen, such as a callback of an HTTP client, or a {@code Flow} after it has suspended.
 *
 * <p>Calls inside the method, and later calls in the same transaction, share the lock. As with any reentrant lock, that
 * includes callbacks which the method runs in its thread. So complete a future after the method has returned.
 *
 * <p>The method reads what the last holder has committed. JPA entities that its thread has loaded before the grant, in
 * a web request or in the caller's transaction, are refreshed and stay attached. So are their loaded collections.
 * Hibernate's second-level cache is bypassed. An entity with unflushed changes is never overwritten: if its row has
 * changed too, the call fails with {@code OptimisticLockingFailureException} before the method begins. A refreshed
 * entity keeps its {@code @Version}, so JPA rejects a write to it if its row has changed: see {@link #refreshVersions}.
 *
 * <p>What cannot be made fresh fails the call before the method begins, and the message names the remedy: more than
 * 1,000 loaded entities, or a caller's transaction with REPEATABLE READ (the default of MySQL and MariaDB) that has
 * already used the database. So does a transaction of Kafka, JMS or RabbitMQ alone, which would commit after the
 * release. Transactions that Spring does not manage are not seen.
 *
 * <p>A call outside a transaction returns its idle database connection before it waits. One inside a transaction
 * cannot. So take a lock either always inside a caller's transaction, or never: otherwise the waiters can have all
 * connections, while the holder waits for one. That lasts until {@link #waitAtMost}, as does a deadlock between this
 * lock and a row.
 *
 * <p>If a listener calls the method after a commit, give the method {@code Propagation.REQUIRES_NEW}. One that would
 * write to the finished transaction fails before it begins, and one without {@code @Transactional} runs outside it.
 *
 * <p>The annotation rolls a transaction back if its lock is known to be lost. It does not protect against a holder that
 * pauses after that check, and commits when another instance has the lock. {@link Fenced} rejects such a write to the
 * database. Other systems have to compare the fencing token themselves.
 */
@Documented
@Reflective(MethodHints.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface DistributedLock {

    /** The same as {@code name}, for {@code @DistributedLock("payout-#{#account}")}. */
    @AliasFor("name")
    String value() default "";

    /**
     * Name of the lock. May contain placeholders, beans and SpEL over the parameters: {@code payout-#{#account}}.
     *
     * <p>The parameters may have any characters: if the result is not a valid name, its end is replaced by a digest.
     * Expressions are evaluated at each call, in the caller's thread, so a bean may give the current tenant or date.
     */
    @AliasFor("value")
    String name() default "";

    /**
     * Who may hold the lock at the same time: {@code EXCLUSIVE}, one holder; {@code SHARED}, any number; or
     * {@code PERMIT}, as many as {@link #permits} says. Default: one holder.
     *
     * <p>Only an exclusive lock has a fencing token that orders all writes, so {@link Fenced} methods need one. A
     * permit refreshes no entities.
     */
    LockOptions.Mode mode() default LockOptions.Mode.EXCLUSIVE;

    /**
     * With {@code mode = PERMIT}, how many may hold the lock at the same time. While others use the lock with another
     * number, that one applies. Default: 1.
     */
    int permits() default 1;

    /**
     * How long nobody else gets the lock after this instance's session has expired, at most {@code 60s}. In this time,
     * requests that it has already sent to a database can finish. Default: no delay.
     */
    String lockDelay() default "0s";

    /**
     * How long a call waits for the lock: a duration such as {@code 500ms} or {@code 5s}. Default: 5 seconds.
     *
     * <p>With a wait above zero, a call does not wait for its release. Another instance can find the lock taken for a
     * moment longer; this one cannot.
     *
     * <p>At most 64 calls of a process are in the cluster's queue of one lock, and fewer if many locks are busy; other
     * processes can overtake the rest. Calls that already have a lock count separately. A process may have 1,000 holds
     * in all, including those in queues; the last 100 are for such calls. Without a free hold, or if Synod does not
     * answer, a call tries for about 10 seconds longer, and then fails, whatever {@link #otherwise} says.
     */
    String waitAtMost() default "5s";

    /**
     * Whether the method must read what the last holder has committed. With {@code false}, nothing that the caller has
     * open is refreshed or refused: for a method that reads nothing from the caller's database. Default: true.
     */
    boolean refresh() default true;

    /**
     * Whether refreshed entities also get the {@code @Version} of their rows, so that they can be written. Set it only
     * if neither the method nor its caller writes what was computed before the lock. Default: they keep their version.
     *
     * <p>An entity with an optimistic {@code LockModeType} always keeps it.
     */
    boolean refreshVersions() default false;

    /** What a call does if the lock is not free in time. Default: it throws {@code LockUnavailableException}. */
    Otherwise otherwise() default Otherwise.FAIL;

    /** The method to call with {@link Otherwise#FALL_BACK}: in the same class, with the same parameters. */
    String fallback() default "";

    /** What happens to a running call if the lock is lost. Default: the call continues. */
    WhenLost whenLost() default WhenLost.FENCE_ONLY;
}
