package dev.synod.server.journal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskStorageTest {

    private static final int NODES = 5;

    @Test
    void nodesMayCreateTheParentOfTheirDirectoriesTogether(@TempDir Path root) throws Exception {
        var parent = root.resolve("deep/".repeat(20)); // each level is a chance to meet
        var together = new CyclicBarrier(NODES);
        var starts = IntStream.range(0, NODES).<Callable<Path>>mapToObj(node -> () -> {
            var own = parent.resolve("node-" + node);
            together.await();
            new DiskStorage().makeDirectory(own);
            return own;
        });

        try (var threads = Executors.newFixedThreadPool(NODES)) {
            for (var made : threads.invokeAll(starts.toList())) {
                assertThat(made.get()).isDirectory();
            }
        }
    }

    @Test
    void aFileIsNotTakenForADirectory(@TempDir Path root) throws IOException {
        var file = Files.createFile(root.resolve("data"));

        assertThatThrownBy(() -> new DiskStorage().makeDirectory(file)).isInstanceOf(FileAlreadyExistsException.class);
    }
}
