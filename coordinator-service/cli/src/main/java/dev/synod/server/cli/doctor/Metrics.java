package dev.synod.server.cli.doctor;

import dev.synod.api.Cluster;
import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The metrics of an instance at one moment.
 *
 * @param owner node and cluster as its {@code /actuator/info} names them; empty if the metrics are at the API's port
 * @param values by name; labels are left out
 * @param sentNanos when the request was sent, in {@link System#nanoTime}
 * @param answeredNanos when the answer had come
 */
record Metrics(Optional<JsonNode> owner, Map<String, Double> values, long sentNanos, long answeredNanos) {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final Pattern VALUE = Pattern.compile("(?m)^(\\w+)(?:\\{[^}]*})? ([0-9.E+-]+)$");

    /** Asks an instance, or else another port of its host. Empty if this machine reaches no metrics there. */
    static Optional<Metrics> of(InstanceClient instance, int otherPort) {
        return at(instance, false).or(() -> {
            var other = URI.create("http://" + instance.url().getHost() + ":" + otherPort);
            return at(new InstanceClient(other), true);
        });
    }

    private static Optional<Metrics> at(InstanceClient instance, boolean isOtherPort) {
        try {
            Optional<JsonNode> owner = isOtherPort
                    ? Optional.of(instance.get("/actuator/info", WITHIN).json().path("synod"))
                    : Optional.empty();
            long sent = System.nanoTime();
            var reply = instance.get("/actuator/prometheus", WITHIN);
            long answered = System.nanoTime();
            return reply.ok()
                    ? Optional.of(new Metrics(owner, values(reply.body()), sent, answered))
                    : Optional.empty();
        } catch (IOException unanswered) {
            return Optional.empty();
        }
    }

    private static Map<String, Double> values(String text) {
        var values = new HashMap<String, Double>();
        VALUE.matcher(text).results().forEach(line -> values.put(line.group(1), Double.valueOf(line.group(2))));
        return values;
    }

    /** Whether they are of the node that has answered {@code /v1/cluster} so. One host may have several nodes. */
    boolean areOf(Cluster cluster) {
        return owner.stream().allMatch(named -> named.path("node").asInt(0) == cluster.self()
                && named.path("cluster").asString("").equals(cluster.clusterId()));
    }

    Optional<Double> value(String name) {
        return Optional.ofNullable(values.get(name));
    }
}
