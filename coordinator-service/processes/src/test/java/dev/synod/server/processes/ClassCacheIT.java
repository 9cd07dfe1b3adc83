package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Packaged;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The launcher goes on if a step of its training fails. Then only the cache shows that something is missing. */
@Timeout(120)
@Tag("long")
class ClassCacheIT {

    @Test
    void hasTheClassesOfKeepAlivesSnapshotsAndLargeFrames() throws IOException {
        var command = Packaged.command(Packaged.APPLICATION, List.of("-XX:+PrintSharedArchiveAndExit"), List.of());
        var listing = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (var lines = listing.inputReader().lines()) {
            var words = lines.flatMap(line -> Stream.of(line.split(" ")))
                    .filter(word -> word.startsWith("dev.synod.") || word.startsWith("com.google."))
                    .toList();

            assertThat(words)
                    .contains(
                            "dev.synod.service.SessionService$Lookup",
                            "dev.synod.node.snapshot.SnapshotCodec",
                            "dev.synod.coordination.event.EventCodec",
                            "com.google.protobuf.DescriptorProtos$FileDescriptorProto");
        } finally {
            listing.destroyForcibly();
        }
    }
}
