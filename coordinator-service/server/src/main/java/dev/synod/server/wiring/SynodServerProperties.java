package dev.synod.server.wiring;

import dev.synod.server.http.HttpSettings;
import dev.synod.server.http.TrustedProxies;
import dev.synod.server.security.AuditSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/** The settings of an instance as written. {@link NodeConfiguration} has them combined and checked. */
@ConfigurationProperties("synod")
public record SynodServerProperties(
        @DefaultValue Node node,
        @DefaultValue Cluster cluster,
        @DefaultValue Peer peer,
        @DefaultValue Consensus consensus,
        @DefaultValue Journal journal,
        @DefaultValue Database sharedLog,
        @DefaultValue Events events,
        @DefaultValue Archive archive,
        @DefaultValue Http http,
        @DefaultValue Security security,
        @DefaultValue Audit audit,
        @DefaultValue Trace trace,
        @DefaultValue Tracing tracing) {

    /**
     * Settings of this node.
     *
     * @param id this node's id among the members. If it is missing, the number in the host name counts ({@code synod-0}
     *     is node 1). An id belongs to one data directory for good: a node that lost its disk needs a new id.
     * @param role {@code voter}, or {@code observer}: an observer learns and does not vote, stores nothing on disk,
     *     needs no id, and may start and stop at any time
     * @param onDamage what a voter does if its journal is damaged. {@code stop}: it stops voting and reports the
     *     damage. {@code replace}: it moves the damaged files aside and joins under a new id. With {@code replace}, a
     *     node that was removed from the cluster also ends, and its next start uses a new id
     * @param dataDir directory for the journal and snapshots; two nodes never share one
     */
    public record Node(
            @Nullable Integer id,
            @DefaultValue("voter") String role,
            @DefaultValue("./synod-data") Path dataDir,
            @DefaultValue("stop") String onDamage) {}

    /**
     * Settings of the cluster.
     *
     * @param id the same at all members. Clusters that can reach each other need different ids, which keep their nodes
     *     from voting for each other
     * @param members the members that a new cluster starts with, as {@code 1=host:7172,2=host:7172,3=host:7172}; a
     *     cluster of one if missing. For an observer, or a node that joins later: the nodes that it contacts first
     * @param alone whether a node without data may found a cluster of one. Default: only without a port for other
     *     nodes, and not in the image. Remove it once the cluster has grown
     */
    public record Cluster(
            @DefaultValue("synod") String id, @Nullable List<String> members, @Nullable Boolean alone) {}

    /**
     * Connections between nodes.
     *
     * @param port the port for other nodes. Default: that of this node's entry in the members, else 7172
     * @param address where it listens for other nodes. Default: loopback if this node's entry in the members is on
     *     loopback, else all addresses
     * @param advertised {@code host:port} at which other nodes reach this one, if it is not in the members. A node that
     *     joins needs it; an observer needs it if other observers should learn from it
     * @param sslBundle name of a bundle under {@code spring.ssl.bundle}, for TLS between nodes. Each node needs a
     *     certificate for its host, and all nodes trust the same authority. Without a bundle, connections are not
     *     encrypted
     * @param observerName the DNS name in the certificates of observers; the same at all nodes
     */
    public record Peer(
            @Nullable Integer port,
            @Nullable String address,
            @Nullable String advertised,
            @Nullable String sslBundle,
            @DefaultValue("synod-observer") String observerName) {}

    /**
     * Timing of the consensus.
     *
     * @param heartbeat how often the president sends a heartbeat. Too short wastes CPU; too long delays the detection
     *     of a failure
     * @param patience how long a node waits for a heartbeat before it tries to elect another president. Too short
     *     changes presidents because of a slow disk or a garbage collection; too long leaves the cluster without a
     *     president. While events are large, nodes wait three times as long; while disks are slow, up to
     *     eight times. If elections fail, they wait twice as long each time, up to 16 times
     */
    public record Consensus(
            @DefaultValue("50ms") Duration heartbeat, @DefaultValue("400ms") Duration patience) {}

    /**
     * The database of applications that use Synod without a cluster. With it, this instance is no node, but shares
     * their locks, jobs and events.
     *
     * @param url the applications' {@code spring.datasource.url}; {@code --database URL} for short. This instance is
     *     then no node, and serves the log in that database
     * @param username user of that database
     * @param password password of {@code username}
     * @param schema the applications' {@code synod.client.schema}, if they set it
     */
    public record Database(
            @Nullable String url, @Nullable String username, @Nullable String password, @Nullable String schema) {}

    /**
     * How many of its newest events a topic keeps. The limits apply to the whole cluster: set them to the same values
     * at all nodes.
     *
     * @param perTopic maximum number of events in a topic; the same at all nodes. Default: 10,000
     * @param bytesPerTopic maximum size of a topic's events; the same at all nodes. Default: 16 MiB
     */
    public record Events(@Nullable Integer perTopic, @Nullable DataSize bytesPerTopic) {}

    /**
     * The archive, which keeps events that the topics have deleted. Set it the same at all nodes.
     *
     * @param url {@code h2}: a file in each node's data directory; {@code jdbc:postgresql://host:5432/synod}: a
     *     database that the nodes share. Without it there is no archive, and a topic's oldest events are deleted
     * @param username user of the archive's database, who creates and uses the tables {@code synod_archive_*}
     * @param password password of {@code username}
     * @param clusterRetention how long the archive keeps the cluster's own events, in the topics {@code synod.*}
     * @param retention how long it keeps the events of applications, once all cursors have passed them. Default: for
     *     ever
     * @param minFreeSpace with less free space in the data directory, an archive in a file stops, so that the journal
     *     has room
     */
    public record Archive(
            @Nullable String url,
            @Nullable String username,
            @Nullable String password,
            @DefaultValue("7d") Duration clusterRetention,
            @Nullable Duration retention,
            @DefaultValue("512MB") DataSize minFreeSpace) {}

    /**
     * Who may use this instance.
     *
     * @param callers file that says who may do what over the API; reloaded when it changes. Without it, everyone who
     *     reaches the API may do everything
     * @param open whether this node may listen beyond loopback without authentication. Set {@code true} only if you
     *     trust everyone who can reach it
     * @param hosts names, separated by commas, by which a node on loopback is called besides the local ones:
     *     {@code localhost}, names without a dot, and names below {@code localhost} and {@code internal}. Without
     *     {@code callers}, it refuses requests for other hosts and from web pages of other hosts
     */
    public record Security(
            @Nullable Path callers,
            @DefaultValue("false") boolean open,
            @DefaultValue List<String> hosts,
            @DefaultValue Issuer issuer) {

        /**
         * How a node fetches the keys that verify JWTs. It reads both files again for each request to the issuer.
         *
         * @param authority PEM file with the authorities that may sign the certificate of the issuer of JWTs.
         *     Default: those that Java trusts
         * @param tokenFile file with a bearer token that this node sends to {@code jwk-set-uri}, such as that of its
         *     service account
         */
        public record Issuer(@Nullable Path authority, @Nullable Path tokenFile) {}
    }

    /**
     * Connections of the API's clients.
     *
     * @param maxConnections how many may be open; each stream and long poll needs one. A small heap lowers this
     * @param connectionTimeout how long a client may take to begin its first request, and to take each part of an
     *     answer
     * @param trustedProxies addresses or ranges, such as {@code 10.0.0.0/8}, of the proxies whose header
     *     {@code X-Forwarded-For} names the client in the audit log
     */
    public record Http(
            @DefaultValue("16384") int maxConnections,
            @DefaultValue("10s") Duration connectionTimeout,
            @DefaultValue List<String> trustedProxies) {

        HttpSettings settings() {
            if (maxConnections < 1 || !connectionTimeout.isPositive()) {
                throw new InvalidServerSettingException(
                        "synod.http.max-connections and synod.http.connection-timeout must be above 0");
            }
            try {
                return new HttpSettings(maxConnections, connectionTimeout, new TrustedProxies(trustedProxies));
            } catch (IllegalArgumentException malformed) {
                throw new InvalidServerSettingException("synod.http.trusted-proxies is " + trustedProxies
                        + ". Write addresses or ranges, such as 10.0.0.7 or 10.0.0.0/8, separated by commas");
            }
        }
    }

    /**
     * The audit log: one line of JSON for each request of the API, with the caller, its address, the operation and
     * whether it was allowed.
     *
     * @param file the audit log, or {@code none}. Default: {@code audit/audit.jsonl} in the data directory of a voter
     *     if {@code synod.security.callers} is set, else none
     * @param reads whether the audit log contains reads that were allowed
     * @param size maximum size of all files of the audit log together
     * @param age after which time an old file of the audit log is deleted
     */
    public record Audit(
            @Nullable Path file,
            @DefaultValue("true") boolean reads,
            @DefaultValue("100MB") DataSize size,
            @DefaultValue("90d") Duration age) {

        AuditSettings settings(Optional<Path> directory, boolean hasCallers) {
            var usual = directory.filter(there -> hasCallers).map(there -> there.resolve("audit/audit.jsonl"));
            var written = file == null ? usual : Optional.of(file).filter(path -> !path.equals(Path.of("none")));
            return new AuditSettings(written, reads, size, age);
        }
    }

    /**
     * Protocol traces for the checker of the specification.
     *
     * @param directory where each node writes one line per protocol step. Only for tests: it slows a node down, and the
     *     file grows without limit
     */
    public record Trace(@Nullable Path directory) {}

    /**
     * Traces of requests, by OpenTelemetry.
     *
     * @param endpoint address of a collector of traces, by OTLP over HTTP, such as {@code http://collector:4318}.
     *     Without it, there are none
     * @param probability the share of requests that are recorded, 0 to 1, if the caller has not decided it in the
     *     header {@code traceparent}
     */
    public record Tracing(@Nullable String endpoint, @DefaultValue("0.1") double probability) {}

    /**
     * The journal, which stores votes and decrees.
     *
     * @param type {@code file}: in the data directory; {@code jpa}: in a PostgreSQL database, for nodes without a disk
     * @param url URL of the journal's database, {@code jdbc:postgresql://host:5432/synod}; nodes may share it
     * @param username user of the journal's database, who creates and uses the tables {@code synod_journal_*}
     * @param password password of {@code username}
     * @param onFailover {@code stop}: the node does not start if a standby of its database was promoted, since it may
     *     lack votes; {@code continue}: it starts, which is safe only if the standbys are synchronous
     */
    public record Journal(
            @DefaultValue("file") String type,
            @Nullable String url,
            @Nullable String username,
            @Nullable String password,
            @DefaultValue("stop") String onFailover) {}
}
