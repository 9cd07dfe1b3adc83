package dev.synod.server.cli.http;

import java.net.URI;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that name several instances of a cluster, and authenticate the caller. */
public final class ClusterOptions extends CallerOptions {

    @Option(
            names = "--url",
            paramLabel = "URL",
            split = ",(?!.*@)", // not within a password, whose first part an error would print
            splitSynopsisLabel = ",",
            defaultValue = "${env:SYNOD_URL:-http://localhost:7171}",
            description = "URL of an instance; may be repeated (default SYNOD_URL, else http://localhost:7171)")
    private List<URI> urls = List.of();

    /** Creates a client for each instance; they have not connected yet. */
    public List<InstanceClient> instances() {
        return urls.stream().map(this::instance).toList();
    }
}
