package dev.synod.testreport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports for the servers of a test. Each is given once, also when tests of several processes run at the same time.
 *
 * <p>A process reserves a range of ports: it listens on the first of them until it ends. All ranges are below those
 * that Linux gives to outgoing connections, which could otherwise take the port of a server that is down.
 */
public final class Ports {

    private static final int LOWEST = 20_000;
    private static final int HIGHEST = 32_000;
    private static final int RANGE = 50;

    /** They stay open as long as this class is loaded. */
    private static final List<ServerSocket> RESERVED = new ArrayList<>();

    private static int next;
    private static int end;

    private Ports() {}

    /** One that nobody listens on. */
    public static synchronized int free() {
        while (true) {
            while (next < end) {
                int port = next++;
                try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                    return socket.getLocalPort();
                } catch (IOException taken) {
                    // by a program outside this build: the next one
                }
            }
            reserve();
        }
    }

    private static void reserve() {
        int ranges = (HIGHEST - LOWEST) / RANGE;
        int start = ThreadLocalRandom.current().nextInt(ranges);
        for (int i = 0; i < ranges; i++) {
            int first = LOWEST + (start + i) % ranges * RANGE;
            try {
                RESERVED.add(new ServerSocket(first, 1, InetAddress.getLoopbackAddress()));
                next = first + 1;
                end = first + RANGE;
                return;
            } catch (IOException taken) {
                // by another test: the next range
            }
        }
        throw new IllegalStateException("no free ports between " + LOWEST + " and " + HIGHEST);
    }
}
