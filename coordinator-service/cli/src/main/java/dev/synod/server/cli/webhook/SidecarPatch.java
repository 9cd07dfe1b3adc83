package dev.synod.server.cli.webhook;

import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds the sidecar to a pod, as a JSON patch (RFC 6902). It changes nothing that the pod already has by the same name,
 * so a second request for the same pod gets an empty patch.
 */
final class SidecarPatch {

    private static final String BEFORE = "initContainers";
    private static final String APPLICATION = "containers";
    private static final String VOLUMES = "volumes";
    private static final String ENVIRONMENT = "env";

    private final JsonNode spec;
    private final ObjectNode sidecar;

    /**
     * Does not change {@code spec}.
     *
     * @param spec the pod's
     * @param sidecar its {@code initContainers} and {@code volumes}, and {@code env} for the application's containers
     */
    SidecarPatch(JsonNode spec, ObjectNode sidecar) {
        this.spec = spec;
        this.sidecar = sidecar;
    }

    ArrayNode patch() throws NotInjectedException {
        refuseWhatWouldNotStart();
        var whole = (ObjectNode) spec.deepCopy();
        otherContainers(whole).forEach(container -> complete((ObjectNode) container, ENVIRONMENT));
        if (spec.has("resources")) { // they limit the sum of all containers
            sidecar.path(BEFORE).forEach(container -> ((ObjectNode) container).remove("resources"));
        }
        complete(whole, BEFORE);
        complete(whole, VOLUMES);
        return difference(whole);
    }

    /** All containers except the sidecar. */
    private List<JsonNode> otherContainers(JsonNode pod) {
        return Stream.of(BEFORE, APPLICATION)
                .flatMap(list -> pod.path(list).valueStream())
                .filter(container -> !isNamedIn(sidecar.path(BEFORE), container))
                .toList();
    }

    private void refuseWhatWouldNotStart() throws NotInjectedException {
        if (!spec.path(APPLICATION).isArray() || !hasOnlyObjects()) {
            throw new NotInjectedException("this version does not know the form of its spec");
        }
        if (spec.path("hostNetwork").asBoolean(false)) {
            throw new NotInjectedException(
                    "it uses its host's network, so every process of the host could use the sidecar."
                    + " Name the cluster's own service in SYNOD_CLIENT_ENDPOINTS");
        }
        if (spec.path("os").path("name").asString("").equals("windows")) {
            throw new NotInjectedException("it is for Windows, but the sidecar's image is for Linux");
        }
        for (var container : spec.path(APPLICATION)) {
            if (isNamedIn(sidecar.path(BEFORE), container)) {
                throw new NotInjectedException(
                        "its container '" + name(container) + "' has the sidecar's name. Rename it");
            }
        }
        for (var container : otherContainers(spec)) {
            refuseSamePort(container, "SERVER_PORT", "Give the sidecar another one with synod.dev/port");
            refuseSamePort(container, "MANAGEMENT_SERVER_PORT", "Move the application's port");
        }
    }

    /** The sidecar starts first, so it would take the port away from the application. */
    private void refuseSamePort(JsonNode container, String variable, String remedy) throws NotInjectedException {
        var declared = container.path("ports").valueStream()
                .filter(port -> port.path("protocol").asString("TCP").equals("TCP"))
                .map(port -> port.path("containerPort").toString())
                .toList();
        for (var entry : sidecar.path(BEFORE).path(0).path(ENVIRONMENT)) {
            var port = entry.path("value").asString("");
            if (name(entry).equals(variable) && declared.contains(port)) {
                throw new NotInjectedException(
                        "its container '" + name(container) + "' has the sidecar's port " + port + ". " + remedy);
            }
        }
    }

    private boolean hasOnlyObjects() {
        return List.of(BEFORE, APPLICATION, VOLUMES).stream()
                .flatMap(list -> spec.path(list).valueStream())
                .allMatch(JsonNode::isObject);
    }

    /**
     * Inserts new items at the beginning: the sidecar must start before other init containers, and other variables may
     * refer to the new ones.
     */
    private void complete(ObjectNode owner, String list) {
        var there = owner.path(list);
        var missing = sidecar.path(list).valueStream().filter(item -> !isNamedIn(there, item)).toList();
        if (!missing.isEmpty()) {
            owner.set(list, owner.arrayNode().addAll(missing).addAll(there.valueStream().toList()));
        }
    }

    /** The operation "add" replaces a member that exists (section 4.1). */
    private ArrayNode difference(ObjectNode whole) {
        var patch = JsonNodeFactory.instance.arrayNode();
        for (var list : List.of(BEFORE, APPLICATION, VOLUMES)) {
            if (!whole.path(list).equals(spec.path(list))) {
                patch.addObject().put("op", "add").put("path", "/spec/" + list).set("value", whole.path(list));
            }
        }
        return patch;
    }

    private static boolean isNamedIn(JsonNode list, JsonNode item) {
        return list.valueStream().anyMatch(other -> name(other).equals(name(item)));
    }

    private static String name(JsonNode item) {
        return item.path("name").asString("");
    }
}
