package dev.synod.kotlin

import dev.synod.client.HeldLock
import dev.synod.client.LockUnavailableException
import dev.synod.client.Locks
import dev.synod.spring.DistributedLock
import dev.synod.spring.Otherwise
import dev.synod.test.SynodTest
import java.time.Duration
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeoutOrNull
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.test.context.SpringBootTest
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration

/** What a suspending function does if somebody else has its lock. */
@SynodTest
@SpringBootTest(classes = [TakenLocksTest.Application::class])
@Timeout(60)
class TakenLocksTest {

    @Autowired private lateinit var prices: Prices
    @Autowired private lateinit var locks: Locks
    private lateinit var taken: HeldLock

    @BeforeEach
    fun takeTheLock() {
        taken = locks.acquire("prices", Duration.ofSeconds(20))
    }

    @AfterEach
    fun releaseTheLock() = taken.close()

    @Test
    fun aFallbackThatReturnsAtOnceGivesItsValue() {
        assertThat(runBlocking { prices.orCached("pear") }).isEqualTo("cached pear")
    }

    @Test
    fun aPrivateFallbackThatSuspendsGivesItsValue() {
        assertThat(runBlocking { prices.orStored("pear") }).isEqualTo("stored pear")
    }

    @Test
    fun aSkippedFunctionReturnsNull() {
        assertThat(runBlocking { prices.orNothing() }).isNull()
    }

    @Test
    fun aRefusedFunctionThrows() {
        assertThatThrownBy { runBlocking { prices.orFailure() } }.isInstanceOf(LockUnavailableException::class.java)
    }

    @Test
    fun aCallerThatIsCancelledWhileItWaitsLeavesTheLockFree() {
        assertThat(runBlocking { withTimeoutOrNull(200) { prices.patiently() } }).isNull()

        taken.close()

        assertThat(runBlocking { prices.patiently() }).isEqualTo("fresh")
    }

    open class Prices {

        @DistributedLock(name = "prices", waitAtMost = "0s", otherwise = Otherwise.FALL_BACK, fallback = "cached")
        open suspend fun orCached(article: String): String = "fresh $article"

        open suspend fun cached(article: String): String = "cached $article"

        @DistributedLock(name = "prices", waitAtMost = "0s", otherwise = Otherwise.FALL_BACK, fallback = "stored")
        open suspend fun orStored(article: String): String = "fresh $article"

        private suspend fun stored(article: String): String {
            yield()
            return withContext(Dispatchers.IO) { "stored $article" }
        }

        @DistributedLock(name = "prices", waitAtMost = "0s", otherwise = Otherwise.SKIP)
        open suspend fun orNothing(): String? = "fresh"

        @DistributedLock(name = "prices", waitAtMost = "0s")
        open suspend fun orFailure(): String = "fresh"

        @DistributedLock(name = "prices", waitAtMost = "30s")
        open suspend fun patiently(): String = "fresh"
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    open class Application {

        @Bean open fun prices() = Prices()
    }
}
