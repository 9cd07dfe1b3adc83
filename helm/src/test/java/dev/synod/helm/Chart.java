package dev.synod.helm;

import static java.util.Objects.requireNonNull;

import com.marcnuri.helm.Helm;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The chart as Helm renders it. */
final class Chart {

    static final Path FOLDER = Path.of("synod");

    /** Whether files that are made from others are written, rather than compared. */
    static final boolean WRITES = Boolean.getBoolean("synod.write");

    private static final Path SCENARIOS = Path.of("src", "test", "scenarios");

    /** The library keeps hooks to itself, so it renders a copy in which they look like any other manifest. */
    private static final String HOOK = "helm.sh/hook";

    private static final String SHOWN_HOOK = "shown.helm.sh/hook";
    private static final Path COPY = copied(Path.of("target", "chart", "synod"));

    private Chart() {}

    /** All manifests of the release {@code synod} in the namespace {@code shop}, with more values than a scenario's. */
    static String rendered(String scenario, Map<String, ?> more) {
        return rendered(COPY, "synod", scenario, more);
    }

    static String renderedAs(String release, String scenario) {
        return rendered(COPY, release, scenario, Map.of());
    }

    private static String rendered(Path folder, String release, String scenario, Map<String, ?> more) {
        Cluster.isThere();
        var command = new Helm(folder)
                .template()
                .withName(release)
                .withNamespace("shop")
                .withKubeVersion("1.35")
                .withValuesFile(valuesOf(scenario));
        more.forEach(command::set);
        return command.call().replace(SHOWN_HOOK, HOOK);
    }

    static String rendered(String scenario) {
        return rendered(scenario, Map.of());
    }

    /** What Helm prints after an install. The library keeps that to itself, so here a manifest contains it. */
    static String notes(String scenario) {
        var manifest = """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: notes}
                data:
                  notes: |
                {{ include (print .Template.BasePath "/NOTES.txt") . | indent 4 }}
                """;
        var copy = copied(Path.of("target", "notes", "synod"));
        write(copy.resolve("templates/notes.yaml"), manifest);
        var notes = requireNonNull(
                Manifests.read(rendered(copy, "synod", scenario, Map.of())).byName().get("ConfigMap/notes"));
        return requireNonNull(((ConfigMap) notes).getData().get("notes"));
    }

    /** Values as on a command line, with blanks between them: {@code voters.count=5 voters.apart=false}. */
    static Map<String, String> values(String text) {
        return Stream.of(text.split(" "))
                .filter(value -> !value.isEmpty())
                .map(value -> value.split("=", 2))
                .collect(Collectors.toMap(value -> value[0], value -> value[1]));
    }

    /** Their names; each is a file of values. */
    static Stream<String> scenarios() {
        return files(SCENARIOS).map(file -> file.getFileName().toString().replace(".yaml", ""));
    }

    static Path valuesOf(String scenario) {
        return SCENARIOS.resolve(scenario + ".yaml");
    }

    /** The text of a file; empty where it is not there. */
    static String text(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void write(Path file, String text) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path copied(Path to) {
        if (Files.exists(to)) {
            files(to).forEach(file -> file.toFile().delete()); // the chart may have lost a template
        }
        files(FOLDER).forEach(file ->
                write(to.resolve(FOLDER.relativize(file)), text(file).replace(HOOK, SHOWN_HOOK)));
        return to;
    }

    private static Stream<Path> files(Path folder) {
        try (var paths = Files.walk(folder)) {
            return paths.filter(Files::isRegularFile).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
