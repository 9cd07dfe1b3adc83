package dev.synod.server.transport;

import dev.synod.node.TransportContract;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The TCP transport keeps the port's contract. */
@ResourceLock(CapturedLog.OF_TRANSPORT)
final class TcpTransportContractTest extends TransportContract {

    @Override
    protected Network network() {
        return new Loopback();
    }
}
