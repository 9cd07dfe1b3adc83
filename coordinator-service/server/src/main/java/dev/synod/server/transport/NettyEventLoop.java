package dev.synod.server.transport;

import io.netty.channel.IoEventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.util.concurrent.ThreadFactory;

/** Makes the event loop of the {@link TcpTransport}. */
final class NettyEventLoop {

    /**
     * How long tasks may run before the loop reads its sockets again; Netty checks that after each 64 tasks. Its own
     * limit is a second, so the tasks of many clients could hide the president's heartbeats.
     */
    private static final long TASKS_MILLIS = 25;

    private NettyEventLoop() {}

    static IoEventLoop create(ThreadFactory thread) {
        return new SingleThreadIoEventLoop(
                null,
                thread,
                NioIoHandler.newFactory(),
                Integer.MAX_VALUE,
                RejectedExecutionHandlers.reject(),
                TASKS_MILLIS);
    }
}
