package dev.synod.kotlin

import dev.synod.spring.CausalEvent
import dev.synod.spring.DistributedLock
import dev.synod.spring.boot.SynodAutoConfiguration
import kotlinx.coroutines.Job
import kotlinx.coroutines.delay
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
import org.springframework.boot.test.context.runner.ApplicationContextRunner

/** What Kotlin's compiler makes of a call on `this` bypasses the proxy too, and is refused at the start. */
class SelfInvocationsTest {

    @Test
    fun fromASuspendingFunction() = assertRefused(Suspending::class.java, "is called from outer() in the same class")

    @Test
    fun withDefaultArguments() = assertRefused(Defaults::class.java, "is called from outer() in the same class")

    @Test
    fun aJobThatGoesOn() = assertRefused(Launching::class.java, "returns Job, and nobody can tell when its work is over")

    @Test
    fun anEventOfASuspendingFunctionWithoutResult() = assertRefused(Silent::class.java, "nothing to publish")

    @Test
    fun ofAnotherBeanTheyAreAllowed() {
        runner.withBean(Others::class.java).run { assertThat(it).hasNotFailed() }
    }

    private val runner = ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration::class.java, AopAutoConfiguration::class.java))
        .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")

    private fun assertRefused(type: Class<*>, sentence: String) {
        runner.withBean(type).run {
            assertThat(it).hasFailed()
            assertThat(it.startupFailure).hasStackTraceContaining(sentence)
        }
    }

    open class Suspending {
        open suspend fun outer(name: String) {
            delay(1)
            run(name.trim())
        }

        @DistributedLock("reports")
        open suspend fun run(name: String) = delay(name.length.toLong())
    }

    open class Defaults {
        open fun outer() = run()

        @DistributedLock("reports")
        open fun run(name: String = "all") = name
    }

    open class Launching {
        @DistributedLock("reports")
        open fun run(): Job = Job()
    }

    open class Silent {
        @CausalEvent(topic = "sales")
        open suspend fun sell() = delay(1)
    }

    open class Others {
        open suspend fun outer(other: Suspending, second: Defaults) {
            other.run("all")
            delay(1)
            second.run()
        }

        open suspend fun outer(other: Others) {
            other.run()
            delay(1)
            other.run("some")
        }

        @DistributedLock("reports")
        open fun run(name: String = "all") = name
    }
}
