package dev.synod.server.rest.http;

import dev.synod.api.Problem;
import dev.synod.server.ops.Tracing;
import dev.synod.server.rest.http.RequestCheck.Verdict;
import dev.synod.service.Deferred;
import dev.synod.service.InvalidRequestException;
import java.io.IOException;
import java.util.List;

/** The one way of each request of the API's port: it finds the endpoint, runs the checks, calls it and answers. */
public final class Dispatcher implements RequestHandler {

    /** What a dispatcher is made of. */
    public record Parts(
            EndpointTable endpoints,
            List<RequestCheck> checks,
            ReplyWriter writer,
            RequestMeters meters,
            Tracing tracing) {}

    /** The value of a request whose answer is written. */
    private static final Deferred<Object> ANSWERED = new Deferred.Ready<>(true);

    private final Parts parts;
    private final WebFluxPages pages;

    /** @param pages serves what is no endpoint of the API, after the same checks */
    public Dispatcher(Parts parts, WebFluxPages pages) {
        this.parts = parts;
        this.pages = pages;
    }

    @Override
    public Deferred<?> serve(RestRequest request, RestResponse response) {
        var call = new Call(request, response);
        return call.guarded(call::begin);
    }

    @Override
    public boolean isKnown(RestRequest request) {
        return parts.checks().stream().allMatch(check -> check.knowsSender(request));
    }

    private interface Work {
        Deferred<Object> run() throws IOException;
    }

    private final class Call {

        private final RestRequest request;
        private final RestResponse response;
        private final Tracing.RequestSpan span;
        private boolean isAnnounced;

        private Call(RestRequest request, RestResponse response) {
            this.request = request;
            this.response = response;
            span = request.isOfApi()
                    ? parts.tracing().begin(request.head().path(), request::header)
                    : Tracing.RequestSpan.NONE;
            response.beforeSending(this::announce);
        }

        private Deferred<Object> begin() throws IOException {
            if (request.refusal().isPresent()) {
                return refuse(request.refusal().get());
            }
            parts.endpoints().find(request).ifPresent(request::setEndpoint);
            if (request.isCommand() && request.endpoint().filter(ApiEndpoint::isCommand).isEmpty()) {
                throw InvalidRequestException.because("path", "and method must be those of a command: PUT or DELETE"
                        + " /v1/locks/{lock}/holds/{hold}, or POST /v1/topics/{topic}/events or /batches");
            }
            return check(0);
        }

        private Deferred<Object> check(int first) throws IOException {
            for (int next = first; next < parts.checks().size(); next++) {
                int again = next;
                switch (parts.checks().get(next).check(request, response)) {
                    case Verdict.Passed _ -> {} // the next one follows
                    case Verdict.NeedsThread _ -> {
                        return inThread(() -> check(again));
                    }
                    case Verdict.Refused(var answer) -> {
                        return write(answer, 200);
                    }
                }
            }
            return call();
        }

        private Deferred<Object> call() throws IOException {
            if (request.endpoint().isEmpty()) {
                if (request.isOfApi() && !request.isOfOpenApi()) {
                    parts.endpoints().answerWithout(request, response);
                    return ANSWERED;
                }
                return inThread(() -> new Deferred.Ready<>(pages.serve(request, response).await()));
            }
            var endpoint = request.endpoint().get();
            if (!endpoint.isDeferred() && !endpoint.hasCommands()) {
                return inThread(() -> write(endpoint.call(request), endpoint.status()));
            }
            var begun = endpoint.call(request);
            return (begun instanceof CommandBatch batch ? batch.serve(Dispatcher.this, response) : (Deferred<?>) begun)
                    .then(value -> unchecked(() -> write(value, endpoint.status())));
        }

        private Deferred<Object> write(Object value, int status) throws IOException {
            parts.writer().write(value, status, request, response);
            return ANSWERED;
        }

        private Deferred<Object> refuse(Problem problem) throws IOException {
            ProblemResponses.write(problem, parts.writer().mapper(), response);
            return ANSWERED;
        }

        private static Deferred<Object> inThread(Work work) {
            return Deferred.blocking(() -> unchecked(work).await());
        }

        private static Deferred<Object> unchecked(Work work) {
            try {
                return work.run();
            } catch (IOException clientGone) {
                throw new ClientGoneException();
            }
        }

        /** Runs the work and each later step within the request's span, answers their failures, and ends it once. */
        private Deferred<Object> guarded(Work work) {
            try (var _ = span.makeCurrent()) {
                if (unchecked(work) instanceof Deferred.Step<Object> step) {
                    return new Deferred.Step<>(step.answer(), step.isShort(), () -> guarded(step.next()::get));
                }
            } catch (RuntimeException | Error thrown) {
                answer(thrown);
            }
            request.end();
            announce();
            var endpoint = request.endpoint().map(ApiEndpoint::pattern).orElseGet(request::page);
            var method = parts.meters().answered(request, endpoint, response.status());
            span.end(method, endpoint, response.status());
            return ANSWERED;
        }

        private void answer(Throwable thrown) {
            try {
                switch (thrown) {
                    case InvalidRequestException refused -> refuse(refused.problem());
                    case ClientGoneException _ -> {
                        if (!request.method().equals("HEAD")) { // there it only ends a stream
                            response.abort();
                        }
                    }
                    default -> {
                        var problem = HttpProblems.internal(thrown);
                        if (response.reset()) {
                            refuse(problem);
                        } else {
                            response.abort();
                        }
                    }
                }
            } catch (IOException clientGone) {
                response.abort();
            }
        }

        private void announce() {
            if (!isAnnounced) {
                isAnnounced = true;
                parts.checks().forEach(check -> check.answering(request, response));
            }
        }
    }

    /** Carries the failure of a write through the steps of a {@link Deferred}. */
    private static final class ClientGoneException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private ClientGoneException() {
            super(null, null, false, false);
        }
    }
}
