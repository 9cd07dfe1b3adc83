package dev.synod.server.transport;

import dev.synod.paxos.NodeId;
import dev.synod.server.transport.TransportSettings.Certified;
import dev.synod.server.transport.TransportSettings.Plaintext;
import dev.synod.server.transport.tls.Certificates;
import dev.synod.server.transport.tls.PeerAuthentication;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What all streams of one transport share.
 *
 * @param guard checks certificates; empty without TLS
 * @param loop the one thread that runs all streams
 * @param dropped number of messages that had no stream or were replaced by newer ones, and of frames without room
 * @param once remembers what was logged about refused peers and invalid messages
 * @param due the senders that have messages
 * @param ofMembers room for what members send; observers cannot use it up
 */
record TransportContext(
        TransportSettings settings,
        Handshake handshake,
        Optional<PeerAuthentication> guard,
        EventLoop loop,
        InboxReference inbox,
        LongAdder dropped,
        LogOnce once,
        Duplicates duplicates,
        Queue<MessageSender> due,
        FrameBudget ofMembers,
        FrameBudget ofObservers) {

    private static final Logger LOG = LoggerFactory.getLogger(TransportContext.class);

    /** How often each end of a stream sends a sign of life. */
    static final Duration SIGN_OF_LIFE = Duration.ofSeconds(1);

    /**
     * A stream without a sign of life for this long is closed. It is longer than a garbage collection or a busy machine
     * takes.
     */
    static final Duration SILENCE = Duration.ofSeconds(3);

    /** Maximum size in bytes of a parcel, for sending and receiving. */
    static final int LARGEST_PARCEL = 16 << 20;

    TransportContext(TransportSettings settings, EventLoop loop, InboxReference inbox) {
        this(settings, loop, inbox, new LongAdder(), new LogOnce(System::nanoTime));
    }

    private TransportContext(
            TransportSettings settings, EventLoop loop, InboxReference inbox, LongAdder dropped, LogOnce once) {
        this(settings, new Handshake(settings), guard(settings), loop, inbox, dropped, once,
                new Duplicates(System::nanoTime), new ConcurrentLinkedQueue<>(),
                budget(settings.self(), "members", dropped, once),
                budget(settings.self(), "observers", dropped, once));
    }

    private static FrameBudget budget(NodeId self, String senders, LongAdder dropped, LogOnce once) {
        long most = Math.min(Runtime.getRuntime().maxMemory() / 16, 32 << 20);
        return new FrameBudget(most, () -> {
            dropped.increment();
            if (once.first(senders, "no room")) {
                LOG.warn("node={} had no room for a frame: {} send more than {} MiB at once. The sender repeats it",
                        self, senders, most >> 20);
            }
        });
    }

    private static Optional<PeerAuthentication> guard(TransportSettings settings) {
        return switch (settings.security()) {
            case Certified(Certificates certificates, String observer) -> {
                var hosts = new TreeMap<NodeId, String>();
                settings.peers().forEach((node, address) -> hosts.put(node, address.host()));
                yield Optional.of(new PeerAuthentication(certificates, observer, hosts));
            }
            case Plaintext plaintext -> Optional.empty();
        };
    }

    /** Sends the messages that wait. Call this on the event loop. */
    void flush() {
        for (var sender = due.poll(); sender != null; sender = due.poll()) {
            sender.deliver();
        }
    }

    MessageReceiver intake() {
        return new MessageReceiver(this);
    }

    /** Runs the work on the event loop, or drops it if the transport is closed. */
    void soon(Runnable work) {
        try {
            loop.execute(work);
        } catch (RejectedExecutionException _) {
            // The transport is closed, so the work is not needed.
        }
    }

    /** Runs the work on the event loop after a delay, or drops it if the transport is closed. */
    void after(Duration wait, Runnable work) {
        try {
            var _ = loop.schedule(work, wait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException _) {
            // As above.
        }
    }

    /** Remembers what was logged, so that a peer that keeps trying does not fill the log. */
    static final class LogOnce {

        /** Maximum number of entries, so that unknown callers cannot fill the memory either. */
        private static final int MOST = 1_000;

        /** If it is full, it begins again at most this often. Otherwise it would hide all later problems. */
        private static final Duration PERIOD = Duration.ofHours(1);

        private final Set<List<Object>> said = new HashSet<>();
        private final LongSupplier nanos;
        private long began;

        LogOnce(LongSupplier nanos) {
            this.nanos = nanos;
            began = nanos.getAsLong();
        }

        /** True for the first call with these arguments. Any thread may call this. */
        synchronized boolean first(Object... things) {
            if (said.size() >= MOST && nanos.getAsLong() - began >= PERIOD.toNanos()) {
                said.clear();
                began = nanos.getAsLong();
            }
            return said.size() < MOST && said.add(List.of(things));
        }
    }
}
