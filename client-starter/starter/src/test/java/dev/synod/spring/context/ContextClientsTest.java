package dev.synod.spring.context;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Events;
import io.micrometer.context.ContextSnapshotFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.boot.restclient.autoconfigure.RestClientAutoConfiguration;
import org.springframework.boot.restclient.autoconfigure.RestTemplateAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.webclient.WebClientCustomizer;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Do requests of an application say what their thread knows, over real HTTP, and does it learn from the answers? */
class ContextClientsTest {

    private static final CausalContext MINE = CausalContext.parse("lamport=3;web-1@2=3");
    private static final CausalContext THEIRS = CausalContext.parse("lamport=5;billing-0@4=1");

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private final HttpServer server;

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withBean(Events.class, NoEvents::new)
            .withConfiguration(AutoConfigurations.of(
                    SynodContextAutoConfiguration.class,
                    RestClientAutoConfiguration.class,
                    RestTemplateAutoConfiguration.class))
            .withPropertyValues("synod.client.context.hosts=localhost");

    ContextClientsTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    }

    @Test
    void kafkaRecordsCarryNoContextUnlessThatIsSet() {
        runner.run(context -> assertThat(context).doesNotHaveBean(KafkaFactoryCustomizer.class));
    }

    @BeforeEach
    void serve() {
        server.createContext("/", exchange -> {
            heard.add(String.valueOf(exchange.getRequestHeaders().getFirst(ContextHeader.NAME)));
            exchange.getResponseHeaders().set(ContextHeader.NAME, THEIRS.toString());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        CausalContextHolder.replace(MINE);
    }

    @AfterEach
    void end() {
        server.stop(0);
        CausalContextHolder.replace(CausalContext.EMPTY);
    }

    private String address() {
        return "http://localhost:" + server.getAddress().getPort() + "/";
    }

    private void getBy(RestClient.Builder client) {
        client.build().get().uri(address()).retrieve().toBodilessEntity();
    }

    @Test
    void aRestClientSaysWhatIsKnownAndLearns() {
        runner.run(context -> getBy(context.getBean(RestClient.Builder.class)));

        assertThat(heard).containsExactly(MINE.toString());
        assertThat(CausalContextHolder.current()).isEqualTo(MINE.merge(THEIRS));
    }

    /** A service returns its context only to a caller that has sent one. */
    @Test
    void aThreadThatKnowsNothingSendsAnEmptyContext() {
        CausalContextHolder.replace(CausalContext.EMPTY);

        runner.run(context -> getBy(context.getBean(RestClient.Builder.class)));

        assertThat(heard).containsExactly("lamport=0");
        assertThat(CausalContext.parse("lamport=0")).isEqualTo(CausalContext.EMPTY);
    }

    @Test
    void aRestTemplateDoesToo() {
        runner.run(context -> context.getBean(RestTemplateBuilder.class).build().getForEntity(address(), Void.class));

        assertThat(heard).containsExactly(MINE.toString());
        assertThat(CausalContextHolder.current()).isEqualTo(MINE.merge(THEIRS));
    }

    @Test
    void aWebClientSaysWhatIsKnown() {
        var client = WebClient.builder().clientConnector(new JdkClientHttpConnector());
        runner.run(context ->
                context.getBeanProvider(WebClientCustomizer.class).forEach(customizer -> customizer.customize(client)));

        client.build().get().uri(address()).retrieve().toBodilessEntity().block(Duration.ofSeconds(20));

        assertThat(heard).containsExactly(MINE.toString());
    }

    @Test
    void whereNobodyIsNamedNobodyIsToldOrBelieved() {
        var client = WebClient.builder().clientConnector(new JdkClientHttpConnector());
        runner.withPropertyValues("synod.client.context.hosts=").run(context -> {
            getBy(context.getBean(RestClient.Builder.class));
            context.getBean(RestTemplateBuilder.class).build().getForEntity(address(), Void.class);
            context.getBeanProvider(WebClientCustomizer.class).forEach(customizer -> customizer.customize(client));
            client.build().get().uri(address()).retrieve().toBodilessEntity().block(Duration.ofSeconds(20));
        });

        assertThat(heard).containsExactly("null", "null", "null");
        assertThat(CausalContextHolder.current()).isEqualTo(MINE);
    }

    /** With any interceptor, Spring collects the whole body before it sends a request. */
    @Test
    void withoutHostsAnUploadIsNotKeptInMemory() {
        runner.withPropertyValues("synod.client.context.hosts=").run(context -> {
            assertThat(context.getBean(RestTemplateBuilder.class).build().getInterceptors()).isEmpty();
            context.getBean(RestClient.Builder.class).requestInterceptors(all -> assertThat(all).isEmpty());
        });
    }

    @Test
    void aHostMayBeNamedByItsAddress() {
        var header = new ContextHeader(List.of("10.0.0.0/8", "fd00::/8"));

        assertThat(header.to("10.1.2.3")).isPresent();
        assertThat(header.to("[fd00::7]")).isPresent();
        assertThat(header.to("11.1.2.3")).isEmpty();
        assertThat(header.to("10.internal")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "http://shop.internal", "shop.internal:8080", "*.shop.internal", "shop.internal/", "shop/8",
        "10.0.0.0/33", "10.0.0.0/", "10.0.0", "10.0.0.256", "fd00::/129", "fd00:::1", "[::1]"
    })
    void whatNamesNobodyIsRefusedAtTheStart(String entry) {
        runner.withPropertyValues("synod.client.context.hosts=localhost," + entry)
                .run(context -> assertThat(context).getFailure().rootCause()
                        .hasMessageStartingWith("synod.client.context.hosts contains '" + entry + "'"));
    }

    @Test
    void otherHostsAreNotTold() {
        runner.withPropertyValues("synod.client.context.hosts=shop.internal")
                .run(context -> getBy(context.getBean(RestClient.Builder.class)));
        var header = new ContextHeader(List.of("shop.internal"));

        assertThat(heard).containsExactly("null");
        assertThat(CausalContextHolder.current()).as("what they say is not believed").isEqualTo(MINE);
        assertThat(header.to("billing.shop.internal")).isPresent();
        assertThat(header.to("shop.internal")).isPresent();
        assertThat(header.to("workshop.internal")).isEmpty();
    }

    @Test
    void itIsShortHoweverManyProcessesTheThreadHasHeardOf() {
        for (int i = 1; i <= 300; i++) {
            CausalContextHolder.learn(CausalContext.parse("lamport=" + i + ";billing-7c9d8f6b5-x2x4q@" + i + "=1"));
        }
        runner.run(context -> getBy(context.getBean(RestClient.Builder.class)));

        assertThat(heard).singleElement().satisfies(header -> {
            assertThat(header).startsWith("lamport=300;").hasSizeLessThan(2_048);
            assertThat(CausalContext.parse(header).vector().floor()).isBetween(1L, 300L);
        });
    }

    @Test
    void aLongOneOfAnotherClientIsShortened() {
        var all = IntStream.rangeClosed(1, 300).mapToObj(i -> "billing@" + i + "=1").collect(Collectors.joining(","));
        CausalContextHolder.replace(CausalContext.parse("lamport=300;" + all));
        runner.run(context -> getBy(context.getBean(RestClient.Builder.class)));

        assertThat(heard).containsExactly("lamport=300;synod.floor=300");
    }

    @Test
    void itIsSwitchedOffByASetting() {
        runner.withPropertyValues("synod.client.context.enabled=false")
                .run(context -> getBy(context.getBean(RestClient.Builder.class)));

        assertThat(heard).containsExactly("null");
    }

    @Test
    void itStandsWithoutTheLibrariesThatMayBeAbsent() {
        var libraries = List.of(
                "org.springframework.web.reactive",
                "io.micrometer.context",
                "jakarta.servlet",
                "org.springframework.kafka",
                "org.apache.kafka");
        for (var absent : libraries) {
            runner.withClassLoader(new FilteredClassLoader(absent))
                    .run(context -> assertThat(context).hasNotFailed().hasSingleBean(ContextHeader.class));
        }
        new WebApplicationContextRunner()
                .withBean(Events.class, NoEvents::new)
                .withConfiguration(AutoConfigurations.of(SynodContextAutoConfiguration.class))
                .run(context -> assertThat(context).hasSingleBean(ContextFilter.class));
    }

    @Test
    void whereMicrometerCarriesAThreadsContextItGoesAlong() {
        var carried = ContextSnapshotFactory.builder().build().captureAll();
        var there = new AtomicReference<>(CausalContext.EMPTY);

        CompletableFuture.runAsync(carried.wrap(() -> there.set(CausalContextHolder.current()))).join();

        assertThat(there).hasValue(MINE);
        assertThat(CompletableFuture.supplyAsync(CausalContextHolder::current).join()).isEqualTo(CausalContext.EMPTY);
    }

    @Test
    void aThreadThatWorkedForSomebodyWhoKnewNothingForgetsWhatItLearned() {
        CausalContextHolder.replace(CausalContext.EMPTY);
        var carried = ContextSnapshotFactory.builder().build().captureAll();
        var pool = Executors.newSingleThreadExecutor();
        try {
            CompletableFuture.runAsync(carried.wrap(() -> CausalContextHolder.learn(THEIRS)), pool)
                    .join();

            assertThat(CompletableFuture.supplyAsync(CausalContextHolder::current, pool).join())
                    .isEqualTo(CausalContext.EMPTY);
        } finally {
            pool.shutdown();
        }
    }

    @Test
    void whereReactorCarriesAThreadsContextItGoesAlongThroughAPipeline() {
        Hooks.enableAutomaticContextPropagation();
        try {
            var known = Flux.range(0, 2)
                    .publishOn(Schedulers.parallel())
                    .concatMap(step -> Mono.fromSupplier(CausalContextHolder::current)
                            .subscribeOn(Schedulers.boundedElastic()))
                    .collectList()
                    .block(Duration.ofSeconds(20));

            assertThat(known).containsExactly(MINE, MINE);
        } finally {
            Hooks.disableAutomaticContextPropagation();
        }
    }
}
