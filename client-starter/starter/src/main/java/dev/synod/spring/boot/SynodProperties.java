package dev.synod.spring.boot;

import dev.synod.client.StartPolicy;
import dev.synod.client.internal.Naming;
import dev.synod.client.internal.Timers;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * Settings of the Synod client.
 *
 * @param mode Where the cluster runs. If not set: database with synod-spring-boot-starter-database, otherwise sidecar.
 *     A test that names no endpoints gets embedded, if that module is there.
 * @param endpoints Nodes of one cluster, as URLs or as host:port, which means https if there is an ssl-bundle.
 *     Requests go to the first. If one does not answer, they go to the next, and stay there.
 * @param process Name of this instance in sessions. If not set: spring.application.name, the host name
 *     and the process id.
 * @param ttl How long the cluster keeps this instance's session, and its locks and leads, without hearing from it.
 *     Between 1s and 24h.
 * @param start What the application does at start-up if no node answers.
 * @param startTimeout How long the start-up waits for a session, unless "start" is "lazy". Also how long the
 *     first locks wait for the first attempt to open it, even if their own wait is shorter.
 * @param token Token that identifies this application to the cluster. Prefer a file: see token-file.
 * @param tokenFile File with the token. It is read again for each request, so it can be replaced at any time. While it
 *     holds no valid token, the last one is used.
 * @param sslBundle Name of the SSL bundle for https: the certificates to trust and, optionally, this application's own.
 * @param leaderWait How long leader-only methods that are called while the application starts wait until the cluster
 *     has said who leads. After that time they are skipped. Partitioned methods wait as long for their keys.
 * @param drainTimeout How long a shutdown waits for running calls: first for leader-only methods, then for calls under
 *     locks and for scheduled runs. Calls that take longer keep their locks and leads until they or the JVM end.
 * @param onceWait How long Jobs.once waits for the outcome of another call that runs the task. If not set: a minute
 *     longer than the ttl, so that it outlasts the session of an instance that has died.
 * @param namespace Prefix for the names of this application's jobs, elections and ShedLock locks. Set or change it only
 *     while no instance runs without it. Other locks, topics and listeners keep their names.
 * @param sharedNames Jobs, elections and ShedLock names that other applications may use too; * stands for any text.
 *     Otherwise the application that comes second is refused.
 * @param instances How many instances of this application may run at once. It matters only in embedded mode, and with
 *     a database in memory or in an H2 file.
 */
@ConfigurationProperties("synod.client")
public record SynodProperties(
        Mode mode,
        @DefaultValue("http://localhost:7171") List<String> endpoints,
        @Nullable String process,
        @DefaultValue("10s") Duration ttl,
        @DefaultValue("wait") StartPolicy start,
        @DefaultValue("10s") Duration startTimeout,
        @Nullable String token,
        @Nullable Path tokenFile,
        @Nullable String sslBundle,
        @DefaultValue("10s") Duration leaderWait,
        @DefaultValue("10s") Duration drainTimeout,
        Duration onceWait,
        @Nullable String namespace,
        @DefaultValue List<String> sharedNames,
        @DefaultValue("several") Instances instances) {

    private static final Set<String> SCHEMES = Set.of("http", "https");

    /** An address whose host is a plain name, with the underscores that Docker Compose and Swarm put there. */
    private static final Pattern PARTS = Pattern.compile("https?://(?<host>[A-Za-z0-9._-]+)(:[0-9]+)?(/.*)?");

    /** An address without a scheme needs its port: a text without both may be the token, put there by mistake. */
    private static final Pattern HOST_AND_PORT = Pattern.compile("([\\w.-]+|\\[[0-9a-fA-F:]+]):[0-9]+/?");

    /** As the cluster allows it. */
    private static final Pattern PROCESS = Pattern.compile("(?!synod\\.)[A-Za-z0-9][A-Za-z0-9._:-]{0,199}");

    private static final Pattern NAMESPACE = Pattern.compile("(?!synod(\\.|$))[A-Za-z0-9][A-Za-z0-9._:-]{0,49}");

    private static final int LAST_PORT = 65_535;
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofHours(24);

    public SynodProperties {
        mode = Objects.requireNonNullElseGet(mode, () -> DatabaseStarter.isPresent() ? Mode.DATABASE : Mode.SIDECAR);
        if (ttl.compareTo(SHORTEST) < 0 || ttl.compareTo(LONGEST) > 0) {
            throw new InvalidSettingException(
                    "synod.client.ttl is " + ttl + ", but must be between 1s and 24h",
                    "Set synod.client.ttl to a duration between 1s and 24h, such as 10s.");
        }
        if (endpoints.isEmpty()) {
            throw new InvalidSettingException(
                    "synod.client.endpoints is empty",
                    "Set it to at least one coordinator, such as http://localhost:7171, or remove the setting.");
        }
        var scheme = sslBundle == null ? "http://" : "https://";
        endpoints = endpoints.stream()
                .map(String::strip)
                .map(text -> HOST_AND_PORT.matcher(text).matches() ? scheme + text : text)
                .toList();
        endpoints.forEach(endpoint -> requireValidPort(address(endpoint)));
        if (process != null && !PROCESS.matcher(process).matches()) {
            throw new InvalidSettingException(
                    "synod.client.process is '" + process + "', which the cluster does not allow as a name",
                    "Use letters, digits and . _ : - only, at most 200. Begin with a letter or a digit, but not with "
                            + "'synod.'.");
        }
        onceWait = Timers.finite(Objects.requireNonNullElse(onceWait, ttl.plusMinutes(1)));
        if (Stream.of(startTimeout, leaderWait, drainTimeout, onceWait).anyMatch(Duration::isNegative)) {
            throw new InvalidSettingException(
                    "synod.client.start-timeout, synod.client.leader-wait, synod.client.drain-timeout or"
                            + " synod.client.once-wait is negative",
                    "Set it to 0s or more.");
        }
        if (token != null && tokenFile != null) {
            throw new InvalidSettingException(
                    "synod.client.token and synod.client.token-file are both set", "Remove one of them.");
        }
        namespace = namespace == null || namespace.isBlank() ? null : requireNamespace(namespace.strip());
        sharedNames = sharedNames.stream().map(String::strip).toList();
        startTimeout = Timers.finite(startTimeout);
        leaderWait = Timers.finite(leaderWait);
        drainTimeout = Timers.finite(drainTimeout);
    }

    private static String requireNamespace(String namespace) {
        if (!NAMESPACE.matcher(namespace).matches()) {
            throw new InvalidSettingException(
                    "synod.client.namespace is '" + namespace + "', which cannot begin a name in the cluster",
                    "Use letters, digits and . _ : - only, at most 50. Begin with a letter or a digit. 'synod' is"
                            + " reserved.");
        }
        return namespace;
    }

    /**
     * How this application names its jobs and elections.
     *
     * @hidden
     */
    public Naming naming(Environment environment) {
        var application = environment.getProperty("spring.application.name", "").strip();
        return new Naming(
                Optional.of(application).filter(name -> !name.isEmpty()), Optional.ofNullable(namespace), sharedNames);
    }

    /** The endpoints as addresses. */
    public List<URI> addresses() {
        return endpoints.stream().map(SynodProperties::address).toList();
    }

    /**
     * Reads one endpoint. The messages do not quote a text that is no address, as Spring's would: it may contain a
     * password, or be the token itself, put there by mistake.
     */
    private static URI address(String text) {
        var setting = "synod.client.endpoints contains ";
        if (text.contains("@") || text.contains("?") || text.contains("#")) {
            throw new InvalidSettingException(
                    setting + "a user name or password, or a part that begins with ? or #",
                    "Remove it. Use synod.client.token-file to identify this application to Synod.");
        }
        var address = PARTS.matcher(text);
        if (address.matches() && address.group("host").contains("_")) {
            throw new InvalidSettingException(
                    setting + "the host name " + address.group("host") + ", but Java allows no underscore in it",
                    "Give the coordinator an alias without one, such as "
                            + address.group("host").replace('_', '-') + ", and use that.");
        }
        try {
            var read = URI.create(text);
            if (read.getHost() != null && SCHEMES.contains(String.valueOf(read.getScheme()))) {
                return read;
            }
        } catch (IllegalArgumentException quoting) {
            // Its message has the text.
        }
        throw new InvalidSettingException(
                setting + "a text that is not the address of a coordinator",
                "Write it like http://localhost:7171. Separate several addresses by commas.");
    }

    private static void requireValidPort(URI address) {
        if (address.getPort() == 0 || address.getPort() > LAST_PORT) {
            throw new InvalidSettingException(
                    "synod.client.endpoints contains a port that is not between 1 and " + LAST_PORT,
                    "Use the coordinator's server.port, which is 7171 by default.");
        }
    }

    /** Leaves out the token. */
    @Override
    public String toString() {
        return "synod.client of " + mode + " at " + endpoints;
    }

    /** How many instances of an application may run at once. */
    public enum Instances {
        /** Never two, not even during a deployment. */
        ONE,
        /** Any number, so these do not start on a cloud platform, nor an H2 file in a container. */
        SEVERAL
    }

    /** Where the cluster runs. */
    public enum Mode {
        /** Outside the application: the nodes at the addresses in synod.client.endpoints. */
        SIDECAR,
        /** In the application's database, which orders the commands of all instances. There is no server. */
        DATABASE,
        /** In the application's own JVM, as a cluster of one node in memory: for development and tests. */
        EMBEDDED,
        /** Nowhere: annotated methods run as if they had no annotation. */
        DISABLED
    }
}
