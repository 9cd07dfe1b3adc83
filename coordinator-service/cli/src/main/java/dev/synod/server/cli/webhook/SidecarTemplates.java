package dev.synod.server.cli.webhook;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sidecars' definitions, one file per cluster, rendered by the chart's template {@code synod.sidecar}. They are
 * read for each pod, so that changes take effect at once.
 *
 * @param directory contains files named {@code CLUSTER.yaml}
 * @param standard the cluster for pods that name none
 */
record SidecarTemplates(Path directory, String standard) {

    private static final String ANNOTATION = "synod.dev/";
    private static final String ENDING = ".yaml";
    private static final Pattern MEMORY = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)(|k|M|G|Ki|Mi|Gi)");
    private static final Map<String, Integer> BYTES = Map.of(
            "", 1, "k", 1_000, "M", 1_000_000, "G", 1_000_000_000, "Ki", 1 << 10, "Mi", 1 << 20, "Gi", 1 << 30);

    /** With less, the sidecar never starts, and so neither does its pod. For Kubernetes, 512m is half a byte. */
    private static final int LEAST_MEMORY = 64 << 20;

    private static final Pattern CPU = Pattern.compile("[0-9]+(\\.[0-9]+)?m?");
    private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");

    /** The sidecar does not run as root. */
    private static final int FIRST_PORT = 1024;

    private static final int LAST_PORT = 65_535;
    private static final int HEALTH_PORT = 7173;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** A copy of the sidecar, with the changes that the pod's annotations ask for. */
    ObjectNode with(JsonNode annotations) throws NotInjectedException {
        var sidecar = ofCluster(annotation(annotations, "cluster").orElse(standard));
        annotation(annotations, "port", SidecarTemplates::isPort, "write a port number from 1024 on, but not 7173")
                .ifPresent(number -> listen(sidecar, number));
        annotation(annotations, "memory", SidecarTemplates::isEnoughMemory, "write for example 256Mi, at least 64Mi")
                .ifPresent(quantity -> allot(sidecar, "memory", quantity));
        annotation(annotations, "cpu", CPU.asMatchPredicate(), "write for example 100m")
                .ifPresent(quantity -> allot(sidecar, "cpu", quantity));
        return sidecar;
    }

    private static boolean isEnoughMemory(String text) {
        var quantity = MEMORY.matcher(text);
        return quantity.matches()
                && Double.parseDouble(quantity.group(1)) * BYTES.getOrDefault(quantity.group(2), 0) >= LEAST_MEMORY;
    }

    private static boolean isPort(String text) {
        int port = PORT.matcher(text).matches() ? Integer.parseInt(text) : 0;
        return port >= FIRST_PORT && port <= LAST_PORT && port != HEALTH_PORT;
    }

    /** The files by cluster name. */
    Map<String, Path> files() throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException(directory + " is not a directory. It must contain a file CLUSTER.yaml for each "
                    + "cluster");
        }
        var files = new TreeMap<String, Path>();
        try (var listing = Files.newDirectoryStream(directory, "*" + ENDING)) {
            for (var file : listing) {
                var name = file.getFileName().toString();
                files.put(name.substring(0, name.length() - ENDING.length()), file);
            }
        }
        return files;
    }

    private ObjectNode ofCluster(String cluster) throws NotInjectedException {
        try {
            var file = files().get(cluster);
            if (file == null) {
                throw new NotInjectedException(
                        "there is no cluster '" + cluster + "', only " + files().keySet() + ". Correct "
                        + ANNOTATION + "cluster");
            }
            if (JSON.valueToTree(new Yaml().load(Files.readString(file))) instanceof ObjectNode sidecar) {
                return sidecar;
            }
            throw new NotInjectedException("the webhook's file " + file.getFileName() + " does not describe a sidecar");
        } catch (IOException | YAMLException unreadable) {
            throw new NotInjectedException("the webhook cannot read its files: " + unreadable.getMessage());
        }
    }

    /** Sets the port of the sidecar's API, and the URL for the application. */
    private static void listen(ObjectNode sidecar, String port) {
        sidecar.path("initContainers").forEach(container -> tell(container, "SERVER_PORT", port));
        tell(sidecar, "SYNOD_CLIENT_ENDPOINTS", "http://localhost:" + port);
    }

    private static void tell(JsonNode owner, String variable, String value) {
        owner.path("env").valueStream()
                .filter(entry -> entry.path("name").asString("").equals(variable))
                .forEach(entry -> ((ObjectNode) entry).put("value", value));
    }

    /** Sets a resource's request, and its limit if there is one. */
    private static void allot(ObjectNode sidecar, String resource, String quantity) {
        sidecar.path("initContainers").valueStream()
                .flatMap(container -> container.path("resources").valueStream())
                .filter(resources -> resources.has(resource))
                .forEach(resources -> ((ObjectNode) resources).put(resource, quantity));
    }

    private static Optional<String> annotation(JsonNode annotations, String name) {
        return annotations.path(ANNOTATION + name).asStringOpt();
    }

    private static Optional<String> annotation(JsonNode annotations, String name, Predicate<String> form, String remedy)
            throws NotInjectedException {
        var written = annotation(annotations, name);
        if (written.isPresent() && !form.test(written.get())) {
            throw new NotInjectedException(ANNOTATION + name + " is '" + written.get() + "': " + remedy);
        }
        return written;
    }
}
