package dev.synod.server.transport;

import dev.synod.client.internal.http.HttpConnection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** A client that connects twice. Its file of hosts is emptied in between. Argument: the URL of a server. */
final class ReconnectingProcess {

    private ReconnectingProcess() {}

    public static void main(String[] arguments) throws IOException {
        var time = Duration.ofSeconds(20);
        var request = new HttpConnection.Request("GET", "/", Map.of(), "");
        for (int i = 0; i < 2; i++) {
            try (var connection = new HttpConnection(URI.create(arguments[0]), Optional.empty(), time)) {
                System.out.println(connection.send(request, time).status());
            }
            Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), "");
        }
    }
}
