package dev.synod.server.cli.http;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name the instance, and authenticate the caller. */
public final class InstanceOptions extends CallerOptions {

    @Option(
            names = "--url",
            paramLabel = "URL",
            defaultValue = "${env:SYNOD_URL:-http://localhost:7171}",
            description = "URL of the instance (default SYNOD_URL, else http://localhost:7171)")
    private URI url = URI.create("http://localhost:7171");

    private @Nullable InstanceClient client;

    /** Always the same client, which remembers the last valid token. */
    public InstanceClient instance() {
        if (client == null) {
            client = instance(url);
        }
        return client;
    }
}
