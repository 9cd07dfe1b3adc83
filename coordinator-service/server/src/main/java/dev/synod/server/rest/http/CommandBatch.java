package dev.synod.server.rest.http;

import dev.synod.api.CommandAnswers;
import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.service.Deferred;
import dev.synod.service.NodeClient;
import dev.synod.service.Result;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The commands of one request, each as a request of its own. All begin before the first is awaited, so the node
 * proposes them together.
 */
public final class CommandBatch {

    private final List<RestRequest> commands;
    private final NodeClient node;
    private final List<KeptResponse> responses = new ArrayList<>();
    private final List<Deferred<?>> left = new ArrayList<>();

    public CommandBatch(List<RestRequest> commands, NodeClient node) {
        this.commands = commands;
        this.node = node;
    }

    /** Serves each command by the handler of all requests, and returns their answers. */
    Deferred<Result<CommandAnswers>> serve(RequestHandler handler, RestResponse whole) {
        var all = CompletableFuture.allOf(node.together(() -> begin(handler)));
        return new Deferred.Step<>(all, () -> true, () -> finish(0).map(answers -> result(answers, whole)));
    }

    /** Returns what the commands wait for. */
    private CompletableFuture<?>[] begin(RequestHandler handler) {
        var awaited = new ArrayList<CompletableFuture<?>>();
        for (var command : commands) {
            var response = new KeptResponse();
            var begun = handler.serve(command, response);
            responses.add(response);
            left.add(begun);
            if (begun instanceof Deferred.Step<?> step) {
                awaited.add(step.answer());
            }
        }
        return awaited.toArray(CompletableFuture<?>[]::new);
    }

    /** Takes the commands to their ends, one after the other. */
    private Deferred<CommandAnswers> finish(int first) {
        for (int next = first; next < left.size(); next++) {
            if (left.get(next) instanceof Deferred.Step<?> step) {
                int again = next;
                return new Deferred.Step<>(step.answer(), step.isShort(), () -> {
                    left.set(again, step.next().get());
                    return finish(again);
                });
            }
        }
        return new Deferred.Ready<>(new CommandAnswers(responses.stream().map(KeptResponse::answer).toList()));
    }

    private Result<CommandAnswers> result(CommandAnswers answers, RestResponse whole) {
        if (answers.answers().stream().anyMatch(one -> one.status() == ProblemType.NOT_SERVING.status())) {
            whole.setHeader("Connection", "close"); // as after any 503: the next one may reach a better node
        }
        return new Result.Ok<>(answers, node.applied());
    }

    /** The answer to one command, in memory. */
    private static final class KeptResponse implements RestResponse {

        private final Map<String, String> headers = new HashMap<>();
        private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);
        private int status = 200;

        CommandAnswers.Item answer() {
            return new CommandAnswers.Item(
                    status,
                    Optional.ofNullable(header("Synod-Position")).map(Long::valueOf),
                    Optional.ofNullable(header(CausalContext.HEADER)),
                    Optional.ofNullable(header("Retry-After")).map(Integer::valueOf),
                    body.size() == 0 ? null : new RawJson(body.toByteArray()));
        }

        @Override
        public int status() {
            return status;
        }

        @Override
        public void setStatus(int code) {
            status = code;
        }

        @Override
        public @Nullable String header(String name) {
            return headers.get(name);
        }

        @Override
        public void setHeader(String name, String value) {
            headers.put(name, value);
        }

        @Override
        public OutputStream body() {
            return body;
        }

        @Override
        public void flush() {} // nothing is sent before all commands have ended

        @Override
        public void beforeSending(Runnable work) {} // the dispatcher runs it at the command's end

        @Override
        public boolean reset() {
            headers.clear();
            body.reset();
            return true;
        }

        @Override
        public void abort() {
            throw new IllegalStateException("a write to memory cannot fail");
        }
    }
}
