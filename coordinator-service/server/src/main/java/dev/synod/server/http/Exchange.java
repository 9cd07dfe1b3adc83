package dev.synod.server.http;

import dev.synod.api.Problem;
import dev.synod.server.rest.http.HttpProblems;
import dev.synod.server.rest.http.ProblemResponses;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.service.Deferred;
import dev.synod.service.InvalidRequestException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;

/**
 * One request, from its header to the end of its answer: it gets its body and a slot, and is served.
 *
 * <p>The event loop takes the short steps of the handler's {@link Deferred}, so a frequent request changes no thread.
 * A virtual thread takes the rest as soon as a step could block.
 */
final class Exchange {

    /** A larger body can have hundreds of events. It needs one of a few slots before it is read, and a thread. */
    private static final int LARGEST_ORDINARY_BODY = 4 << 10;

    /** Up to this size, a body costs no more memory than the rest of its request. */
    private static final int LARGEST_UNCOUNTED_BODY = 16 << 10;

    private static final Duration BODY_TIME = Duration.ofSeconds(5);

    /** How many bytes a client must send in each further second. */
    private static final int BODY_BYTES_PER_SECOND = 32 << 10;

    /** A request that waits longer gets a thread, which notices if the instance stops or a right is withdrawn. */
    private static final long WAITING_NANOS = Duration.ofMillis(150).toNanos();

    private enum Stage {
        READING,
        /** It waits for a slot, or for memory for its body. */
        QUEUED,
        ON_LOOP,
        IN_THREAD,
        WRITING,
        OVER
    }

    private final ServedConnection connection;
    private final HttpPort.Rules rules;
    private final HttpRequest head;
    private final RequestSlot slot = new RequestSlot(this::isAwaited, () -> soon(this::disconnect));
    private final ChannelResponse response;
    private final RestRequest request;
    private volatile Stage stage = Stage.READING;
    private RequestPriority priority = RequestPriority.ORDINARY;
    private Deferred<?> left = new Deferred.Ready<>(true);
    private byte[] body = {};
    private int size;
    private boolean isLarge;
    private boolean hasMemory;
    private boolean isRead;

    /** When the stage must end, by {@link System#nanoTime}. */
    private long deadline;

    Exchange(ServedConnection connection, HttpRequest head) {
        this.connection = connection;
        this.head = head;
        rules = connection.port.rules;
        response = new ChannelResponse(connection.channel, head, () -> !isRead || connection.port.isDraining());
        request = request();
    }

    private RestRequest request() {
        var client = new RestRequest.Client(
                slot, rules.settings().proxies().client(connection.address(), head.headers()), connection.session());
        try {
            return new RestRequest(RequestHeads.of(head), client);
        } catch (InvalidRequestException malformed) {
            var refused = new RestRequest(RequestHeads.ofMalformed(head), client);
            refused.refuse(malformed.problem());
            return refused;
        }
    }

    void begin() {
        if (connection.reader.hasEnded()) {
            slot.gone().complete(null);
        }
        if (request.refusal().isPresent()) {
            refuse(request.refusal().get());
            return;
        }
        deadline = System.nanoTime() + BODY_TIME.toNanos();
        reserve(HttpUtil.getContentLength(head, 0L), () -> {
            if (HttpUtil.is100ContinueExpected(head)) {
                response.sendContinue();
            }
        });
    }

    /** Takes what a body of so many bytes needs. A body of unknown length counts as the largest. */
    private void reserve(long bytes, Runnable then) {
        if (bytes > HttpProblems.LARGEST_BODY) {
            refuse(HttpProblems.byStatus(413));
            return;
        }
        int whole = HttpUtil.getContentLength(head, HttpProblems.LARGEST_BODY);
        if (bytes > LARGEST_ORDINARY_BODY && !isLarge) {
            isLarge = true;
            if (!rules.admission().enterLarge(slot)) {
                refuseUnserved();
                return;
            }
            connection.discharge();
            deadline += Duration.ofSeconds(whole / BODY_BYTES_PER_SECOND).toNanos();
        }
        if (bytes > LARGEST_UNCOUNTED_BODY && !hasMemory) {
            awaitMemory(whole, then);
        } else {
            then.run();
        }
    }

    private void awaitMemory(int bytes, Runnable then) {
        var memory = rules.admission().bodies();
        stage = Stage.QUEUED;
        connection.reader.pause();
        connection.port.threads.execute(() -> {
            boolean hasEntered = memory.enter(slot, bytes);
            soon(() -> {
                if (!hasEntered) {
                    refuse(HttpProblems.noMemory());
                    return;
                }
                hasMemory = true;
                slot.whenItLeaves(() -> memory.leave(slot, bytes));
                stage = Stage.READING;
                if (connection.channel.isActive()) {
                    connection.reader.expect(HttpUtil.getContentLength(head, 0));
                    then.run();
                    if (stage == Stage.READING) {
                        connection.reader.resume();
                    }
                } else {
                    end();
                }
            });
        });
    }

    /** Adds a part of the body. */
    void add(HttpContent part) {
        if (stage != Stage.READING) {
            return;
        }
        if (part.decoderResult().isFailure()) {
            bodyEndsEarly();
            return;
        }
        int more = part.content().readableBytes();
        int declared = HttpUtil.getContentLength(head, 0);
        if (size + more > body.length) {
            body = Arrays.copyOf(body, Math.max(size + more, declared > 0 ? declared : 2 * size));
        }
        part.content().readBytes(body, size, more);
        size += more;
        connection.reader.expect(declared - size);
        reserve(size, part instanceof LastHttpContent ? this::admit : () -> {});
    }

    private void admit() {
        connection.reader.pause();
        isRead = true;
        request.setBody(size == body.length ? body : Arrays.copyOf(body, size));
        body = new byte[0];
        if (isLarge) {
            left = Deferred.blocking(() -> rules.handler().serve(request, response).await());
            moveToThread();
            return;
        }
        stage = Stage.QUEUED;
        var claimed = RequestPriority.of(request.method(), request.head().path(), request.head().query());
        priority = rules.admission().priority(claimed, () -> rules.handler().isKnown(request));
        connection.port.queue.enter(slot, priority, hasSlot -> {
            if (!hasSlot) {
                refuseUnserved();
            } else if (connection.channel.isActive()) {
                serve();
            } else {
                soon(this::end);
            }
        });
    }

    /** The handler answers it, so that the audit log and the meters have it. */
    private void refuse(Problem problem) {
        connection.reader.pause();
        request.refuse(problem);
        serve();
    }

    private void refuseUnserved() {
        connection.reader.pause();
        rules.admission().countRefusal();
        stage = Stage.ON_LOOP;
        attempt(() -> {
            ProblemResponses.write(Admission.FULL, rules.mapper(), response);
            return new Deferred.Ready<>(true);
        });
        goOn();
    }

    private void serve() {
        connection.discharge();
        stage = Stage.ON_LOOP;
        deadline = System.nanoTime() + WAITING_NANOS;
        attempt(() -> rules.handler().serve(request, response));
        goOn();
    }

    /** Takes the steps that an event loop may take. */
    private void goOn() {
        while (stage == Stage.ON_LOOP) {
            if (!(left instanceof Deferred.Step<?> step)) {
                write();
            } else if (!step.answer().isDone() && !slot.gone().isDone()) {
                var _ = step.answer().whenComplete((_, _) -> soon(this::goOn));
                return;
            } else if (step.answer().isDone() && isShort(step)) {
                attempt(step.next()::get);
                // The node has answered, so this is a wait for a change. But a keep-alive may ask it twice.
                if (left instanceof Deferred.Step<?> next && !next.answer().isDone() && !isKeeping()) {
                    slot.startWaiting();
                }
            } else {
                moveToThread();
            }
        }
    }

    private static boolean isShort(Deferred.Step<?> step) {
        try {
            return step.isShort().getAsBoolean();
        } catch (RuntimeException defect) {
            return false; // the step itself reports it
        }
    }

    /** A keep-alive or a release stays on the loop: on a busy instance, a thread may begin too late. */
    private boolean isKeeping() {
        return priority == RequestPriority.KEEPING;
    }

    private void moveToThread() {
        stage = Stage.IN_THREAD;
        connection.port.threads.execute(() -> {
            attempt(() -> new Deferred.Ready<>(left.await()));
            soon(this::write);
        });
    }

    /** The handler answers its own failures. After any other, the request must still give back what it has taken. */
    private void attempt(Callable<Deferred<?>> work) {
        try {
            left = work.call();
        } catch (Exception | Error defect) {
            left = new Deferred.Ready<>(HttpProblems.internal(defect));
            response.abort();
        }
    }

    private void write() {
        stage = Stage.WRITING;
        if (!isLarge) {
            rules.admission().served(slot, priority);
        }
        // As a task: a client that always has a next request would keep the loop for itself.
        var _ = response.end().addListener(_ -> soon(this::end));
    }

    private void end() {
        stage = Stage.OVER;
        slot.leave();
        connection.port.queue.serve();
        connection.answered(response.isLast(), isRead);
    }

    /** Applies the time limits. */
    void sweep(long now) {
        if (response.isUnreadFor(rules.settings().timeout(), now)) {
            connection.close();
        } else if (now - deadline > 0 && stage == Stage.READING) {
            refuse(HttpProblems.byStatus(408));
        } else if (now - deadline > 0 && stage == Stage.ON_LOOP && !isKeeping()) {
            moveToThread();
        }
    }

    void bodyEndsEarly() {
        if (stage == Stage.READING) {
            refuse(HttpProblems.byStatus(400));
        }
    }

    /** A request that waits for a change then ends at once. Others are still answered. */
    void clientIsGone() {
        slot.gone().complete(null);
        if (stage == Stage.ON_LOOP) {
            moveToThread();
        }
    }

    void closed() {
        clientIsGone();
        if (stage == Stage.READING) {
            end();
        }
    }

    private boolean isAwaited() {
        return stage == Stage.READING || response.isUnread();
    }

    private void disconnect() {
        if (stage == Stage.READING) {
            refuse(HttpProblems.byStatus(408));
        } else if (stage != Stage.OVER) {
            connection.close();
        }
    }

    boolean awaitsSmallBody() {
        return stage == Stage.READING && !isLarge;
    }

    boolean lacksSlot() {
        return !isLarge && (stage == Stage.READING || stage == Stage.QUEUED);
    }

    long deadline() {
        return deadline;
    }

    private void soon(Runnable work) {
        try {
            connection.channel.eventLoop().execute(work);
        } catch (RejectedExecutionException ended) {
            // The port has closed all its connections.
        }
    }
}
