package dev.synod.server.rest.connection;

import dev.synod.server.rest.connection.DirectRequests.Exchange;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the frequent requests on an event loop, usually that of the transport. One thread then reads a request, runs
 * the node's turn, talks to the peers and writes the answer. The reasons are in decision 17.
 *
 * <p>It borrows a connection from Tomcat after such a request, or with a request that finds no place. It gives it back
 * as soon as anything is unusual. So Tomcat's side alone deals with slow clients and malformed requests. A connection
 * has one owner at a time, and only the owner reads, writes or closes it.
 *
 * <p>A request that finds no place waits for one in a short queue, in its socket's buffer. A refusal takes the kernel
 * as long as an answer. So clients that are refused at once and ask again would take much of the time.
 */
final class RequestLoop {

    private static final Logger LOG = LoggerFactory.getLogger(RequestLoop.class);

    /** Further connections stay with Tomcat, whose threads can use other processors. */
    private static final int MOST_CONNECTIONS = 1_024;

    private static final Duration SWEEP_EVERY = Duration.ofMillis(100);

    /** A connection without a whole request for so long goes back to Tomcat, which has the time limits. */
    private static final long IDLE_NANOS = Duration.ofSeconds(1).toNanos();

    /** A request that waits longer gets a thread, which notices if the instance stops or the client gives up. */
    private static final long WAITING_NANOS = Duration.ofMillis(150).toNanos();

    /** The most time for requests before the loop reads from the peers again. Threads do the rest. */
    private static final long ROUND_NANOS = Duration.ofMillis(25).toNanos();

    /** How long a request waits for a place before it is refused. That happens only if the node hardly answers. */
    private static final long QUEUED_NANOS = Duration.ofMillis(500).toNanos();

    /** How often the queues are looked at, because threads free places too. */
    private static final Duration QUEUES_EVERY = Duration.ofMillis(25);

    private final EventLoop loop;
    private final DirectRequests direct;
    private final Admission admission;
    private final Lender lender;
    private final int most;

    /** Only the loop changes it. */
    private final Map<NioSocketWrapper, Connection> connections = new ConcurrentHashMap<>();

    /** The requests that wait for a place: the most important first, and of these the oldest. */
    private final Map<RequestPriority, SequencedMap<Connection, DirectRequest>> queues =
            new TreeMap<>(Comparator.reverseOrder());

    private volatile boolean isClosed;
    private boolean isQueueTimed;
    private boolean isSweeping;
    private long spent;

    /**
     * Tomcat's side of the connections.
     *
     * @param giveBack lets Tomcat go on with a connection and with what its buffer has; must not block
     * @param givenBack how many requests that were given back have no thread yet, and so no place
     * @param describeTls see {@link LimitedEndpoint#describeTls}
     */
    record Lender(
            Consumer<NioSocketWrapper> giveBack,
            IntSupplier givenBack,
            BiPredicate<DirectRequest, NioSocketWrapper> describeTls) {}

    RequestLoop(DirectRequests direct, Admission admission, Lender lender) {
        loop = direct.loop();
        this.direct = direct;
        this.admission = admission;
        this.lender = lender;
        // Tomcat cannot close these to make room for new ones.
        most = Math.min(MOST_CONNECTIONS, admission.limits().connections() / 4);
    }

    /** Takes a connection between two requests; false if it stays with the caller. Any thread may call this. */
    boolean borrow(NioSocketWrapper socket) {
        return hasRoomFor(socket) && loop.soon(() -> take(socket));
    }

    /** As {@link #borrow}, for a connection with a request in its buffer. The request first waits in the queue. */
    boolean enqueue(NioSocketWrapper socket, DirectRequest request) {
        return hasRoomFor(socket) && loop.soon(() -> take(socket).ifPresent(taken -> taken.queueOrRefuse(request)));
    }

    private boolean hasRoomFor(NioSocketWrapper socket) {
        return !isClosed && !loop.mayBeBlocked() && (connections.size() < most || connections.containsKey(socket));
    }

    /** Empty if the connection went back to Tomcat. */
    private Optional<Connection> take(NioSocketWrapper socket) {
        if (!hasRoomFor(socket)) {
            lender.giveBack().accept(socket);
            return Optional.empty();
        }
        var connection = connections.computeIfAbsent(socket, Connection::new);
        connection.listen();
        sweepLater();
        return Optional.of(connection).filter(taken -> taken.isOwned);
    }

    /** Gives all connections back, so that Tomcat can end them. */
    void close() {
        isClosed = true;
        var swept = new CompletableFuture<Boolean>();
        if (loop.soon(() -> {
            sweep();
            swept.complete(true);
        })) {
            swept.completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
        }
    }

    private void sweepLater() {
        if (!isSweeping && !connections.isEmpty()) {
            isSweeping = true;
            loop.after(SWEEP_EVERY, () -> {
                isSweeping = false;
                sweep();
                sweepLater();
            });
        }
    }

    private void sweep() {
        long now = loop.nanos();
        List.copyOf(connections.values()).forEach(connection -> connection.sweep(now));
    }

    private void serveQueues() {
        if (queues.isEmpty()) {
            return;
        }
        queues.values().forEach(this::serve);
        queues.values().removeIf(Map::isEmpty);
        serveQueuesLater();
    }

    /** Begins the oldest requests while they find a place, and refuses those that have waited too long. */
    private void serve(SequencedMap<Connection, DirectRequest> queue) {
        for (var next = queue.firstEntry(); next != null && spent < ROUND_NANOS; next = queue.firstEntry()) {
            var connection = next.getKey();
            var request = next.getValue();
            boolean hasPlace = !mustWait(request);
            if (!hasPlace && loop.nanos() - connection.since < QUEUED_NANOS) {
                return;
            }
            connection.leaveQueue();
            connection.work(hasPlace ? () -> connection.begin(request) : connection::refuse);
        }
    }

    private boolean mustWait(DirectRequest request) {
        return admission.mustWait(request.priority(), lender.givenBack().getAsInt());
    }

    private void serveQueuesLater() {
        if (!isQueueTimed && !queues.isEmpty()) {
            isQueueTimed = true;
            loop.after(QUEUES_EVERY, () -> {
                isQueueTimed = false;
                serveQueues();
            });
        }
    }

    /** Counts the time since {@code began}. A round ends when the loop has looked at all sockets again. */
    private void spend(long began) {
        long before = spent;
        spent += loop.nanos() - began;
        if (before < ROUND_NANOS / 4 && spent >= ROUND_NANOS / 4) {
            loop.after(Duration.ZERO, () -> {
                spent = 0;
                serveQueues();
            });
        }
    }

    /** A connection that this loop has, or had a moment ago. Only the loop's thread uses it. */
    private final class Connection implements EventLoop.Reader {

        private final NioSocketWrapper socket;
        private final Optional<EventLoop.Registration> registration;
        private boolean isOwned;
        private Optional<Exchange> running = Optional.empty();
        private Optional<RequestPriority> queued = Optional.empty();

        /** When the last request arrived, began or ended. */
        private long since;

        private Connection(NioSocketWrapper socket) {
            this.socket = socket;
            registration = Optional.ofNullable(socket.getSocket().getIOChannel())
                    .flatMap(channel -> loop.register(channel, this));
        }

        private void listen() {
            since = loop.nanos();
            isOwned = true;
            if (registration.filter(added -> added.listen().getAsBoolean()).isEmpty()) {
                ended();
            }
        }

        @Override
        public void readable() {
            if (running.isPresent() || queued.isPresent()) {
                leave();
            } else if (isOwned) {
                serveQueues(); // a thread may have freed a place, and those that wait come first
                work(this::read);
            }
        }

        /** Whether a keep-alive or a release runs. It stays here: on a busy instance, a thread may begin too late. */
        private boolean isKeeping() {
            return running.isPresent() && running.get().isKeeping();
        }

        /** Works unless the round is over. An exception must not reach the loop, which would pause. */
        private void work(Work work) {
            if (spent >= ROUND_NANOS && !isKeeping()) {
                leave();
                return;
            }
            long began = loop.nanos();
            try {
                work.run();
            } catch (IOException gone) {
                abort();
            } catch (RuntimeException | Error failed) {
                LOG.error("closed a client's connection because of a defect", failed);
                abort();
            }
            spend(began);
        }

        private void read() throws IOException {
            if (!ClientSockets.readRequest(socket, admission.largeBuffers())) {
                leave();
                return;
            }
            var frame = RequestFrame.of(socket);
            if (!frame.isReady()) {
                return;
            }
            var request = frame.request().filter(whole -> lender.describeTls().test(whole, socket));
            if (request.isEmpty()) {
                leave();
            } else if (request.get().isLarge() && admission.refusesLarge(0)) {
                refuse(); // before its body is parsed
            } else if (!mustWait(request.get())) {
                begin(request.get());
            } else if (!joinQueue(request.get())) {
                refuse();
            }
        }

        private void queueOrRefuse(DirectRequest request) {
            if (!joinQueue(request)) {
                work(this::refuse);
            }
        }

        /** Returns false if the queue is full. */
        private boolean joinQueue(DirectRequest request) {
            var queue = queues.computeIfAbsent(request.priority(), first -> new LinkedHashMap<>());
            if (queue.size() >= admission.longestQueue(request.priority())) {
                return false;
            }
            since = loop.nanos();
            queued = Optional.of(request.priority());
            queue.put(this, request);
            serveQueuesLater();
            return true;
        }

        private void leaveQueue() {
            queued.map(queues::get).ifPresent(queue -> queue.remove(this));
            queued = Optional.empty();
        }

        private void refuse() {
            since = loop.nanos();
            if (!admission.refuse(socket)) {
                abort();
            }
        }

        private void begin(DirectRequest request) throws IOException {
            since = loop.nanos();
            running = direct.readDeferred(request)
                    .flatMap(call -> direct.begin(call, socket, admission, Optional.empty()));
            if (running.isEmpty()) {
                leave();
                return;
            }
            socket.getSocketBufferHandler().getReadBuffer().clear();
            goOn(running.get());
        }

        private void goOn(Exchange exchange) throws IOException {
            var awaited = exchange.takeShortSteps();
            if (awaited.isPresent()) {
                var _ = awaited.get().whenComplete((_, _) -> loop.soon(() -> answered(exchange)));
            } else if (exchange.endAtOnce()) {
                running = Optional.empty();
                since = loop.nanos();
            } else {
                leave();
            }
        }

        @SuppressWarnings("ReferenceEquality") // it may have moved to a thread, and another one may run by now
        private void answered(Exchange exchange) {
            if (running.orElse(null) == exchange) {
                work(() -> goOn(exchange));
                serveQueues();
            }
        }

        /** Passes the connection to a thread that ends its request, or else to Tomcat. */
        private void leave() {
            if (!isOwned) {
                return;
            }
            isOwned = false;
            leaveQueue();
            since = loop.nanos();
            registration.ifPresent(added -> added.pause().run());
            running.ifPresentOrElse(
                    exchange -> Thread.startVirtualThread(() -> endInThread(exchange)),
                    () -> lender.giveBack().accept(socket));
            running = Optional.empty();
        }

        private void endInThread(Exchange exchange) {
            boolean isOpen = false;
            socket.getLock().lock(); // as Tomcat's threads do, so that its time limits cannot close it meanwhile
            try {
                isOpen = exchange.end();
            } finally {
                if (!isOpen) {
                    socket.close();
                }
                socket.getLock().unlock();
            }
            if (isOpen && !(socket.getSocketBufferHandler().isReadBufferEmpty() && borrow(socket))) {
                lender.giveBack().accept(socket);
            }
        }

        private void sweep(long now) {
            if (isClosed || (running.isEmpty() && (now - since > IDLE_NANOS || socket.isClosed()))) {
                ended();
            } else if (running.isPresent() && now - since > WAITING_NANOS && !isKeeping()) {
                leave();
            }
        }

        private void abort() {
            forget();
            socket.close();
            leave(); // a request must give back what it has taken
        }

        @Override
        public void ended() {
            leave();
            forget();
        }

        private void forget() {
            connections.remove(socket, this);
            registration.ifPresent(added -> added.cancel().run());
        }
    }

    private interface Work {

        void run() throws IOException;
    }
}
