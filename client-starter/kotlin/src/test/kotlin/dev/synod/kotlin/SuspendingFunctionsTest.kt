package dev.synod.kotlin

import dev.synod.client.Events
import dev.synod.client.LockUnavailableException
import dev.synod.client.Locks
import dev.synod.spring.CausalEvent
import dev.synod.spring.DistributedLock
import dev.synod.spring.LeaderOnly
import dev.synod.spring.OncePerCluster
import dev.synod.spring.advisor.SynodAdvisors
import dev.synod.test.SynodTest
import java.time.Duration
import java.util.concurrent.TimeUnit
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.async
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.test.context.SpringBootTest
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.scheduling.annotation.Scheduled

/** The call of a suspending function is over when its work is, not when it suspends. */
@SynodTest
@SpringBootTest(classes = [SuspendingFunctionsTest.Application::class])
@Timeout(60)
class SuspendingFunctionsTest {

    @Autowired private lateinit var digest: Digest
    @Autowired private lateinit var locks: Locks
    @Autowired private lateinit var events: Events
    @Autowired private lateinit var advice: SynodAdvisors

    @Test
    fun aLockIsHeldWhileTheFunctionIsSuspended() {
        whileSuspended({ digest.locked(it) }) { assertThat(isFree("digest")).isFalse() }

        assertThat(isFree("digest")).isTrue()
    }

    @Test
    fun aLockIsHeldWhileAFlowProduces() {
        whileSuspended({ gate -> digest.flow(gate).toList().single() }) { assertThat(isFree("flow")).isFalse() }

        assertThat(isFree("flow")).isTrue()
    }

    @Test
    fun anotherFunctionInsideSharesTheLock() {
        assertThat(runBlocking { digest.nested() }).isEqualTo("sent")
    }

    /** As in a controller, the waiter has no dispatcher. So it goes on in the thread of the holder. */
    @Test
    fun aCoroutineThatTheHolderResumesDoesNotShareItsLock() {
        val news = CompletableDeferred<String>()
        val waiter = CoroutineScope(Dispatchers.Unconfined).async {
            news.await()
            runCatching { digest.alone { "sent twice" } }.exceptionOrNull()
        }

        val failure = runBlocking(Dispatchers.Unconfined) {
            digest.alone {
                news.complete("sent")
                waiter.await()
            }
        }

        assertThat(failure).isInstanceOf(LockUnavailableException::class.java)
    }

    @Test
    fun aFlowAndAFunctionInsideEachOtherShareTheLock() {
        val inner = digest.aloneInFlow { digest.alone { "sent" } }

        assertThat(runBlocking { digest.alone { inner.toList().single() } }).isEqualTo("sent")
    }

    @Test
    fun onlyTheValueOfASuccessfulResultIsPublished() {
        for (value in listOf("sent", null)) {
            digest.tried(value)
            runBlocking { digest.triedLater(value) }
        }

        assertThat(events.after("tried", 0, Duration.ZERO).map { it.data() }).containsExactly("sent", "sent")
    }

    @Test
    fun theResultIsPublishedWhenThereIsOne() {
        whileSuspended({ digest.published(it) }) { assertThat(events.after("digest", 0, Duration.ZERO)).isEmpty() }

        assertThat(events.after("digest", 0, Duration.ZERO).map { it.data() }).containsExactly("sent")
    }

    @Test
    fun aRunSucceedsWhenItsWorkIsDone() {
        fun outcomes() = events.after("synod.runs", 0, Duration.ZERO).map { it.type() }.filter { it != "run.claimed" }

        whileSuspended({ digest.once() }) { assertThat(outcomes()).isEmpty() }

        assertThat(outcomes()).containsExactly("run.finished")
    }

    @Test
    fun aLeaderIsDrainedWhenItsWorkIsDone() {
        fun ended() = advice.elections().all().sumOf { it.ended() }
        await { advice.elections().all().all { it.leadership().isPresent } }

        whileSuspended({ digest.led(it) }) { assertThat(ended()).isZero() }

        assertThat(ended()).isEqualTo(1)
    }

    /** Spring runs the function in a coroutine of its own, and does not report its end after a cancellation. */
    @Test
    fun aCancelledFunctionKeepsItsLockWhileItCleansUp() = whileCancelled({ digest.cleansUp(it) }, ::isKept)

    @Test
    fun aCancelledFunctionKeepsItsLockWhileItsBlockingCodeRuns() = whileCancelled({ digest.blocks(it) }, ::isKept)

    /** Spring starts the inner function's coroutine without a parent, so the outer one does not wait for it. */
    @Test
    fun aCancelledFunctionKeepsItsLockWhileAFunctionOfAnotherBeanRuns() =
        whileCancelled({ gate -> digest.callsOther { digest.work(gate) } }, ::isKept)

    /** The release is asynchronous, so a look right after the cancellation would show nothing. */
    private fun isKept(caller: Job) {
        await { caller.isCompleted }
        assertThat(advice.awaitCalls(Duration.ofMillis(200))).isFalse()
        assertThat(isFree("clean")).isFalse()
    }

    @Test
    fun aCallerThatCannotBeCancelledKeepsTheLock() =
        whileCancelled({ withContext(NonCancellable) { digest.cleansUp(it) } }, ::isStillLocked)

    @Test
    fun aLockThatTheFunctionAcquiresItselfOutlastsItsCleanUp() = whileCancelled(
        { gate ->
            withContext(Dispatchers.IO) {
                locks.acquire("clean", Duration.ofSeconds(5)).use { withContext(NonCancellable) { digest.work(gate) } }
            }
        },
        ::isStillLocked,
    )

    private fun isStillLocked(caller: Job) {
        assertThat(caller.isCompleted).isFalse()
        assertThat(isFree("clean")).isFalse()
    }

    /** Cancels the caller when the function has begun, and looks. Then lets the function end. */
    private fun whileCancelled(call: suspend (CompletableDeferred<String>) -> String, look: (Job) -> Unit) {
        val gate = CompletableDeferred<String>()
        digest.hasBegun = false
        val caller = CoroutineScope(Dispatchers.IO).launch { call(gate) }
        await { digest.hasBegun }
        caller.cancel()
        look(caller)
        gate.complete("sent")
        await { caller.isCompleted && isFree("clean") }
    }

    /** Calls the function, and looks when it has begun. Then lets it end. */
    private fun whileSuspended(call: suspend (CompletableDeferred<String>) -> String?, look: () -> Unit) = runBlocking {
        digest.gate = CompletableDeferred()
        digest.hasBegun = false
        val result = async(Dispatchers.IO) { call(digest.gate) }
        await { digest.hasBegun }
        look()
        digest.gate.complete("sent")
        assertThat(result.await()).isEqualTo("sent")
    }

    private fun isFree(lock: String): Boolean {
        val held = locks.tryAcquire(lock, Duration.ZERO)
        held.ifPresent { it.close() }
        return held.isPresent
    }

    private fun await(condition: () -> Boolean) {
        val end = System.nanoTime() + TimeUnit.SECONDS.toNanos(20)
        while (!condition()) {
            check(System.nanoTime() < end) { "waited too long" }
            Thread.onSpinWait()
        }
    }

    open class Digest(private val other: Other) {

        @Volatile open var hasBegun = false
        @Volatile open var gate = CompletableDeferred<String>()

        open suspend fun work(gate: CompletableDeferred<String>): String {
            hasBegun = true
            return gate.await()
        }

        @DistributedLock(name = "digest")
        open suspend fun locked(gate: CompletableDeferred<String>): String = work(gate)

        @DistributedLock(name = "clean")
        open suspend fun cleansUp(gate: CompletableDeferred<String>): String =
            withContext(NonCancellable) { work(gate) }

        @DistributedLock(name = "clean")
        open suspend fun blocks(gate: CompletableDeferred<String>): String =
            withContext(Dispatchers.IO) { runBlocking { work(gate) } }

        @DistributedLock(name = "clean")
        open suspend fun callsOther(work: suspend () -> String): String = other.cleansUp(work)

        @DistributedLock(name = "flow")
        open fun flow(gate: CompletableDeferred<String>): Flow<String> = flow { emit(work(gate)) }

        @DistributedLock(name = "nested")
        open suspend fun nested(): String = other.inner()

        @DistributedLock(name = "alone", waitAtMost = "0s")
        open suspend fun alone(work: suspend () -> Any?): Any? = work()

        @DistributedLock(name = "alone", waitAtMost = "0s")
        open fun aloneInFlow(work: suspend () -> Any?): Flow<String> = flow { emit(work().toString()) }

        @CausalEvent(topic = "tried")
        open fun tried(value: String?): Result<String> = runCatching { checkNotNull(value) }

        @CausalEvent(topic = "tried")
        open suspend fun triedLater(value: String?): Result<String> = runCatching { checkNotNull(value) }

        @CausalEvent(topic = "digest")
        open suspend fun published(gate: CompletableDeferred<String>): String = work(gate)

        @OncePerCluster("digest")
        @Scheduled(cron = "0 0 2 * * *")
        open suspend fun once(): String? = work(gate)

        @LeaderOnly("digest")
        open suspend fun led(gate: CompletableDeferred<String>): String? = work(gate)
    }

    open class Other {

        @DistributedLock(name = "nested", waitAtMost = "10ms")
        open suspend fun inner(): String = "sent"

        @DistributedLock(name = "other")
        open suspend fun cleansUp(work: suspend () -> String): String = withContext(NonCancellable) { work() }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    open class Application {

        @Bean open fun other() = Other()

        @Bean open fun digest(other: Other) = Digest(other)
    }
}
