package dev.synod.server.ops;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.node.port.Answer;
import dev.synod.node.port.CommandAnswer;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends traces to a collector by OTLP. A request is a span, each of its commands a span below it, and below that the
 * parts of the command's time. The decree's span names its slot.
 *
 * <p>A request with the header {@code traceparent} continues its caller's trace, and is recorded if that is.
 */
public final class OpenTelemetryTracing implements Tracing {

    private static final int SERVER_ERROR = 500;

    private static final TextMapGetter<Function<String, @Nullable String>> HEADERS = new TextMapGetter<>() {

        @Override
        public Iterable<String> keys(Function<String, @Nullable String> headers) {
            return List.of(); // the propagator asks for the headers that it knows
        }

        @Override
        public @Nullable String get(@Nullable Function<String, @Nullable String> headers, String name) {
            return headers == null ? null : headers.apply(name);
        }
    };

    private final SdkTracerProvider provider;
    private final Tracer tracer;

    /**
     * Records traces with this processor.
     *
     * @param node attributes that tell this node's spans from others
     * @param probability the share of requests that are recorded if their callers have not decided it, 0 to 1
     */
    public OpenTelemetryTracing(SpanProcessor spans, Map<String, String> node, double probability) {
        var attributes = Resource.builder();
        node.forEach(attributes::put);
        provider = SdkTracerProvider.builder()
                .setResource(Resource.getDefault().merge(attributes.build()))
                .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(probability)))
                .addSpanProcessor(spans)
                .build();
        tracer = provider.get("dev.synod.server");
    }

    /** Sends traces to this address of a collector. */
    public static Tracing to(URI collector, Map<String, String> node, double probability) {
        var exporter = OtlpHttpSpanExporter.builder().setEndpoint(collector.toString()).build();
        return new OpenTelemetryTracing(BatchSpanProcessor.builder(exporter).build(), node, probability);
    }

    @Override
    public RequestSpan begin(String path, Function<String, @Nullable String> headers) {
        var caller = W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, HEADERS);
        var span = tracer.spanBuilder("request")
                .setParent(caller)
                .setSpanKind(SpanKind.SERVER)
                .setAttribute("url.path", path)
                .startSpan();
        return span.isRecording() ? new RecordedSpan(span) : RequestSpan.NONE;
    }

    private record RecordedSpan(Span span) implements RequestSpan {

        @Override
        @SuppressWarnings("MustBeClosedChecker") // the result closes it
        public Scope makeCurrent() {
            return span.makeCurrent()::close;
        }

        @Override
        public void end(String method, Object endpoint, int status) {
            span.updateName(method + " " + endpoint)
                    .setAttribute("http.request.method", method)
                    .setAttribute("http.route", endpoint.toString())
                    .setAttribute("http.response.status_code", status)
                    .setStatus(status < SERVER_ERROR ? StatusCode.UNSET : StatusCode.ERROR)
                    .end();
        }
    }

    @Override
    public Consumer<CompletableFuture<Answer<Outcome>>> begin(Command command) {
        if (!Span.current().isRecording()) {
            return Tracing.super.begin(command);
        }
        var span = tracer.spanBuilder(nameOf(command)).startSpan();
        long began = System.nanoTime();
        return submitted -> end(submitted, span, began);
    }

    private static String nameOf(Command command) {
        return switch (command) {
            case Command.ByCaller asked -> nameOf(asked.command());
            case Command.Forced forced -> nameOf(forced.command());
            case Command.WithSession asked -> nameOf(asked.command());
            default -> command.getClass().getSimpleName();
        };
    }

    private void end(CompletableFuture<Answer<Outcome>> submitted, Span span, long began) {
        var answer = submitted.isCompletedExceptionally() ? null : submitted.getNow(null);
        if (answer instanceof Answer.Done<Outcome> done) {
            span.setAttribute("synod.slot", done.position().number())
                    .setAttribute("synod.outcome", done.value().getClass().getSimpleName());
            if (submitted instanceof CommandAnswer timed && timed.isChosen()) {
                addParts(timed, done.position().number(), span, began);
            }
        } else {
            span.setStatus(StatusCode.ERROR, answer == null ? "ended" : answer.getClass().getSimpleName());
        }
        span.end();
    }

    /** The times are those of the monotonic clock, which the wall clock of this moment translates. */
    private void addParts(CommandAnswer answer, long slot, Span command, long began) {
        var now = Instant.now();
        long nanos = System.nanoTime();
        long begin = now.getEpochSecond() * 1_000_000_000 + now.getNano() - nanos;
        var parent = Context.current().with(command);
        part("queue", parent, begin + began, begin + answer.proposedAt());
        part("decree " + slot, parent, begin + answer.proposedAt(), begin + answer.chosenAt());
        part("apply", parent, begin + answer.chosenAt(), begin + nanos);
    }

    private void part(String name, Context command, long from, long to) {
        tracer.spanBuilder(name)
                .setParent(command)
                .setStartTimestamp(from, NANOSECONDS)
                .startSpan()
                .end(Math.max(from, to), NANOSECONDS);
    }

    /** Sends what is left, for a few seconds at most. */
    @Override
    public void close() {
        provider.close();
    }
}
