package dev.synod.helm;

import static java.util.Objects.requireNonNull;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Rendered manifests as Kubernetes understands them. A field, a type or a kind that it does not know is an error. */
record Manifests(List<HasMetadata> all) {

    private static final Pattern BETWEEN = Pattern.compile("(?m)^---\n");

    /** Finds the class of a manifest by its kind. */
    private static final KubernetesSerialization LOOSE = new KubernetesSerialization();

    /** The models swallow what they do not know, by any-setters: here these do not count. */
    private static final ObjectMapper STRICT = YAMLMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .annotationIntrospector(new JacksonAnnotationIntrospector() {
                @Override
                public Boolean hasAnySetter(MapperConfig<?> config, Annotated annotated) {
                    return false;
                }
            })
            .build();

    static Manifests read(String yaml) {
        return new Manifests(BETWEEN.splitAsStream(yaml)
                .filter(text -> text.lines().anyMatch(line -> !line.isBlank() && !line.startsWith("#")))
                .map(Manifests::manifest)
                .toList());
    }

    private static HasMetadata manifest(String text) {
        Object loose = LOOSE.unmarshal(text);
        if (loose instanceof GenericKubernetesResource unknown) {
            throw new IllegalArgumentException("no such kind: " + unknown.getApiVersion() + " " + unknown.getKind());
        }
        return (HasMetadata) STRICT.readValue(text, loose.getClass());
    }

    /** Each by its kind and name, in whatever order they stood. */
    Map<String, HasMetadata> byName() {
        return all.stream().collect(Collectors.toMap(
                manifest -> manifest.getKind() + "/" + manifest.getMetadata().getName(), manifest -> manifest));
    }

    /** The only one of its kind. */
    <T extends HasMetadata> T one(Class<T> kind) {
        var found = of(kind);
        if (found.size() != 1) {
            throw new AssertionError(found.size() + " of " + kind.getSimpleName());
        }
        return found.getFirst();
    }

    /** The containers of the jobs that Helm runs at this moment, in their order. */
    List<Container> jobsAt(String moment) {
        return of(Job.class).stream()
                .filter(job -> List.of(job.getMetadata().getAnnotations().getOrDefault("helm.sh/hook", "").split(","))
                        .contains(moment))
                .map(job -> job.getSpec().getTemplate().getSpec())
                .flatMap(pod -> Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()))
                .toList();
    }

    Deployment deployment(String name) {
        return (Deployment) requireNonNull(byName().get("Deployment/" + name));
    }

    /** What makes the voters' pods the members. */
    Container settling() {
        return deployment("synod-members").getSpec().getTemplate().getSpec().getInitContainers().getFirst();
    }

    PodSpec voter() {
        return one(StatefulSet.class).getSpec().getTemplate().getSpec();
    }

    /** The voters' variables that have a plain value. */
    Map<String, String> settings() {
        return voter().getContainers().getFirst().getEnv().stream()
                .filter(variable -> variable.getValue() != null)
                .collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
    }

    <T extends HasMetadata> List<T> of(Class<T> kind) {
        return all.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
