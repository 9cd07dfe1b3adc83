package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.ops.OpenTelemetryTracing;
import dev.synod.server.ops.Tracing;
import dev.synod.testreport.Await;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Does a trace lead from a request to the slot of its decree? */
@RestDoorTest
@Import(TracesTest.Collected.class)
class TracesTest {

    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String CALLER = "b7ad6b7169203331";

    @Autowired
    private Http http;

    @Autowired
    private InMemorySpanExporter spans;

    @Autowired
    private ScriptedCoordinator coordinator;

    /** Records only what callers record. */
    @TestConfiguration
    static class Collected {

        @Bean
        InMemorySpanExporter spans() {
            return InMemorySpanExporter.create();
        }

        @Bean
        Tracing tracing(InMemorySpanExporter spans) {
            return new OpenTelemetryTracing(SimpleSpanProcessor.create(spans), Map.of("service.name", "synod"), 0);
        }
    }

    @BeforeEach
    void forget() {
        spans.reset();
    }

    private Http.Answered acquire(String lock, String accept, String flags) {
        return http.send(http.to("/v1/locks/" + lock + "/holds/a")
                .header("Content-Type", "application/json")
                .header("Accept", accept)
                .header("traceparent", "00-" + TRACE + "-" + CALLER + "-" + flags)
                .PUT(BodyPublishers.ofString("{\"ttl\":\"1m\"}")));
    }

    private SpanData span(String name) {
        return spans.getFinishedSpanItems().stream()
                .filter(span -> span.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + name + " in " + spans.getFinishedSpanItems()));
    }

    /** The second is answered by Spring MVC. */
    @Test
    void aRequestContinuesItsCallersTraceDownToItsDecree() {
        for (var accept : List.of("application/json", "application/json, */*")) {
            forget();
            long token = acquire(Http.unique("lock"), accept, "01").is(200).number("fencingToken");
            // The answer can arrive before its span has ended.
            Await.until("five spans", () -> spans.getFinishedSpanItems().size() == 5);

            var request = span("PUT /v1/locks/{lock}/holds/{hold}");
            var command = span("Acquire");
            assertThat(spans.getFinishedSpanItems()).extracting(SpanData::getTraceId).containsOnly(TRACE);
            assertThat(request.getParentSpanId()).isEqualTo(CALLER);
            assertThat(command.getParentSpanId()).isEqualTo(request.getSpanId());
            assertThat(List.of(span("queue"), span("decree " + token), span("apply")))
                    .extracting(SpanData::getParentSpanId)
                    .containsOnly(command.getSpanId());
            assertThat(span("decree " + token).getStartEpochNanos())
                    .isBetween(request.getStartEpochNanos(), request.getEndEpochNanos());
            assertThat(command.getAttributes().asMap().toString()).contains("synod.slot=" + token, "Held");
        }
    }

    @Test
    void anotherSpellingOfThePathIsRecordedButAProbeIsNot() {
        String parent = "00-" + TRACE + "-" + CALLER + "-01";
        http.send(http.to("/actuator/health/liveness").header("traceparent", parent).GET());
        http.send(http.to("/%761/locks/ledger").header("traceparent", parent).GET()).is(200);
        Await.until("a span", () -> !spans.getFinishedSpanItems().isEmpty());

        assertThat(spans.getFinishedSpanItems()).extracting(SpanData::getName).containsExactly("GET /v1/locks/{lock}");
    }

    @Test
    void aRequestThatItsCallerDoesNotRecordLeavesNoSpan() {
        acquire(Http.unique("lock"), "application/json", "00").is(200);
        http.get("/v1/locks/ledger").is(200);
        acquire(Http.unique("lock"), "application/json", "01").is(200);
        Await.until("five spans", () -> spans.getFinishedSpanItems().size() >= 5);

        assertThat(spans.getFinishedSpanItems()).hasSize(5);
    }

    @Test
    void requestsThatShareTheEventLoopKeepTheirOwnSpans() throws IOException {
        String hold = "/v1/locks/" + Http.unique("lock") + "/holds/a";
        String request = "DELETE " + hold + " HTTP/1.1\r\nHost: localhost\r\ntraceparent: 00-%s-%s-%s\r\n\r\n";
        int port = http.to(hold).build().uri().getPort();
        try (var recorded = PlainConnection.to(port);
                var other = PlainConnection.to(port)) {
            recorded.send(request.formatted(TRACE, CALLER, "01"));
            other.send(request.formatted(TRACE, CALLER, "00"));
            assertThat(List.of(recorded.answer(), other.answer())).allMatch(answer -> answer.contains(" 204 "));
        }

        Await.until("five spans", () -> spans.getFinishedSpanItems().size() == 5);
        assertThat(span("Release").getParentSpanId())
                .isEqualTo(span("DELETE /v1/locks/{lock}/holds/{hold}").getSpanId());
        var left = new CompletableFuture<Span>();
        coordinator.whenAsked(() -> left.complete(Span.current()));
        http.send(http.to(hold).header("traceparent", "00-%s-%s-00".formatted(TRACE, CALLER)).DELETE()).is(204);
        coordinator.forget();
        assertThat(left.join()).as("the loop's span in a request that is not recorded").isEqualTo(Span.getInvalid());
    }
}
