package dev.synod.spring.database;

import dev.synod.testreport.Await;
import dev.synod.testreport.ChildProcess;
import dev.synod.testreport.Jvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An application with a {@link TenantWorker}: a process, or a context in this JVM. */
final class TenantInstance {

    private final Path notes;
    private final String url;
    private final List<String> settings;
    private @Nullable Process process;
    private @Nullable Branch branch;

    /** One line of the worker's file. */
    record Note(String what, String tenant, long number) {}

    TenantInstance(Path notes, String url, List<String> settings) throws IOException {
        this.notes = Files.writeString(notes, "");
        this.url = url;
        var own = Stream.of("worker.notes=" + notes, "synod.client.process=" + notes.getFileName());
        this.settings = Stream.concat(settings.stream(), own).toList();
        Files.deleteIfExists(TenantWorker.halt(notes));
    }

    TenantInstance startProcess() throws IOException {
        process = Jvm.with("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m")
                .running(TenantWorker.class, Stream.concat(Stream.of(url), settings.stream()).toArray(String[]::new))
                .redirectErrorStream(true)
                .redirectOutput(Path.of(notes + ".log").toFile())
                .start();
        return this;
    }

    TenantInstance startHere() {
        branch = Branch.start(url, List.of(TenantWorker.class), settings.toArray(String[]::new));
        return this;
    }

    private Stream<Note> notes() {
        try {
            var text = Files.readString(notes);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .map(words -> new Note(words[0], words[1], Long.parseLong(words[2])));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Note> notes(String what) {
        return notes().filter(note -> note.what.equals(what)).toList();
    }

    /** The keys that its listener has now. */
    Set<String> owned() {
        var owned = new TreeSet<String>();
        notes().forEach(note -> {
            if (note.what.equals("assigned")) {
                owned.add(note.tenant);
            } else if (note.what.equals("revoked")) {
                owned.remove(note.tenant);
            }
        });
        return owned;
    }

    /** Stops the process in a call, between its read and its write. Returns the key, with its token. */
    Note haltInACall() throws IOException {
        int before = notes("halted").size();
        Files.createFile(TenantWorker.halt(notes));
        Await.eventually("it halts", () -> notes("halted").size() > before);
        return notes("halted").getLast();
    }

    String log() throws IOException {
        return Files.readString(Path.of(notes + ".log"));
    }

    void signal(String name) {
        ChildProcess.signal(Objects.requireNonNull(process), name);
    }

    /** Shuts down in order. */
    void stop() {
        if (process != null) {
            process.toHandle().destroy(); // Process.destroy would close its input too
            process.onExit().join();
        }
        end();
    }

    /** Kills a process, or closes a context. */
    void end() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
        if (branch != null) {
            branch.close();
        }
    }
}
