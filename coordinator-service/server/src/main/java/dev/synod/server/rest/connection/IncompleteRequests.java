package dev.synod.server.rest.connection;

import dev.synod.server.rest.connection.ComingRequests.Coming;
import dev.synod.server.rest.connection.ComingRequests.Kind;
import dev.synod.server.rest.http.ClientConnection;
import dev.synod.server.rest.http.ClientPlaces;
import dev.synod.server.tls.Handshakes;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.tomcat.util.net.AbstractEndpoint;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * Tomcat's connection handler, which lets requests arrive before it serves them.
 *
 * <p>Tomcat allocates a thread and all buffers of a request with its first byte, and keeps them until the request is
 * answered. So this handler leaves what a client sends in the small buffer that each connection has anyway, until the
 * request is whole or the buffer is full. Only a limited number of connections may then have an incomplete header. If
 * there are more, the first of them is closed. Every header must be complete within a fixed time.
 */
final class IncompleteRequests implements AbstractEndpoint.Handler<NioChannel> {

    /** How long a client may take for the whole header. */
    private static final Duration HEADER_TIME = Duration.ofSeconds(10);

    private final AbstractEndpoint.Handler<NioChannel> tomcat;
    private final LimitedEndpoint endpoint;
    private final ClientPlaces places = new ClientPlaces();
    private final Map<SocketWrapperBase<NioChannel>, Incomplete> incomplete = new ConcurrentHashMap<>();
    private final ComingRequests coming = new ComingRequests();
    private final RefusedBodies refusedBodies = new RefusedBodies(HEADER_TIME);

    private volatile int most = Integer.MAX_VALUE;
    private volatile Semaphore buffers = new Semaphore(Integer.MAX_VALUE);
    private volatile LargeBuffers largeBuffers = new LargeBuffers(0);
    private volatile Optional<Admission> admission = Optional.empty();
    private volatile Supplier<Optional<DirectRequests>> direct = Optional::empty;
    private volatile Optional<RequestLoop> loop = Optional.empty();

    /** @param endsAt when the header must be complete, in nanoseconds */
    private record Incomplete(SocketWrapperBase<NioChannel> socket, long endsAt) implements ClientConnection {

        @Override
        public boolean isGone() {
            return socket.isClosed();
        }

        @Override
        public boolean isAwaited() {
            return true;
        }

        /** If another thread has the lock, more of the request has arrived and is being read. */
        @Override
        public void disconnect() {
            if (socket.getLock().tryLock()) {
                try {
                    if (socket.getCurrentProcessor() != null) { // else the request has ended meanwhile
                        socket.close();
                    }
                } finally {
                    socket.getLock().unlock();
                }
            }
        }
    }

    IncompleteRequests(AbstractEndpoint.Handler<NioChannel> tomcat, LimitedEndpoint endpoint) {
        this.tomcat = tomcat;
        this.endpoint = endpoint;
    }

    void limit(Admission rules, Supplier<Optional<DirectRequests>> answering) {
        var limits = rules.limits();
        admission = Optional.of(rules);
        direct = answering;
        largeBuffers = rules.largeBuffers();
        this.most = limits.incomplete();
        this.buffers = new Semaphore(limits.requests() + limits.waiting() + 3 * limits.sending(), true);
    }

    @Override
    public SocketState process(SocketWrapperBase<NioChannel> socket, SocketEvent event) {
        boolean hasReturned = coming.remove(socket);
        if (event != SocketEvent.OPEN_READ) {
            return tomcat.process(socket, event);
        }
        if (Handshakes.ownsThisThread()) {
            return endpoint.readInThread(socket) ? SocketState.LONG : SocketState.CLOSED;
        }
        boolean hasBegun = socket.getCurrentProcessor() != null;
        if (!hasBegun && socket instanceof NioSocketWrapper nio) {
            var next = refusedBodies.has(nio) ? dropBody(nio) : next(nio, hasReturned);
            if (next != Next.TOMCAT) {
                return next == Next.CLOSED ? SocketState.CLOSED : SocketState.LONG;
            }
        }
        // A body has its own time, which ClientPlaces watches.
        socket.setReadTimeout(endpoint.getConnectionTimeout());
        var state = serve(socket, event);
        // No servlet here is asynchronous, so a request that continues later is incomplete.
        if (state == SocketState.LONG) {
            return keep(socket) ? state : SocketState.CLOSED;
        }
        if (hasBegun) {
            forget(socket);
        }
        return state;
    }

    /**
     * Waits until there is memory for the buffers of a request. When many headers arrive at once, a whole request among
     * them is then served a little later.
     */
    private SocketState serve(SocketWrapperBase<NioChannel> socket, SocketEvent event) {
        var free = buffers;
        try {
            if (!free.tryAcquire(HEADER_TIME.toMillis(), TimeUnit.MILLISECONDS)) {
                return SocketState.CLOSED;
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return SocketState.CLOSED;
        }
        try {
            return tomcat.process(socket, event);
        } finally {
            free.release();
        }
    }

    /**
     * Called by the thread that waits for all connections. If there are too many requests, it reads this one itself and
     * queues or refuses it, which is cheaper than another thread.
     *
     * @return false if another thread must go on
     */
    boolean handleAtOnce(SocketWrapperBase<NioChannel> socket) {
        return handleAtOnce(socket, false);
    }

    private boolean handleAtOnce(SocketWrapperBase<NioChannel> socket, boolean hasReturned) {
        var forThread = Optional.of(Kind.UNKNOWN);
        if (isWorthReading(socket) && socket.getLock().tryLock()) {
            try {
                forThread = readAtOnce((NioSocketWrapper) socket, hasReturned);
            } finally {
                socket.getLock().unlock();
            }
        }
        forThread.ifPresent(kind -> coming.add(socket, new Coming(kind, hasReturned)));
        return forThread.isEmpty();
    }

    private boolean isWorthReading(SocketWrapperBase<NioChannel> socket) {
        return admission.isPresent()
                && (!admission.get().isQuiet(coming.size()) || admission.get().isBusyWithLarge(coming.size()))
                && socket.getCurrentProcessor() == null
                && socket instanceof NioSocketWrapper nio
                && !ClientSockets.hasTls(nio);
    }

    /** Returns what a thread must go on with; empty if the request is incomplete, queued or refused. */
    private Optional<Kind> readAtOnce(NioSocketWrapper socket, boolean hasReturned) {
        if (refusedBodies.has(socket)) {
            dropBody(socket);
            return Optional.empty();
        }
        var arrived = read(socket);
        if (arrived.isPresent() && !arrived.get().isReady()) {
            return Optional.empty();
        }
        var request = arrived.flatMap(RequestFrame::request);
        if (request.isEmpty()) {
            int missing = arrived.map(RequestFrame::missingBytes).orElse(0);
            return missing == 0 ? Optional.of(Kind.UNKNOWN) : admitLarge(socket, missing);
        }
        if (request.get().isLarge()) {
            return admitLarge(socket, 0);
        }
        request.get().checkPriority(admission.orElseThrow(), coming.whole());
        if (lacksPlace(request.get(), coming.whole())) {
            queueOrRefuse(socket, request.get(), hasReturned);
            return Optional.empty();
        }
        // A thread would begin after those of all large requests. The loop does not wait for them.
        boolean overtakes = request.get().priority() == RequestPriority.KEEPING
                && admission.orElseThrow().isBusyWithLarge(coming.size())
                && queue(socket, request.get(), hasReturned);
        return overtakes ? Optional.empty() : Optional.of(Kind.WHOLE);
    }

    /**
     * Refuses a large request if it would find no place. Threads begin in order, so many of them that only refuse
     * would keep probes and keep-alives waiting.
     */
    private Optional<Kind> admitLarge(NioSocketWrapper socket, int missingBytes) {
        var rules = admission.orElseThrow();
        if (!rules.refusesLarge(coming.large())) {
            return Optional.of(Kind.LARGE);
        }
        if (rules.refuse(socket)) {
            refusedBodies.add(socket, missingBytes);
            dropBody(socket);
        } else {
            socket.close();
        }
        return Optional.empty();
    }

    private Next dropBody(NioSocketWrapper socket) {
        return refusedBodies.drop(socket) ? Next.SENDING : awaitNext(socket);
    }

    /** What happens next to a connection. */
    private enum Next {
        /** The client sends the rest of its request, or the next one. */
        SENDING,
        CLOSED,
        /** Tomcat serves the request. */
        TOMCAT
    }

    /** Serves the requests that have arrived, until one is not whole or only Tomcat can serve it. */
    private Next next(NioSocketWrapper socket, boolean hasReturned) {
        while (true) {
            var arrived = read(socket);
            if (arrived.isEmpty()) {
                return Next.CLOSED;
            }
            if (!arrived.get().isReady()) {
                return Next.SENDING;
            }
            var request = arrived.get().request();
            if (request.isEmpty() || endpoint.isPaused()) {
                return Next.TOMCAT;
            }
            if (lacksPlace(request.get(), 0)) {
                return queueOrRefuse(socket, request.get(), hasReturned);
            }
            var call = request.filter(whole -> endpoint.describeTls(whole, socket))
                    .flatMap(whole -> direct.get().flatMap(answering -> answering.read(whole)));
            if (call.isEmpty()) {
                return Next.TOMCAT;
            }
            if (!answer(call.get(), socket) || !ClientSockets.decryptRest(socket)) {
                return Next.CLOSED;
            }
            if (socket.getSocketBufferHandler().isReadBufferEmpty()) {
                boolean isFrequent = direct.get().orElseThrow().isDeferred(call.get());
                return isFrequent && loop().borrow(socket) ? Next.SENDING : awaitNext(socket);
            }
            ServedConnection.letOthersRun();
        }
    }

    /** Created at the first frequent request: the port for health and metrics has none. */
    private RequestLoop loop() {
        return loop.orElseGet(this::createLoop);
    }

    private synchronized RequestLoop createLoop() {
        if (loop.isEmpty()) {
            var tomcatsSide = new RequestLoop.Lender(this::takeBack, coming::returned, endpoint::describeTls);
            loop = Optional.of(new RequestLoop(direct.get().orElseThrow(), admission.orElseThrow(), tomcatsSide));
        }
        return loop.get();
    }

    private void takeBack(NioSocketWrapper socket) {
        if (!socket.isClosed() && !ClientSockets.decryptRest(socket)) {
            socket.close();
        }
        if (socket.isClosed() || socket.getSocketBufferHandler().isReadBufferEmpty()) {
            awaitNext(socket);
            return;
        }
        socket.updateLastRead();
        socket.setReadTimeout(HEADER_TIME.toMillis());
        if (!handleAtOnce(socket, true) && !endpoint.readInThread(socket)) {
            socket.close();
        }
    }

    /** Returns false if the client has gone. */
    private boolean answer(DirectRequests.Call call, NioSocketWrapper socket) {
        socket.getSocketBufferHandler().getReadBuffer().clear();
        return direct.get()
                .orElseThrow()
                .begin(call, socket, admission.orElseThrow(), Optional.of(Thread.currentThread()))
                .map(DirectRequests.Exchange::end)
                .orElseGet(() -> admission.orElseThrow().refuse(socket));
    }

    /** Waits until the requests that Tomcat does not know of are answered. */
    void awaitDirect() {
        loop.ifPresent(RequestLoop::close);
        direct.get().ifPresent(DirectRequests::await);
    }

    /**
     * Reads what has arrived, unless the buffer already has a whole request. If there is none yet, waits for more.
     * Empty if the client has closed the connection instead.
     */
    private Optional<RequestFrame> read(NioSocketWrapper socket) {
        var buffers = socket.getSocketBufferHandler();
        long ends = buffers.isReadBufferEmpty()
                ? System.currentTimeMillis() + HEADER_TIME.toMillis()
                : socket.getLastRead() + socket.getReadTimeout();
        buffers.configureReadBufferForWrite();
        if (buffers.getReadBuffer().position() > 0) {
            var earlier = RequestFrame.of(socket);
            if (earlier.isReady()) {
                return Optional.of(earlier);
            }
        }
        try {
            boolean isClosed = !ClientSockets.readRequest(socket, largeBuffers);
            var frame = RequestFrame.of(socket);
            if (frame.isReady()) {
                return Optional.of(frame);
            }
            if (isClosed) {
                return Optional.empty();
            }
            socket.updateLastRead();
            socket.setReadTimeout(Math.max(1, ends - System.currentTimeMillis()));
            socket.registerReadInterest();
            return Optional.of(frame);
        } catch (IOException broken) {
            return Optional.empty();
        }
    }

    /** @param before how many other requests will soon take a place */
    private boolean lacksPlace(DirectRequest request, int before) {
        return admission
                .filter(rules -> !rules.isQuiet(before) && rules.refuses(request.priority(), before))
                .isPresent();
    }

    /**
     * Lets a request wait for a place in the loop's queue, or else refuses it. That costs a tenth of what Tomcat needs
     * for a refusal, and the connection stays open.
     */
    private Next queueOrRefuse(NioSocketWrapper socket, DirectRequest request, boolean hasReturned) {
        if (queue(socket, request, hasReturned)) {
            return Next.SENDING;
        }
        if (!admission.orElseThrow().refuse(socket)) {
            socket.close();
        }
        return awaitNext(socket);
    }

    /** Passes a request to the loop's queue; false if it cannot go there. */
    private boolean queue(NioSocketWrapper socket, DirectRequest request, boolean hasReturned) {
        return !hasReturned
                && !ClientSockets.hasTls(socket)
                && (loop.isPresent() || direct.get().flatMap(answering -> answering.readDeferred(request)).isPresent())
                && loop().enqueue(socket, request);
    }

    private Next awaitNext(NioSocketWrapper socket) {
        if (socket.isClosed()) {
            return Next.CLOSED;
        }
        socket.updateLastRead();
        socket.setReadTimeout(endpoint.getKeepAliveTimeout());
        socket.registerReadInterest();
        return Next.SENDING;
    }

    /** Returns false if the time is over. */
    private boolean keep(SocketWrapperBase<NioChannel> socket) {
        var kept = incomplete.get(socket);
        if (kept == null) {
            kept = new Incomplete(socket, System.nanoTime() + HEADER_TIME.toNanos());
            incomplete.put(socket, kept);
            places.enter(kept, most);
        }
        long left = kept.endsAt() - System.nanoTime();
        socket.setReadTimeout(Math.max(1, left / 1_000_000));
        return left > 0;
    }

    private void forget(SocketWrapperBase<NioChannel> socket) {
        var kept = incomplete.remove(socket);
        if (kept != null) {
            places.leave(kept);
        }
    }

    @Override
    public void release(SocketWrapperBase<NioChannel> socket) {
        tomcat.release(socket);
        forget(socket);
        coming.remove(socket);
        refusedBodies.remove(socket);
        largeBuffers.remove(socket);
    }

    @Override
    public Object getGlobal() {
        return tomcat.getGlobal();
    }

    @Override
    public void pause() {
        tomcat.pause();
    }

    @Override
    public void recycle() {
        tomcat.recycle();
    }
}
