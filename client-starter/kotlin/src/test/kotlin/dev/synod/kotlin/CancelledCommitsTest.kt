package dev.synod.kotlin

import dev.synod.client.Locks
import dev.synod.spring.DistributedLock
import dev.synod.test.SynodTest
import java.time.Duration
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.collect
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.test.context.SpringBootTest
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.transaction.TransactionDefinition
import org.springframework.transaction.annotation.EnableTransactionManagement
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager
import org.springframework.transaction.reactive.GenericReactiveTransaction
import org.springframework.transaction.reactive.TransactionSynchronizationManager
import reactor.core.publisher.Mono

/** A commit goes on if its coroutine is cancelled. The next holder would read what it is about to overwrite. */
@SynodTest
@SpringBootTest(classes = [CancelledCommitsTest.Application::class])
@Timeout(60)
class CancelledCommitsTest {

    @Autowired private lateinit var shop: Shop
    @Autowired private lateinit var database: Database
    @Autowired private lateinit var locks: Locks

    @Test
    fun aLockOutlastsTheCommitOfASuspendingFunction() = cancelInCommit("one") { shop.sell() }

    @Test
    fun aLockOutlastsTheCommitOfAFlow() = cancelInCommit("all") { shop.sellAll().collect() }

    private fun cancelInCommit(lock: String, call: suspend () -> Unit): Unit = runBlocking {
        val commit = Commit().also { database.commit = it }
        val job = launch(Dispatchers.IO) { call() }
        commit.begun.get()

        job.cancelAndJoin()

        val next = CompletableFuture.runAsync { locks.tryAcquire(lock, Duration.ofMinutes(1)).orElseThrow().close() }
        assertThat(next).describedAs("during the commit").failsWithin(Duration.ofMillis(500))
        commit.ended.complete(null)
        assertThat(next).describedAs("after it").succeedsWithin(Duration.ofSeconds(20))
    }

    class Commit {
        val begun = CompletableFuture<Void>()
        val ended = CompletableFuture<Void>()
    }

    /** Stands for one with R2DBC. */
    class Database : AbstractReactiveTransactionManager() {

        @Volatile var commit = Commit()

        override fun doGetTransaction(manager: TransactionSynchronizationManager) = Any()

        override fun doBegin(manager: TransactionSynchronizationManager, of: Any, definition: TransactionDefinition) =
            Mono.empty<Void>()

        override fun doCommit(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) =
            Mono.fromFuture(commit.ended).doOnSubscribe { commit.begun.complete(null) }

        override fun doRollback(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) =
            Mono.empty<Void>()
    }

    open class Shop {

        @DistributedLock(name = "one")
        @Transactional
        open suspend fun sell(): String = "sold"

        @DistributedLock(name = "all")
        @Transactional
        open fun sellAll(): Flow<String> = flowOf("one", "two")
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableTransactionManagement(proxyTargetClass = true)
    open class Application {

        @Bean open fun database() = Database()

        @Bean open fun shop() = Shop()
    }
}
