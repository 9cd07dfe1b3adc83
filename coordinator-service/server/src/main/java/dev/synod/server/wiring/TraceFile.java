package dev.synod.server.wiring;

import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.TraceWriter;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.TraceListener;
import dev.synod.paxos.TraceListener.TraceEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes each protocol step of this node to a file, for the checker of the specification. The operating system has each
 * line before other nodes can see the step's effect, so SIGKILL loses none.
 */
final class TraceFile implements TraceListener, AutoCloseable {

    private final Writer file;
    private final TraceWriter trace;

    private TraceFile(Writer file, NodeId self) {
        this.file = file;
        trace = new TraceWriter(self, System::nanoTime, this::write);
    }

    /** Appends to the node's file in {@code directory}. */
    static TraceFile in(Path directory, NodeSettings settings) {
        try {
            Files.createDirectories(directory);
            var path = directory.resolve("node-" + settings.self() + ".ndjson");
            boolean isNew = Files.notExists(path);
            var tracing = new TraceFile(
                    Files.newBufferedWriter(path, StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                    settings.self());
            if (isNew) {
                tracing.write(TraceWriter.begin(
                        settings.limits().inFlight(), settings.members().keySet()));
            }
            return tracing;
        } catch (IOException unusable) {
            throw new InvalidServerSettingException(
                    "synod.trace.directory=" + directory + " cannot be written (" + unusable
                    + "). Set it to another directory, or leave it out");
        }
    }

    @Override
    public void onEvent(TraceEvent event) {
        trace.onEvent(event);
    }

    @Override
    public void durable() {
        trace.durable();
    }

    private void write(String line) {
        try {
            file.write(line + "\n");
            file.flush();
        } catch (IOException failed) {
            throw new UncheckedIOException("the trace cannot be written", failed);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
