package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.web.servlet.function.ServerResponse.async;
import static org.springframework.web.servlet.function.ServerResponse.ok;
import static org.springframework.web.servlet.function.ServerResponse.sse;

import dev.synod.spring.DistributedLock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.http.ResponseEntity;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/** Spring writes the body of an answer after the lock is released. The method's type does not show what it is. */
class ResponseBodiesTest {

    private static final Duration LONG_ENOUGH = Duration.ofSeconds(20);
    private static final String REMEDY = "Compute the body first";

    private final Mono<String> work = Mono.fromCallable(() -> "done");

    @Test
    void webFluxCannotWorkInTheBody() {
        with(handler -> assertThatThrownBy(
                        () -> handler.later(ServerResponse.ok().body(work, String.class)).block(LONG_ENOUGH))
                .hasMessageContainingAll("Handler.later", REMEDY));
    }

    @Test
    void norCanSpringMvc() {
        var answers = List.of(
                ResponseEntity.ok(work),
                ok().body(work),
                ok().body(new CompletableFuture<>()),
                ok().stream(stream -> {}),
                async(new CompletableFuture<>()),
                sse(events -> {}));

        with(handler -> assertThat(answers)
                .allSatisfy(answer -> assertThatThrownBy(() -> handler.now(answer)).hasMessageContaining(REMEDY)));
    }

    @Test
    void aFutureOfSuchAResponseFailsAndReleasesItsLock() {
        with(handler -> {
            var answer = new CompletableFuture<Object>();
            var call = handler.future(answer);
            answer.complete(ResponseEntity.ok(work));

            assertThat(call).failsWithin(LONG_ENOUGH).withThrowableThat().withMessageContaining(REMEDY);
            assertThat(CompletableFuture.supplyAsync(() -> handler.now("next"))).succeedsWithin(LONG_ENOUGH);
        });
    }

    @Test
    void aFinishedBodyIsPassedOn() {
        var answers = List.of(
                work.flatMap(ServerResponse.ok()::bodyValue),
                ServerResponse.ok().body(Mono.just("done"), String.class),
                ServerResponse.noContent().build());

        with(handler -> {
            assertThat(answers).allSatisfy(answer -> assertThat(handler.later(answer).block(LONG_ENOUGH)).isNotNull());
            assertThat(List.of(ok().body("done"), ResponseEntity.ok("done"), ResponseEntity.noContent().build()))
                    .allSatisfy(answer -> assertThat(handler.now(answer)).isSameAs(answer));
        });
    }

    private static void with(Consumer<Handler> test) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withBean(FakeCluster.class, FakeCluster::new)
                .withBean(Handler.class)
                .withPropertyValues(SynodAutoConfigurationTest.NOBODY)
                .run(context -> test.accept(context.getBean(Handler.class)));
    }

    static class Handler {

        @DistributedLock("counter")
        public Mono<ServerResponse> later(Mono<ServerResponse> answer) {
            return answer;
        }

        @DistributedLock("counter")
        public CompletableFuture<Object> future(CompletableFuture<Object> answer) {
            return answer;
        }

        @DistributedLock("counter")
        public Object now(Object answer) {
            return answer;
        }
    }
}
