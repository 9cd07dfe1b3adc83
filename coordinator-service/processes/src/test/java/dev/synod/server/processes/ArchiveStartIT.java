package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What of an archive starts in an instance's process, by the JVM's own account of the classes that it loads. */
@Tag("long")
@Timeout(180)
class ArchiveStartIT {

    private static final List<String> LIBRARIES = List.of(
            " org.hibernate.engine.", " org.flywaydb.", " com.zaxxer.", " org.h2.");

    @TempDir
    Path directory;

    @Test
    void withoutAnArchiveNothingOfHibernateIsLoaded() {
        assertThat(classesLoadedUntil(" dev.synod.server.wiring.ArchiveAbsence$$Lambda"))
                .noneMatch(line -> LIBRARIES.stream().anyMatch(line::contains))
                .noneMatch(line -> line.contains(" dev.synod.server.archive.ArchiveWriter "));
    }

    @Test
    void withOneItIs() {
        var loaded = classesLoadedUntil(" org.hibernate.engine.", "--synod.archive.url=h2");

        assertThat(LIBRARIES).allSatisfy(library -> assertThat(loaded).anyMatch(line -> line.contains(library)));
        assertThat(loaded).noneMatch(line -> line.contains(" dev.synod.server.wiring.ArchiveAbsence$$Lambda"));
        assertThat(directory.resolve("data").resolve("archive.mv.db")).exists();
    }

    /** Starts an instance that publishes an event, and waits until it has loaded that too. */
    private List<String> classesLoadedUntil(String last, String... settings) {
        var log = directory.resolve("classes.log");
        // A cache of classes would load some that nobody asks for.
        var options = List.of("-XX:AOTMode=off", "-Xlog:class+load:file=" + log + "::filecount=0");
        int port = Ports.free();
        var all = new ArrayList<>(List.of(settings));
        all.add("--server.port=" + port);
        all.add("--synod.node.data-dir=" + directory.resolve("data"));
        try (var instance = new InstanceProcess(directory.resolve("output.log"), port, options, all).start()) {
            publish(instance.awaitReady(ClusterOfProcesses.START));
            Await.until("loaded" + last, ClusterOfProcesses.START, () -> loaded(log).stream()
                    .anyMatch(line -> line.contains(last)));
            instance.kill();
            return loaded(log);
        }
    }

    private static void publish(InstanceProcess instance) {
        var session = instance.post("/v1/sessions", "{\"process\":\"p\"}").text("id");
        var event = "{\"session\":\"" + session + "\",\"type\":\"placed\"}";
        assertThat(instance.post("/v1/topics/orders/events", event).status()).isEqualTo(201);
    }

    private static List<String> loaded(Path log) {
        try {
            return Files.exists(log) ? Files.readAllLines(log) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
