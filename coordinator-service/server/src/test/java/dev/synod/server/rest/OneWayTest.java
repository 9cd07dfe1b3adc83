package dev.synod.server.rest;

import static dev.synod.server.rest.CallersUnderTest.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.server.rest.http.RequestCheck;
import dev.synod.server.rest.http.RequestCheck.Verdict;
import dev.synod.service.InvalidRequestException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.web.server.WebFilter;

/** A check that is added to the list sees every request, and a filter that would not stops the start. */
@RestDoorTest
@Import(OneWayTest.Added.class)
class OneWayTest {

    private static final Queue<String> SEEN = new ConcurrentLinkedQueue<>();

    @Autowired
    private Http http;

    @TestConfiguration
    static class Added {

        @Bean
        @Order(0)
        RequestCheck refusingMarkedRequests() {
            return (request, response) -> {
                if (request.header("Slow") != null && !request.mayWait()) {
                    return Verdict.NEEDS_THREAD;
                }
                SEEN.add(request.method() + " " + request.head().path());
                if (request.header("Marked") != null) {
                    throw new InvalidRequestException(Problem.of(ProblemType.FORBIDDEN, "It is marked.", Map.of()));
                }
                return Verdict.PASSED;
            };
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PUT, /v1/locks/a/holds/b, 0",
        "POST, /v1/topics/t/events, 100000",
        "GET, /v1/locks, 0",
        "GET, /v1/elections/e/stream, 0",
        "GET, /v1/nothing, 0",
        "PATCH, /v1/locks/a, 0",
        "GET, /v1/openapi.json, 0",
        "GET, /, 0",
        "GET, /swagger-ui/index.html, 0",
        "GET, /actuator/health, 0"
    })
    void anAddedCheckSeesAndRefuses(String method, String path, int padding) {
        SEEN.clear();

        http.send(json(http.to(path).header("Marked", "yes"), method, "{}" + " ".repeat(padding)))
                .is(ProblemType.FORBIDDEN);

        assertThat(SEEN).containsExactly(method + " " + path);
    }

    @Test
    void aCheckThatMustWaitGetsAThread() {
        SEEN.clear();

        http.send(http.to("/v1/locks/a").header("Slow", "yes")).is(200);

        assertThat(SEEN).containsExactly("GET /v1/locks/a");
    }

    @Test
    void aWebFilterStopsTheStart() {
        WebFilter filter = (exchange, chain) -> chain.filter(exchange);
        var server = new SpringApplicationBuilder(ServerUnderTest.class)
                .properties("server.port=0")
                .initializers(context -> context.getBeanFactory().registerSingleton("filter", filter));

        assertThatThrownBy(server::run).rootCause().hasMessageContaining("Make it a bean of the type RequestCheck");
    }

    @Test
    void aRefusalQuotesOnlyAPartOfWhatItRefuses() {
        var name = "u".repeat(40_000);
        var fields = IntStream.range(0, 1_000).mapToObj(number -> "p" + number).collect(Collectors.joining("&"));

        assertThat(List.of(
                        http.put("/v1/locks/a/holds/b", "{\"" + name + "\":1}"),
                        http.put("/v1/locks/a/holds/b", "{\"ttl\":\"" + name + "\"}"),
                        http.get("/v1/locks?" + name.substring(30_000)),
                        http.get("/v1/locks?" + fields)))
                .allSatisfy(refused -> assertThat(refused.is(400).response().body()).hasSizeLessThan(4_000));
    }
}
