package dev.synod.server.http;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * HTTP limits that depend on the size of the heap. Clients use memory before they are authenticated, so each limit is a
 * share of the heap and not a fixed number.
 *
 * @param connections open connections, most of them idle
 * @param requests requests in service, except those that wait.
 * @param sending requests with large bodies
 * @param waiting requests that last: long polls, waits for a lock, streams
 * @param bodyBytes total size of all large bodies in service
 */
public record HeapLimits(int connections, int requests, int sending, int waiting, int bodyBytes) {

    /** What an instance needs without any connections. */
    private static final int OWN_BYTES = 24 << 20;

    /** Netty's channel and decoder, and what {@link RequestReader} holds. */
    static final int CONNECTION_BYTES = 6 << 10;

    /** With TLS, also the engine, and records of 16 KiB before and after their decryption. */
    private static final int ENCRYPTED_BYTES = 74 << 10;

    /** A request's header, its small body, and two parts of its answer: see {@link ChannelResponse}. */
    private static final int REQUEST_BYTES = 88 << 10;

    /** The limits for this process: for its maximum heap, and for the number of files that it may open. */
    public static HeapLimits ofThisProcess() {
        return ofThisProcess(CONNECTION_BYTES);
    }

    /** The same, if the connections use TLS. */
    public static HeapLimits ofThisProcessWithTls() {
        return ofThisProcess(ENCRYPTED_BYTES);
    }

    private static HeapLimits ofThisProcess(int connection) {
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : Integer.MAX_VALUE;
        return of(Runtime.getRuntime().maxMemory(), files, connection);
    }

    /**
     * Requests get a third of the remaining heap, half of it for those that wait, and idle connections an eighth. Half
     * of the files are left for the journal and the other nodes.
     *
     * @param connection bytes for each connection
     */
    static HeapLimits of(long heap, long files, int connection) {
        long left = heap - OWN_BYTES;
        int most = Math.clamp(files / 2, 64, 1 << 16);
        int requests = Math.clamp(left / 3 / (REQUEST_BYTES + connection), 32, most / 2);
        return new HeapLimits(
                Math.clamp(requests + left / 8 / connection, 64, most),
                requests * 3 / 8,
                requests / 16,
                requests / 2,
                Math.clamp(left / 64, 1 << 20, 1 << 30));
    }
}
