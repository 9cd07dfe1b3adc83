package dev.synod.bench.work;

import dev.synod.bench.servers.Servers;
import dev.synod.bench.servers.SynodNodes;
import java.util.List;

/** Where Synod runs. */
public enum Deployment {
    CLUSTER(""),
    SIDECAR(", at a sidecar"),
    SECURED(", with TLS and a token"),
    DATABASE(", mode database");

    private final String suffix;

    Deployment(String suffix) {
        this.suffix = suffix;
    }

    /** Completes the name of a contender. */
    public String of(String variant) {
        return variant + suffix;
    }

    SynodNodes nodes(Servers servers) {
        return switch (this) {
            case CLUSTER -> servers.synod();
            case SIDECAR -> servers.sidecar();
            case SECURED -> servers.secured();
            case DATABASE -> throw new IllegalStateException("the mode database has no nodes");
        };
    }

    List<String> settings(Servers servers) {
        return this == DATABASE ? List.of("synod.client.mode=database") : nodes(servers).settings();
    }
}
