package dev.synod.server.cli.webhook;

import dev.synod.server.cli.output.Terminal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Answers AdmissionReview v1 requests of Kubernetes. It admits every pod: with a sidecar, or with a warning that says
 * why there is none. An application without its coordinator reports that itself, but a pod that may not start is an
 * outage.
 *
 * @param warnings also logged here, since a controller that creates pods shows warnings to nobody
 */
record AdmissionReview(SidecarTemplates sidecars, Consumer<String> warnings) {

    private static final String VERSION = "admission.k8s.io/v1";
    private static final int LONGEST_TEXT = 1_000;

    /** The answer; empty if the request is not a review. */
    Optional<JsonNode> answer(JsonNode review) {
        var request = review.path("request");
        if (!review.path("apiVersion").asString("").equals(VERSION) || !request.path("uid").isString()) {
            return Optional.empty();
        }
        var answer = JsonNodeFactory.instance.objectNode();
        answer.put("apiVersion", VERSION).put("kind", "AdmissionReview").set("response", response(request));
        return Optional.of(answer);
    }

    private ObjectNode response(JsonNode request) {
        var response = JsonNodeFactory.instance.objectNode();
        response.put("uid", request.path("uid").asString()).put("allowed", true);
        try {
            var patch = patch(request);
            if (!patch.isEmpty()) {
                var bytes = patch.toString().getBytes(StandardCharsets.UTF_8);
                response.put("patchType", "JSONPatch").put("patch", Base64.getEncoder().encodeToString(bytes));
            }
        } catch (NotInjectedException why) {
            var reason = printable(String.valueOf(why.getMessage()));
            response.putArray("warnings").add("synod: no sidecar for this pod: " + reason);
            warnings.accept("namespace=" + printable(request.path("namespace").asString("")) + " pod="
                    + printable(name(request)) + " has no sidecar: " + reason);
        }
        return response;
    }

    private ArrayNode patch(JsonNode request) throws NotInjectedException {
        var kind = request.path("kind").path("kind").asString("");
        var operation = request.path("operation").asString("");
        if (!kind.equals("Pod") || !operation.equals("CREATE")) {
            throw new NotInjectedException(
                    "the request is " + operation + " of " + kind + ", but only a new pod can get a sidecar");
        }
        var pod = request.path("object");
        var metadata = pod.path("metadata");
        return metadata.path("labels").path("synod.dev/inject").asString("").equals("true")
                ? new SidecarPatch(pod.path("spec"), sidecars.with(metadata.path("annotations"))).patch()
                : JsonNodeFactory.instance.arrayNode();
    }

    /** The creator of a pod chooses these texts. */
    private static String printable(String text) {
        return Terminal.printable(StringUtils.truncate(text, LONGEST_TEXT));
    }

    /** The pod's name. A controller's pod has only the beginning of one. */
    private static String name(JsonNode request) {
        var metadata = request.path("object").path("metadata");
        return metadata.path("name").asString(metadata.path("generateName").asString(""));
    }
}
