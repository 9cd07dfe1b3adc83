package dev.synod.demo;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the ports of a demo. Only one demo at a time gets the usual ones.
 *
 * <p>A process opens its port seconds after the demo has chosen it, so another demo would find it free too. Therefore
 * a demo reserves the usual ports: it listens on one more port until it ends. The kernel frees that also after a kill.
 */
final class DemoPorts implements AutoCloseable {

    /** The demo that listens here may use the usual ports. */
    static final int RESERVATION = 7170;

    private final int reservationPort;
    private final Optional<ServerSocket> reservation;

    DemoPorts(int reservationPort) {
        this.reservationPort = reservationPort;
        reservation = reserve(reservationPort);
    }

    private static Optional<ServerSocket> reserve(int port) {
        try {
            return Optional.of(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        } catch (IOException taken) {
            return Optional.empty();
        }
    }

    /** The usual ports if possible. Otherwise free ones, and {@code out} gets the reason. */
    List<DemoAddress> ofNodes(List<DemoAddress> usual, PrintWriter out) throws IOException {
        if (reservation.isEmpty()) {
            out.println("Port " + reservationPort + " is in use, probably by another demo. The nodes listen on free"
                    + " ports instead.");
            return DemoAddress.free();
        }
        var taken = DemoAddress.taken(usual);
        if (taken.isEmpty()) {
            return usual;
        }
        out.println("In use: " + taken + ". The nodes listen on free ports instead.");
        return DemoAddress.free();
    }

    /** The usual port if possible, otherwise a free one. */
    int ofSample(int usual) throws IOException {
        return reservation.isEmpty() || DemoAddress.isTaken(usual) ? free() : usual;
    }

    /** A port that is free now. */
    static int free() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @Override
    public void close() throws IOException {
        if (reservation.isPresent()) {
            reservation.get().close();
        }
    }
}
