package dev.synod.demo;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;

/** One instance of the sample application, which uses one node. */
final class SampleInstance extends DemoProcess {

    static final String ELECTION = "reports";

    SampleInstance(String name, int port, List<String> command, Path log) throws IOException {
        super(name, "http://127.0.0.1:" + port, command, log);
    }

    /** Sends SIGTERM, so the instance hands over what it holds. */
    void leave() {
        process().destroy();
    }

    /** Whether the instance says that it leads; false if it does not answer. */
    boolean leads() throws InterruptedIOException {
        try {
            for (var stood : instance().get("/actuator/synod", ANSWER).json().path("elections")) {
                if (stood.path("election").asString("").equals(ELECTION)) {
                    return stood.path("fencingToken").asLong(0) > 0;
                }
            }
            return false;
        } catch (InterruptedIOException stopped) {
            throw stopped;
        } catch (IOException unanswered) {
            return false;
        }
    }
}
