package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.LeaseLostException;
import dev.synod.client.LockUnavailableException;
import dev.synod.client.SynodException;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.Otherwise;
import dev.synod.spring.fence.StaleFencingTokenException;
import jakarta.persistence.OptimisticLockException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.AbstractApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.test.web.servlet.client.MockMvcWebTestClient;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.reactive.config.EnableWebFlux;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A web request whose lock another process has is answered with 409, and one that may not run with 503. */
class WebConflictTest {

    private final FakeCluster cluster = new FakeCluster();

    @ParameterizedTest
    @ValueSource(strings = {"/value", "/stage", "/mono"})
    void withServlets(String path) {
        run(new WebApplicationContextRunner().withUserConfiguration(Servlets.class), path, this::assertConflict);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/value", "/stage", "/mono"})
    void withWebFlux(String path) {
        run(new ReactiveWebApplicationContextRunner().withUserConfiguration(Flux.class), path, this::assertConflict);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/value", "/stage", "/mono"})
    void unlessTheApplicationHasItsOwnAnswer(String path) {
        run(
                new ReactiveWebApplicationContextRunner().withUserConfiguration(Flux.class, OwnAnswer.class),
                path,
                answer -> answer.expectStatus().isEqualTo(HttpStatus.LOCKED));
        run(
                new WebApplicationContextRunner().withUserConfiguration(Servlets.class, OwnAnswer.class),
                path,
                answer -> answer.expectStatus().isEqualTo(HttpStatus.LOCKED));
    }

    @ParameterizedTest
    @CsvSource({
        "/skipped, 409", "/stale, 409", "/lost, 409", "/led, 503", "/led-mono, 503", "/route, 503", "/no-majority, 503"
    })
    void aRequestThatWasNotDoneIsNoSuccessAndNoDefect(String path, int status) {
        Check check = answer -> answer.expectStatus().isEqualTo(status)
                .expectBody(String.class)
                .value(body -> assertThat(body).contains("Try again").doesNotContain("anna"));
        run(new WebApplicationContextRunner().withUserConfiguration(Servlets.class), path, check);
        run(new ReactiveWebApplicationContextRunner().withUserConfiguration(Flux.class), path, check);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/service", "/service-stage", "/service-mono", "/service-elsewhere", "/scheduled"})
    void aMethodOfTheLeaderInAnyBeanFails(String path) {
        Check check = answer -> answer.expectStatus().isEqualTo(HttpStatus.SERVICE_UNAVAILABLE);
        run(new WebApplicationContextRunner().withUserConfiguration(Servlets.class), path, check);
        run(new ReactiveWebApplicationContextRunner().withUserConfiguration(Flux.class), path, check);
    }

    @Test
    void withWebFluxAlsoAPublisherThatAnotherThreadAsksFor() {
        run(
                new ReactiveWebApplicationContextRunner().withUserConfiguration(Flux.class),
                "/service-later",
                answer -> answer.expectStatus().isEqualTo(HttpStatus.SERVICE_UNAVAILABLE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/service-skips", "/skips"})
    void unlessItSaysThatItMayBeSkipped(String path) {
        Check check = answer -> answer.expectStatus().isOk();
        run(new WebApplicationContextRunner().withUserConfiguration(Servlets.class), path, check);
        run(new ReactiveWebApplicationContextRunner().withUserConfiguration(Flux.class), path, check);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/old-version", "/old-version-at-flush"})
    void anOldVersionIsAConflictInARequestThatHasTakenALock(String path) {
        var application = new WebApplicationContextRunner().withUserConfiguration(Servlets.class);
        run(application, path + "?locks=true", this::assertConflict);

        assertThatThrownBy(() -> run(application, path + "?locks=false", this::assertConflict))
                .hasStackTraceContaining("the account of anna has changed");
    }

    @Test
    void unlessTheApplicationHasGivenItAnotherStatus() {
        run(
                new WebApplicationContextRunner().withUserConfiguration(Servlets.class),
                "/old-version-wrapped",
                answer -> answer.expectStatus().isEqualTo(HttpStatus.PRECONDITION_FAILED));
    }

    private void assertConflict(WebTestClient.ResponseSpec answer) {
        answer.expectStatus().isEqualTo(HttpStatus.CONFLICT)
                .expectHeader().contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .expectBody(String.class)
                .value(body -> assertThat(body).contains("Try again").doesNotContain("anna"));
    }

    private interface Check {
        void accept(WebTestClient.ResponseSpec answer);
    }

    private void run(AbstractApplicationContextRunner<?, ?, ?> application, String path, Check check) {
        cluster.held.clear();
        cluster.tryAcquire("account-anna", Duration.ZERO);
        application
                .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
                .withBean(FakeCluster.class, () -> cluster)
                .withBean(Accounts.class)
                .withBean(Ledger.class)
                .withBean(Bookings.class)
                .withConfiguration(AutoConfigurations.of(
                        AopAutoConfiguration.class, SynodAutoConfiguration.class, SynodWebAutoConfiguration.class))
                .run(context -> check.accept(client((ApplicationContext) context).get().uri(path).exchange()));
    }

    private static WebTestClient client(ApplicationContext context) {
        return context instanceof WebApplicationContext servlets
                ? MockMvcWebTestClient.bindToApplicationContext(servlets).build()
                : WebTestClient.bindToApplicationContext(context).build();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableWebMvc
    static class Servlets {

        @Bean
        org.springframework.web.servlet.function.RouterFunction<?> route(Accounts accounts) {
            return org.springframework.web.servlet.function.RouterFunctions.route()
                    .GET("/route", accounts::routedByServlet)
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableWebFlux
    static class Flux {

        @Bean
        RouterFunction<?> route(Accounts accounts) {
            return RouterFunctions.route().GET("/route", accounts::routed).build();
        }
    }

    @RestControllerAdvice
    static class OwnAnswer {

        @ExceptionHandler(LockUnavailableException.class)
        @ResponseStatus(HttpStatus.LOCKED)
        void locked() {}
    }

    static class Ledger {

        @LeaderOnly("anna")
        public void book() {}

        @LeaderOnly("anna")
        public CompletableFuture<String> bookInAStage() {
            return CompletableFuture.completedFuture("done");
        }

        @LeaderOnly("anna")
        public Mono<String> bookInAMono() {
            return Mono.just("done");
        }

        @LeaderOnly(value = "anna", otherwise = Otherwise.SKIP)
        public void tidy() {}

        @DistributedLock("numbers")
        public void nextNumber() {}
    }

    @RestController
    static class Bookings {

        private final Ledger ledger;

        Bookings(Ledger ledger) {
            this.ledger = ledger;
        }

        @GetMapping("/service")
        public void service() {
            ledger.book();
        }

        @GetMapping("/old-version")
        public void oldVersion(boolean locks) {
            if (locks) {
                ledger.nextNumber();
            }
            throw new OptimisticLockingFailureException("the account of anna has changed");
        }

        @GetMapping("/old-version-at-flush")
        public void oldVersionAtFlush(boolean locks) {
            if (locks) {
                ledger.nextNumber();
            }
            throw new OptimisticLockException("the account of anna has changed");
        }

        @GetMapping("/old-version-wrapped")
        public void oldVersionWrapped() {
            ledger.nextNumber();
            throw new ResponseStatusException(
                    HttpStatus.PRECONDITION_FAILED, null, new OptimisticLockingFailureException("changed"));
        }

        @GetMapping("/service-stage")
        public CompletableFuture<String> stage() {
            return ledger.bookInAStage();
        }

        @GetMapping("/service-mono")
        public Mono<String> mono() {
            return ledger.bookInAMono();
        }

        @GetMapping("/service-elsewhere")
        public Mono<String> elsewhere() {
            return ledger.bookInAMono().subscribeOn(Schedulers.boundedElastic());
        }

        @GetMapping("/service-later")
        public Mono<String> later() {
            return Mono.defer(ledger::bookInAMono).subscribeOn(Schedulers.boundedElastic());
        }

        @GetMapping("/service-skips")
        public void serviceSkips() {
            ledger.tidy();
        }

        @GetMapping("/skips")
        @LeaderOnly(value = "anna", otherwise = Otherwise.SKIP)
        public void skips() {}

        @GetMapping("/scheduled")
        @Scheduled(fixedDelay = 1_000)
        @LeaderOnly("anna")
        public void scheduled() {}
    }

    @RestController
    static class Accounts {

        @GetMapping("/value")
        @DistributedLock(name = "account-anna", waitAtMost = "0s")
        public String value() {
            return "done";
        }

        @GetMapping("/skipped")
        @DistributedLock(name = "account-anna", waitAtMost = "0s", otherwise = Otherwise.SKIP)
        public void skipped() {}

        @GetMapping("/led")
        @LeaderOnly("anna")
        public void led() {}

        @GetMapping("/led-mono")
        @LeaderOnly("anna")
        public Mono<String> ledMono() {
            return Mono.just("done");
        }

        @LeaderOnly("anna")
        public Mono<ServerResponse> routed(ServerRequest request) {
            return ServerResponse.ok().build();
        }

        @LeaderOnly("anna")
        public org.springframework.web.servlet.function.ServerResponse routedByServlet(
                org.springframework.web.servlet.function.ServerRequest request) {
            return org.springframework.web.servlet.function.ServerResponse.ok().build();
        }

        @GetMapping("/stale")
        public void stale() throws ReflectiveOperationException {
            throw ReflectionUtils.accessibleConstructor(
                            StaleFencingTokenException.class, String.class, long.class, OptionalLong.class)
                    .newInstance("anna", 1L, OptionalLong.of(2));
        }

        @GetMapping("/lost")
        public void lost() {
            throw new LeaseLostException("anna", 1);
        }

        @GetMapping("/no-majority")
        public void noMajority() {
            throw new SynodException.Unavailable("no quorum for anna");
        }

        @GetMapping("/stage")
        @DistributedLock(name = "account-anna", waitAtMost = "0s")
        public CompletableFuture<String> stage() {
            return CompletableFuture.completedFuture("done");
        }

        @GetMapping("/mono")
        @DistributedLock(name = "account-anna", waitAtMost = "0s")
        public Mono<String> mono() {
            return Mono.just("done");
        }
    }
}
