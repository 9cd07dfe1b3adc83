package dev.synod.server.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.api.Problem;
import dev.synod.service.Deferred;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpCookie;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.AbstractServerHttpRequest;
import org.springframework.http.server.reactive.AbstractServerHttpResponse;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.SslInfo;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.util.pattern.PathPattern;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.json.JsonMapper;

/** Lets Spring WebFlux answer what is no endpoint of the API: the dashboard, the API's page, health and metrics. */
public final class WebFluxPages implements RequestHandler {

    /** A write waits for its client, so it must not take one of the few threads on which Actuator answers. */
    private static final Scheduler WRITERS = Schedulers.fromExecutor(Thread::startVirtualThread);

    private final HttpHandler webFlux;
    private final JsonMapper mapper;

    public WebFluxPages(HttpHandler webFlux, JsonMapper mapper) {
        this.mapper = mapper;
        this.webFlux = webFlux;
    }

    @Override
    public Deferred<?> serve(RestRequest request, RestResponse response) {
        return Deferred.blocking(() -> {
            try {
                var failure = request.refusal().or(() -> handle(request, response));
                if (failure.isPresent()) {
                    ProblemResponses.write(failure.get(), mapper, response);
                }
            } catch (IOException clientGone) {
                response.abort();
            }
            return true;
        });
    }

    /** Returns the problem if WebFlux has answered with no more than the status of a failure. */
    private Optional<Problem> handle(RestRequest request, RestResponse response) {
        var headers = headers(request.head());
        if (!headers.getAccept().stream().map(MediaType::getCharset).filter(Objects::nonNull).allMatch(UTF_8::equals)) {
            return Optional.of(HttpProblems.byStatus(406));
        }
        var asked = new Asked(request, headers);
        var answer = new Answered(response);
        webFlux.handle(asked, answer).block();
        if (asked.getAttributes().get(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE) instanceof PathPattern pattern) {
            request.setPage(pattern.getPatternString());
        }
        return response.status() < 400 || response.header(HttpHeaders.CONTENT_TYPE) != null
                ? Optional.empty()
                : Optional.of(HttpProblems.byStatus(response.status()));
    }

    /** Without those for which WebFlux could throw. Anybody could otherwise fill the log with stack traces. */
    private static HttpHeaders headers(RestRequest.Head head) {
        var headers = HttpHeaders.copyOf(head.headers());
        var type = headers.getFirst(HttpHeaders.CONTENT_TYPE);
        headers.remove(HttpHeaders.CONTENT_TYPE);
        if (type != null && type.split(";", -1)[0].strip().equalsIgnoreCase(MediaTypes.JSON)) {
            headers.setContentType(MediaType.APPLICATION_JSON);
        }
        headers.remove(HttpHeaders.ORIGIN);
        try {
            var _ = headers.getAccept();
        } catch (InvalidMediaTypeException malformed) {
            headers.remove(HttpHeaders.ACCEPT);
        }
        return headers;
    }

    /** No page takes cookies, and only some endpoints of Actuator take a body. */
    private static final class Asked extends AbstractServerHttpRequest {

        private final byte[] body;

        private Asked(RestRequest request, HttpHeaders headers) {
            super(HttpMethod.valueOf(request.method()), target(request.head()), null, headers);
            body = request.bytes();
        }

        private static URI target(RestRequest.Head head) {
            return URI.create("http://synod" + head.path() + (head.query().isEmpty() ? "" : "?" + head.query()));
        }

        @Override
        protected MultiValueMap<String, HttpCookie> initCookies() {
            return new LinkedMultiValueMap<>();
        }

        @Override
        protected @Nullable SslInfo initSslInfo() {
            return null;
        }

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // Spring's signature
        public <T> T getNativeRequest() {
            throw new IllegalStateException("a page has no native request");
        }

        @Override
        public Flux<DataBuffer> getBody() {
            return body.length == 0 ? Flux.empty() : Flux.just(DefaultDataBufferFactory.sharedInstance.wrap(body));
        }
    }

    private static final class Answered extends AbstractServerHttpResponse {

        private final RestResponse response;

        private Answered(RestResponse response) {
            super(DefaultDataBufferFactory.sharedInstance);
            this.response = response;
        }

        @Override
        protected Mono<Void> writeWithInternal(Publisher<? extends DataBuffer> body) {
            return Flux.from(body).publishOn(WRITERS, 1).takeWhile(this::write).then();
        }

        /** Returns false if the client has gone. */
        private boolean write(DataBuffer part) {
            try {
                part.asInputStream().transferTo(response.body());
                return true;
            } catch (IOException clientGone) {
                response.abort();
                return false;
            }
        }

        @Override
        protected Mono<Void> writeAndFlushWithInternal(Publisher<? extends Publisher<? extends DataBuffer>> parts) {
            return writeWithInternal(Flux.concat(parts));
        }

        @Override
        protected void applyStatusCode() {
            Optional.ofNullable(getStatusCode()).ifPresent(status -> response.setStatus(status.value()));
        }

        @Override
        protected void applyHeaders() {
            getHeaders().forEach((name, values) -> response.setHeader(name, String.join(", ", values)));
        }

        @Override
        protected void applyCookies() {}

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // Spring's signature
        public <T> T getNativeResponse() {
            throw new IllegalStateException("a page has no native response");
        }
    }
}
