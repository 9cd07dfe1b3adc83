package dev.synod.server.rest.connection;

import dev.synod.server.rest.http.BodyLimit;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Logger;
import org.apache.coyote.Adapter;
import org.apache.coyote.Processor;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.coyote.http11.Http11Processor;
import org.apache.tomcat.util.buf.MessageBytes;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;

/**
 * Tomcat's HTTP/1.1 protocol, with limits from the heap size. It gives each request its {@link ServedConnection}, and
 * answers ordinary requests by {@link DirectRequests}.
 */
public final class WatchedProtocol extends Http11NioProtocol {

    /** Tomcat itself uses the notes 1 and 2. */
    static final int NOTE = 17;

    /** Each idle connection keeps two buffers of this size; {@link HeapLimits} depends on it. Most requests fit. */
    static final int SOCKET_BUFFER = 2 << 10;

    /** Tomcat's own logger. Without a reference, it could be collected together with its filter. */
    private static final Logger ENDPOINT_LOG = Logger.getLogger(NioEndpoint.class.getName());

    static {
        // LimitedEndpoint may close a new connection before Tomcat has registered it. Tomcat logs that as an error.
        ENDPOINT_LOG.setFilter(line -> !(line.getThrown() instanceof ClosedChannelException));
    }

    private final IncompleteRequests incomplete;
    private int mostConnections = Integer.MAX_VALUE;
    private volatile boolean isStarted;

    public WatchedProtocol() {
        super(new LimitedEndpoint());
        incomplete = new IncompleteRequests(getHandler(), (LimitedEndpoint) getEndpoint());
        getEndpoint().setHandler(incomplete);
        getEndpoint().getSocketProperties().setAppReadBufSize(SOCKET_BUFFER);
        getEndpoint().getSocketProperties().setAppWriteBufSize(SOCKET_BUFFER);
        getEndpoint().getSocketProperties().setBufferPool(0); // else new connections would inherit LargeBuffers
    }

    /** Makes a web server use this protocol, with these limits. */
    public static void use(TomcatServletWebServerFactory tomcat, Admission admission) {
        use(tomcat, admission, Optional::empty);
    }

    /**
     * The same, for a server some of whose requests need no Tomcat.
     *
     * @param direct answers them; asked when the first request arrives
     */
    public static void use(
            TomcatServletWebServerFactory tomcat, Admission admission, Supplier<Optional<DirectRequests>> direct) {
        tomcat.setProtocol(WatchedProtocol.class.getName());
        tomcat.addConnectorCustomizers(connector -> {
            if (connector.getProtocolHandler() instanceof WatchedProtocol protocol) {
                protocol.incomplete.limit(admission, direct);
                protocol.mostConnections = admission.limits().connections();
                protocol.setMaxConnections(protocol.getMaxConnections());
            }
        });
    }

    /** Sets the limit; a smaller one if the heap has no room for so many. */
    @Override
    public void setMaxConnections(int most) {
        super.setMaxConnections(Math.min(most, mostConnections));
    }

    @Override
    public void start() throws Exception {
        isStarted = true;
        super.start();
    }

    /** Called when the instance begins to stop. Tomcat then waits only for the requests that it serves itself. */
    @Override
    public void closeServerSocketGraceful() {
        super.closeServerSocketGraceful();
        incomplete.awaitDirect();
    }

    /** Without a domain, Tomcat does not register each processor for JMX. That would block all connections. */
    @Override
    public @Nullable String getDomain() {
        return isStarted ? null : super.getDomain();
    }

    @Override
    protected Processor createProcessor() {
        return new WatchedProcessor(this, getAdapter());
    }

    /** Serves the requests of a connection, one after the other. */
    static final class WatchedProcessor extends Http11Processor {

        private final ServedConnection connection = new ServedConnection(this::getSocketWrapper);

        /** Whether the current thread has served a request already. */
        private boolean hasServed;

        private WatchedProcessor(AbstractHttp11Protocol<?> protocol, Adapter adapter) {
            super(protocol, adapter);
            getRequest().setNote(NOTE, this);
        }

        /** Called before each request takes its place. */
        void beginRequest() {
            if (hasServed) {
                connection.leave();
                ServedConnection.letOthersRun();
            }
            hasServed = true;
        }

        ServedConnection connection() {
            return connection;
        }

        @Override
        public SocketState service(SocketWrapperBase<?> socket) throws IOException {
            connection.servedBy(Optional.of(Thread.currentThread()));
            hasServed = false;
            try {
                return super.service(socket);
            } finally {
                // Until now, Tomcat may have waited for the rest of a body that nobody needed.
                connection.leave();
            }
        }

        /** Also accepts underscores, which the names of container services often have and Tomcat refuses. */
        @Override
        protected void parseHost(@Nullable MessageBytes header) {
            if (header == null || header.isNull() || header.getByteChunk().indexOf('_', 0) < 0) {
                super.parseHost(header);
                return;
            }
            String host = header.toString();
            byte[] spelled = host.replace('_', 'x').getBytes(StandardCharsets.ISO_8859_1);
            MessageBytes other = MessageBytes.newInstance();
            other.setBytes(spelled, 0, spelled.length);
            super.parseHost(other);
            if (!getErrorState().isError()) {
                MessageBytes name = request.serverName(); // without the port
                name.setString(host.substring(0, name.toString().length()));
            }
        }

        /** How many bytes the body may have. */
        long bodyBytes() {
            long length = getRequest().getContentLengthLong();
            return length < 0 ? BodyLimit.BYTES : length;
        }

        /** Whether the client may not have sent its body yet: {@link IncompleteRequests} waits only for small ones. */
        boolean isSending() {
            long length = getRequest().getContentLengthLong();
            return length > SOCKET_BUFFER
                    || getRequest().hasExpectation()
                    || (length < 0 && getRequest().getHeader("Transfer-Encoding") != null);
        }
    }
}
