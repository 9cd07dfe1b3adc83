package dev.synod.server.ops;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.node.port.Answer;
import dev.synod.service.CommandTracer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Records requests and their commands as traces. This one records nothing, and costs nothing. */
public interface Tracing extends CommandTracer, AutoCloseable {

    Tracing OFF = new Tracing() {};

    /** Begins the span of a request of the API. */
    default RequestSpan begin(String path, Function<String, @Nullable String> headers) {
        return RequestSpan.NONE;
    }

    @Override
    default Consumer<CompletableFuture<Answer<Outcome>>> begin(Command command) {
        return NONE.begin(command);
    }

    @Override
    default void close() {}

    /** The span of a request. */
    interface RequestSpan {

        RequestSpan NONE = (method, endpoint, status) -> {};

        /** Commands that this thread submits belong to this span, until it closes the result. */
        default Scope makeCurrent() {
            return () -> {};
        }

        /**
         * Ends the span, in any thread.
         *
         * @param endpoint the pattern of its path
         */
        void end(String method, Object endpoint, int status);
    }

    /** The time in which a thread works for one request. An event loop works for many in turn. */
    interface Scope extends AutoCloseable {

        @Override
        void close();
    }
}
