package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.synod.api.ClaimRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.OutcomeRequest;
import dev.synod.spring.Jobs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.support.TransactionTemplate;

/** Does {@code Jobs.once} answer false only for work that is done? */
@SynodTest
@SpringBootTest(classes = OnceTasksTest.Application.class, properties = "spring.datasource.generate-unique-name=true")
@Timeout(60)
class OnceTasksTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final String task = UUID.randomUUID().toString();
    private final List<String> done = new CopyOnWriteArrayList<>();

    @Autowired
    private Jobs jobs;

    @Autowired
    private SynodControl synod;

    private CompletableFuture<Boolean> begin(Runnable work) {
        var answer = CompletableFuture.supplyAsync(() -> jobs.once(task, work), synod.executor());
        synod.advance(SECOND);
        return answer;
    }

    private CompletableFuture<Boolean> beginToWait() {
        var answer = begin(() -> done.add("mine"));
        assertThat(answer).isNotDone();
        return answer;
    }

    /** As after a restart within the TTL. */
    @Test
    void itRunsTheTaskOfADeadInstanceWhenThatSessionHasEnded() {
        var dead = synod.client()
                .open(new OpenSessionRequest(Optional.of("dead"), Optional.of("10s"), Optional.empty()), task);
        var claim = new ClaimRequest(Optional.of(dead.id()), Optional.empty(), Optional.empty());
        synod.client().claim(task, Instant.EPOCH, claim);
        var answer = beginToWait();

        synod.advance(Duration.ofSeconds(12));

        assertThat(answer).isCompletedWithValue(true);
        assertThat(done).containsExactly("mine");
    }

    @Test
    void itAnswersFalseWhenAnotherInstanceHasSucceeded() {
        var theirs = synod.otherRuns(task, Instant.EPOCH);
        var answer = beginToWait();

        var token = Optional.of(theirs.fencingToken());
        var success = new OutcomeRequest(token, Optional.of("succeeded"), Optional.empty());
        synod.client().finish(task, Instant.EPOCH, success);
        synod.advance(SECOND);

        assertThat(answer).isCompletedWithValue(false);
        assertThat(done).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itWaitsForAnotherThreadAndRunsTheTaskIfThatFails(boolean fails) {
        var end = new CompletableFuture<Boolean>();
        var first = begin(() -> synod.timers().await(end));
        var second = beginToWait();

        synod.timers().after(SECOND, () -> {
            var unused = fails ? end.completeExceptionally(new IllegalStateException("no file")) : end.complete(true);
        });
        synod.advance(SECOND.multipliedBy(2));

        assertThat(first.isCompletedExceptionally()).isEqualTo(fails);
        assertThat(second).isCompletedWithValue(fails);
    }

    @Test
    void itThrowsIfTheOutcomeComesTooLate() {
        synod.otherRuns(task, Instant.EPOCH);
        var answer = beginToWait();

        synod.advance(Duration.ofSeconds(68));
        assertThat(answer).isNotDone();
        synod.advance(SECOND);

        assertThat(answer)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(IllegalStateException.class)
                .withMessageContainingAll("is still at work", "synod.client.once-wait");
    }

    @Test
    void itOutlastsAnOutageWhileItWaits() {
        var theirs = synod.otherRuns(task, Instant.EPOCH);
        var answer = beginToWait();

        synod.cutOff();
        synod.advance(SECOND.multipliedBy(3));
        synod.reconnect();
        theirs.close();
        synod.advance(SECOND.multipliedBy(3));

        assertThat(answer).isCompletedWithValue(true);
    }

    @Test
    void insideItsOwnTaskItThrowsAtOnce() {
        assertThatIllegalStateException()
                .isThrownBy(() -> jobs.once(task, () -> jobs.once(task, () -> done.add("inner"))))
                .withMessageContaining("would wait for itself");

        assertThat(jobs.once(task, () -> done.add("later"))).isTrue();
        assertThat(done).containsExactly("later");
    }

    @Test
    void insideTheTransactionThatHasTheRunItThrowsAtOnce(@Autowired TransactionTemplate transaction) {
        transaction.executeWithoutResult(status -> {
            assertThat(jobs.once(task, () -> done.add("first"))).isTrue();

            assertThatIllegalStateException()
                    .isThrownBy(() -> jobs.once(task, () -> done.add("second")))
                    .withMessageContaining("would wait for itself");
        });

        assertThat(jobs.once(task, () -> done.add("third"))).isFalse();
        assertThat(done).containsExactly("first");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}
