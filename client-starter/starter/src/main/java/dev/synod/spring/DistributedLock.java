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
 * Runs the method while this process holds a lock of the cluster. The lock is acquired before a transaction of the same
 * method begins, and released after that transaction has committed. If the method returns a stage, a future or a
 * publisher, or is a suspending function of Kotlin, the lock is held until that has ended or is cancelled. A parameter
 * of type {@link HeldLock} receives the lock.
 *
 * <p>Spring writes a response after the lock is released. So a call fails if it returns a {@code ServerResponse} or a
 * {@code ResponseEntity} whose body is a publisher, a future or another lazy type. The method's transaction has
 * committed by then. Such a body is not noticed behind a {@code BodyInserter} or an {@code InputStream}, in the model
 * of a view, or if the response is the value of a {@code Future} that is no {@code CompletionStage}.
 *
 * <p>A cancelled call keeps the lock until its code has stopped: a coroutine with its {@code finally} blocks, and
 * blocking steps on Reactor's schedulers. The caller does not wait for that. Code that another library's thread has
 * begun is not seen, such as a callback of an HTTP client, or a {@code Flow} after it has suspended.
 *
 * <p>If the caller has a transaction, the lock is held until that has ended too. Calls inside the method, and later
 * calls in the same transaction, share the lock. They do not wait for their own thread. But a publisher continues in
 * another thread when it has ended. So a retry or a later call in its chain shares nothing with a caller that blocks.
 *
 * <p>As with any reentrant lock, that includes callbacks which the method runs in its thread. If it completes a future
 * or emits to a sink, calls of those who waited for that can enter the lock beside it. So do that after the method has
 * returned.
 *
 * <p>That cannot happen if both methods return a {@code Mono}, a {@code Flux} or a {@code Flow}, or are suspending,
 * outside a blocking transaction. These share a lock only through Reactor's context. So an inner call waits for the
 * outer one behind whatever drops the context: {@code block()}, {@code subscribe()}, {@code toFuture()}, RxJava, or
 * {@code @Cacheable} on a {@code Flux}.
 *
 * <p>Blocking calls in such a method have neither the lock nor its fencing token once the work has changed threads. For
 * {@link Fenced}, pass the {@link HeldLock} to {@code CurrentLease.with}. The lock covers the code that produces
 * elements, not the code that collects them. But a collector on Kotlin's {@code Dispatchers.Unconfined} may see it
 * as its current lease, so give the collector its own with {@code CurrentLease.with}.
 *
 * <p>In a transaction of the caller, call the method before you read or write the same data. The lock does not refresh
 * what the transaction has read before, such as a loaded JPA entity. In MySQL's REPEATABLE READ, that is all rows after
 * the first read, or the first fenced call. {@link Fenced} does not notice such old data; {@code @Version} does. And
 * two transactions that lock a row and this lock in different order wait for each other until {@link #waitAtMost}.
 * Transactions that Spring does not manage, as with {@code Connection.setAutoCommit(false)}, are not seen. Nor are
 * those of Kafka, JMS or RabbitMQ alone: the lock is released before they commit.
 *
 * <p>With JPA, set {@code spring.jpa.open-in-view=false}, or use {@code @Version}. Otherwise a web request keeps the
 * entities that it has loaded, also under an earlier lock, and can overwrite what other holders have written since.
 *
 * <p>Take one lock either always inside a caller's transaction, or never. Otherwise the callers that wait for it can
 * have all connections of the pool, while its holder waits for one. That too lasts until {@link #waitAtMost}.
 *
 * <p>If a listener calls the method after a commit, give the method {@code Propagation.REQUIRES_NEW}. Otherwise it
 * joins the finished transaction, and its writes may commit after the lock is released, or never.
 *
 * <p>If a subscriber cancels while a {@code @Transactional} method inside the call commits, the lock is held until that
 * commit has ended. That method must return a {@code Mono}, a {@code Flux} or Kotlin's {@code Flow}, or be a suspending
 * function. Transactions that a {@code TransactionalOperator} or a Spring Data repository begins inside the call are
 * not seen, so put {@code @Transactional} on the locked method. In one reactive transaction, make the first calls for
 * the same lock one after the other: with {@code zip}, one of them waits for the other's transaction and fails.
 * Later calls share the transaction's lock, so they do not exclude each other: use {@code concatMap}, not
 * {@code flatMap}. The same holds for publishers inside a blocking transaction.
 *
 * <p>Begin a reactive transaction around the call with {@code @Transactional}, too. If its subscriber cancels before
 * the commit, the lock is released without waiting for the rollback. A {@code TransactionalOperator} does not report
 * its end if it is cancelled during a {@code REQUIRES_NEW} call, or if its commit fails with a checked exception. The
 * lock is then held until the session ends.
 *
 * <p>It does not protect against a holder that pauses for longer than its session's TTL. It may wake up and write when
 * another process already has the lock. {@link Fenced} rejects such a write to the database. Other systems have to
 * compare the fencing token themselves.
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
     * Name of the lock. May contain placeholders, beans and SpEL over the parameters: {@code payout-#{#account}}. The
     * parameters may have any characters: if the result is not a valid name, its end is replaced by a digest.
     * An expression without a parameter is evaluated only once, at start-up. So pass the current tenant or date as a
     * parameter; otherwise processes that start at different times may use different locks.
     */
    @AliasFor("value")
    String name() default "";

    /**
     * Who may hold the lock at the same time: {@code EXCLUSIVE}, one holder; {@code SHARED}, any number; or
     * {@code PERMIT}, as many as {@link #permits} says. Only an exclusive lock has a fencing token that orders all
     * writes, so {@link Fenced} methods need one. Default: one holder.
     */
    LockOptions.Mode mode() default LockOptions.Mode.EXCLUSIVE;

    /**
     * With {@code mode = PERMIT}, how many may hold the lock at the same time. While others use the lock with another
     * number, that one applies. Default: 1.
     */
    int permits() default 1;

    /**
     * How long nobody else gets the lock after this process's session has expired, at most {@code 60s}. In this time,
     * requests that it has already sent to a database can finish. If a shutdown ends while the lock is held, the
     * session is left to expire. Default: no delay.
     */
    String lockDelay() default "0s";

    /**
     * How long a call waits for the lock: a duration such as {@code 500ms} or {@code 5s}. Default: 5 seconds. Before
     * Java 24, only 1,000 reactive or suspending calls wait at once; the others first wait for a thread, also for other
     * locks. At most 64 calls of a process are in the cluster's queue of one lock, and fewer if many locks are busy;
     * other processes can overtake the rest. Calls that already have a lock count separately. A process may have 1,000
     * holds in all, including those in queues; the last 100 are for such calls. Without a free hold, or if Synod does
     * not answer, a call tries for about 10 seconds longer, and then fails, whatever {@link #otherwise} says.
     */
    String waitAtMost() default "5s";

    /**
     * Whether the method must read what the last holder has committed. With {@code false}, nothing that the caller has
     * open is refreshed or refused: for a method that reads nothing from the caller's database. Default: true.
     */
    boolean refresh() default true;

    /** What a call does if the lock is not free in time. Default: it throws {@code LockUnavailableException}. */
    Otherwise otherwise() default Otherwise.FAIL;

    /** The method to call with {@link Otherwise#FALL_BACK}: in the same class, with the same parameters. */
    String fallback() default "";

    /** What happens to a running call if the lock is lost. Default: the call continues. */
    WhenLost whenLost() default WhenLost.FENCE_ONLY;
}
