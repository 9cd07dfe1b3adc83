package dev.synod.server.wiring;

import dev.synod.server.rest.connection.EventLoop;
import dev.synod.server.transport.NettyEventLoop;
import java.nio.channels.SelectableChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Lends the transport's thread to the REST API. The two do not know each other.
 *
 * @param isNodeStalled whether a turn of the node is stalled; it may be one that this thread runs
 */
public record TransportEventLoop(NettyEventLoop loop, BooleanSupplier isNodeStalled)
        implements EventLoop, AutoCloseable {

    @Override
    public boolean soon(Runnable work) {
        return loop.soon(work);
    }

    @Override
    public boolean mayBeBlocked() {
        return isNodeStalled.getAsBoolean();
    }

    @Override
    public void after(Duration delay, Runnable work) {
        loop.after(delay, work);
    }

    @Override
    public Optional<Registration> register(SelectableChannel socket, Reader reader) {
        return loop.register(socket, reader::readable, reader::ended)
                .map(added -> new Registration(added::listen, added::pause, added::cancel));
    }

    @Override
    public void close() {
        loop.close();
    }
}
