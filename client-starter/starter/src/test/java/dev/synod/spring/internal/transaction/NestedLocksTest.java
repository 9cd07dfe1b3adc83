package dev.synod.spring.internal.transaction;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.HeldLock;
import dev.synod.client.LeaseLostException;
import dev.synod.client.LockUnavailableException;
import dev.synod.client.Locks;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Otherwise;
import dev.synod.spring.boot.SynodAutoConfiguration;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** A thread does not wait for a lock that it has itself, and gives no other work a share of it. */
@Timeout(60)
class NestedLocksTest {

    private final LocalLocks cluster = new LocalLocks();

    @Test
    void aCallInsideAnotherSharesItsLock() {
        with((ledger, locks, transaction) -> {
            var tokens = ledger.inside(() -> ledger.token(null));

            assertThat(tokens).isEqualTo(1L);
            assertThat(cluster.granted()).isEqualTo(1);
            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    @Test
    void aWaitMayBeEndless() {
        try (var held = TransactionalLocks.of(cluster).acquire("ledger", ChronoUnit.FOREVER.getDuration())) {
            assertThat(held.isValid()).isTrue();
        }
    }

    @Test
    void itIsHeldUntilTheOuterCallHasReturned() {
        with((ledger, locks, transaction) -> {
            var heldAfterTheInnerCall = ledger.inside(() -> {
                ledger.token(null);
                return cluster.isAnyHeld();
            });

            assertThat(heldAfterTheInnerCall).isTrue();
            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    @Test
    void codeInsideACallSharesItsLockToo() {
        with((ledger, locks, transaction) -> {
            var token = ledger.inside(() -> {
                try (var held = locks.acquire("ledger", Duration.ZERO)) {
                    return held.fencingToken();
                }
            });

            assertThat(token).isEqualTo(1L);
        });
    }

    /** Each use once looked at all uses before it. */
    @Test
    @Timeout(30)
    void aBatchInOneTransactionMayTakeItsLockForEachRow() {
        with((ledger, locks, transaction) -> {
            transaction.executeWithoutResult(batch -> {
                for (int row = 0; row < 200_000 && !Thread.currentThread().isInterrupted(); row++) {
                    locks.acquire("ledger", Duration.ZERO).close();
                }
            });

            assertThat(cluster.granted()).isEqualTo(1);
            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    @Test
    void aSecondCallInTheSameTransactionReusesTheHold() {
        with((ledger, locks, transaction) -> {
            transaction.executeWithoutResult(outer -> {
                assertThat(ledger.token(null)).isEqualTo(1);
                assertThat(ledger.token(null)).isEqualTo(1);
                try (var held = locks.acquire("ledger", Duration.ZERO)) {
                    assertThat(held.fencingToken()).isEqualTo(1);
                }
                assertThat(cluster.isAnyHeld()).isTrue();
            });

            assertThat(cluster.isAnyHeld()).isFalse();
            assertThat(ledger.token(null)).isEqualTo(2);
        });
    }

    @Test
    void aTransactionInsideTheFirstReusesItAndDoesNotReleaseIt() {
        with((ledger, locks, transaction) -> {
            var inner = new TransactionTemplate(requireNonNull(transaction.getTransactionManager()));
            inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            transaction.executeWithoutResult(outer -> {
                ledger.token(null);
                inner.executeWithoutResult(status -> assertThat(ledger.token(null)).isEqualTo(1));
                assertThat(cluster.isAnyHeld()).isTrue();
            });

            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    @Test
    void ofSeveralLocksOnlyTheMissingAreAskedFor() {
        with((ledger, locks, transaction) -> {
            transaction.executeWithoutResult(outer -> {
                ledger.token(null);
                try (var both = locks.tryAcquireAll(new TreeSet<>(List.of("ledger", "stock")), Duration.ZERO)
                        .orElseThrow()) {
                    assertThat(both.isValid()).isTrue();
                    assertThat(both.fencingToken()).isEqualTo(2);
                }
                assertThat(ledger.token(null)).isPositive();
                assertThat(cluster.isFree("stock")).isFalse();
            });

            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    @Test
    void whatIsMissingAndNotFreeLeavesTheOthersAsTheyWere() {
        with((ledger, locks, transaction) -> {
            var theirs = cluster.acquire("stock", Duration.ZERO);
            transaction.executeWithoutResult(outer -> {
                ledger.token(null);
                assertThat(locks.tryAcquireAll(new TreeSet<>(List.of("ledger", "stock")), Duration.ZERO)).isEmpty();
            });
            theirs.close();

            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    /** Any thread may release it, so it could be free in time. */
    @Test
    void whatTheThreadAcquiredByHandIsNotSharedWithACallWhichSaysSo() {
        with((ledger, locks, transaction) -> {
            try (var held = locks.acquire("ledger", Duration.ZERO)) {
                assertThat(held.isValid()).isTrue();
                assertThatThrownBy(() -> ledger.token(null))
                        .isInstanceOf(LockUnavailableException.class)
                        .hasMessageContaining("this thread has acquired it itself");
                assertThat(ledger.orNothing()).isNull();
            }
            assertThat(ledger.orNothing()).isEqualTo("done");
        });
    }

    /** The thread belongs to a pool: its next task may be any other. */
    @Test
    void whileWorkContinuesElsewhereTheThreadThatBeganItGetsNoShare() {
        with((ledger, locks, transaction) -> {
            var work = new CompletableFuture<String>();
            var result = ledger.later(work);

            assertThat(locks.tryAcquire("ledger", Duration.ZERO)).isEmpty();
            assertThat(ledger.orNothing()).isNull();

            work.complete("done");
            assertThat(result).isCompletedWithValue("done");
            assertThat(ledger.orNothing()).isEqualTo("done");
        });
    }

    @Test
    void workThatContinuesKeepsItBeyondTheTransactionAndTheTransactionBeyondTheWork() {
        with((ledger, locks, transaction) -> {
            var work = new CompletableFuture<String>();
            transaction.executeWithoutResult(outer -> {
                assertThat(ledger.later(work)).isNotDone();
                assertThat(ledger.orNothing()).as("while the work continues").isNull();
            });
            assertThat(cluster.isAnyHeld()).as("after the transaction").isTrue();
            work.complete("done");
            assertThat(cluster.isAnyHeld()).as("after both").isFalse();

            var soon = new CompletableFuture<String>();
            transaction.executeWithoutResult(outer -> {
                var result = ledger.later(soon);
                soon.complete("done");
                assertThat(result.join()).as("waits for no transaction").isEqualTo("done");
                assertThat(cluster.isAnyHeld()).as("after the work").isTrue();
                assertThat(ledger.orNothing()).as("shared again").isEqualTo("done");
            });
            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    /** Another process may have changed what the transaction has read. */
    @Test
    void aTransactionThatHasLostItsLockDoesNotGetAnother() {
        with((ledger, locks, transaction) -> {
            assertThatThrownBy(() -> transaction.executeWithoutResult(outer -> {
                        ledger.token(null);
                        cluster.lose("ledger");
                        ledger.token(null);
                    }))
                    .isInstanceOf(LeaseLostException.class);

            assertThat(ledger.token(null)).isEqualTo(2);
        });
    }

    @Test
    void anotherThreadGetsNoShare() {
        with((ledger, locks, transaction) -> {
            var other = ledger.inside(
                    () -> CompletableFuture.supplyAsync(() -> Optional.ofNullable(ledger.orNothing())).join());

            assertThat(other).isEmpty();
            assertThatThrownBy(() -> ledger.inside(
                            () -> CompletableFuture.supplyAsync(() -> ledger.token(null)).join()))
                    .hasRootCauseInstanceOf(LockUnavailableException.class)
                    .hasMessageContaining("another thread of this process has it");
            assertThat(ledger.token(null)).isPositive();
        });
    }

    /** The subscription may ask for the lock when the call that contains it has returned. */
    @Test
    void whatACallSubscribesToSharesItsLockUntilTheWorkIsOver() {
        with((ledger, locks, transaction) -> {
            for (int time = 0; time < 20; time++) {
                assertThat(ledger.begun(() -> ledger.mono().toFuture()).join()).isEqualTo("done");
            }
            assertThat(cluster.isAnyHeld()).isFalse();
        });
    }

    private interface Trial {
        void run(Ledger ledger, Locks locks, TransactionTemplate transaction) throws Exception;
    }

    private void with(Trial trial) {
        new ApplicationContextRunner()
                .withPropertyValues(
                        "synod.client.start=lazy",
                        "synod.client.endpoints=http://localhost:1",
                        "spring.datasource.generate-unique-name=true")
                .withBean(Locks.class, () -> TransactionalLocks.of(cluster))
                .withBean(Ledger.class)
                .withConfiguration(AutoConfigurations.of(
                        AopAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        TransactionAutoConfiguration.class,
                        SynodAutoConfiguration.class))
                .run(context -> trial.run(
                        context.getBean(Ledger.class),
                        context.getBean(Locks.class),
                        new TransactionTemplate(context.getBean(PlatformTransactionManager.class))));
    }

    static class Ledger {

        @DistributedLock(name = "ledger")
        public <T> T inside(Supplier<T> work) {
            return work.get();
        }

        @DistributedLock(name = "ledger", waitAtMost = "10ms")
        public long token(@Nullable HeldLock held) {
            return held == null ? 0 : held.fencingToken();
        }

        @DistributedLock(name = "ledger", waitAtMost = "10ms", otherwise = Otherwise.SKIP)
        public @Nullable String orNothing() {
            return "done";
        }

        @DistributedLock(name = "ledger", waitAtMost = "10ms")
        public Mono<String> mono() {
            return Mono.just("done");
        }

        @DistributedLock(name = "ledger", waitAtMost = "10s")
        public CompletableFuture<String> begun(Supplier<CompletableFuture<String>> work) {
            return work.get();
        }

        @DistributedLock(name = "ledger", waitAtMost = "10ms")
        public CompletableFuture<String> later(CompletableFuture<String> work) {
            return work;
        }
    }
}
