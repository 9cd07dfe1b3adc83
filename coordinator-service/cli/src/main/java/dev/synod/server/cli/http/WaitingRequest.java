package dev.synod.server.cli.http;

import java.io.IOException;
import java.time.Duration;

/** A request that asks the instance to wait, for a lock or for news. */
@FunctionalInterface
public interface WaitingRequest {

    HttpReply send(Duration wait) throws IOException;

    /**
     * Sends the request. A wait ends with 401 or 403 also if the caller's token or a right is only replaced. So it
     * then asks once more without a wait, which shows whether they still suffice.
     */
    static HttpReply reply(Duration wait, WaitingRequest request) throws IOException {
        var reply = request.send(wait);
        boolean isDenied = reply.status() == 401 || reply.status() == 403;
        return isDenied && wait.isPositive() ? request.send(Duration.ZERO) : reply;
    }
}
