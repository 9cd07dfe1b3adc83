package dev.synod.client.rest;

import dev.synod.testreport.ChildProcess;
import dev.synod.testreport.Packaged;
import dev.synod.testreport.Ports;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A server of one node, as this checkout starts it, with a directory and a port of its own. */
public final class ServerProcess extends ChildProcess {

    private final URI address;

    public ServerProcess(Path directory) {
        this(directory, Ports.free());
    }

    /** On a port that may have been another's, with the data that another may have left in the directory. */
    public ServerProcess(Path directory, int port) {
        this(directory, URI.create("http://127.0.0.1:" + port), URI.create("http://127.0.0.1:" + port), List.of());
    }

    /** One with these settings on its command line. */
    public static ServerProcess with(Path directory, List<String> settings) {
        return at(URI.create("http://127.0.0.1:" + Ports.free()), directory, settings);
    }

    /** The same at an address that may have been another's. */
    public static ServerProcess at(URI address, Path directory, List<String> settings) {
        return new ServerProcess(directory, address, address, settings);
    }

    /** One that speaks TLS, and so has its health on a port of its own. */
    public static ServerProcess speakingTls(Path directory, List<String> settings) {
        int health = Ports.free();
        var all = new ArrayList<>(settings);
        all.add("--management.server.port=" + health);
        return new ServerProcess(
                directory,
                URI.create("https://localhost:" + Ports.free()),
                URI.create("http://127.0.0.1:" + health),
                all);
    }

    /** One with a heap of this size, such as {@code 384m}. */
    static ServerProcess withHeap(Path directory, String size) {
        var address = URI.create("http://127.0.0.1:" + Ports.free());
        return new ServerProcess(directory, address, address, List.of(), size);
    }

    private ServerProcess(Path directory, URI address, URI health, List<String> settings) {
        this(directory, address, health, settings, "512m"); // as ./synod server
    }

    private ServerProcess(Path directory, URI address, URI health, List<String> settings, String heap) {
        super(directory.resolve("server.log"), health);
        this.address = address;
        var line = new ArrayList<>(
                List.of("--server.port=" + address.getPort(), "--synod.node.data-dir=" + directory.resolve("data")));
        line.addAll(settings);
        start(Packaged.command(Packaged.APPLICATION, List.of("-Xmx" + heap), line));
    }

    public URI address() {
        return address;
    }

    @Override
    public ServerProcess awaitReady() {
        super.awaitReady();
        return this;
    }
}
