package dev.synod.testreport;

import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The checkout that the tests run in. */
public final class Repository {

    private static final Set<String> NOT_OURS =
            Set.of(".git", "target", "synod-data", "states", ".idea", ".vscode", ".settings", "node_modules");

    private final Path root;

    private Repository(Path root) {
        this.root = root;
    }

    /** Found upwards from where the tests run: the folder with the launcher. */
    public static Repository here() {
        for (var folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
            if (Files.isRegularFile(folder.resolve("synod")) && Files.isRegularFile(folder.resolve("pom.xml"))) {
                return new Repository(folder);
            }
        }
        throw new IllegalStateException("no launcher above " + Path.of("").toAbsolutePath());
    }

    public Path root() {
        return root;
    }

    /** All that is not built, fetched or stored by a run, by path from the root. */
    public List<Path> files() throws IOException {
        var files = new TreeSet<Path>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return NOT_OURS.contains(String.valueOf(folder.getFileName()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (!file.endsWith(".git")) { // a linked working tree has a file of this name
                    files.add(root.relativize(file));
                }
                return FileVisitResult.CONTINUE;
            }

            // A JVM to which another attaches has a file in its folder for a moment.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
        return List.copyOf(files);
    }

    public Stream<Path> java() throws IOException {
        return files().stream().filter(path -> path.toString().endsWith(".java"));
    }

    /** The text of a file; empty where it is none. */
    public Optional<String> text(Path path) throws IOException {
        try {
            return Optional.of(Files.readString(root.resolve(path)));
        } catch (MalformedInputException binary) {
            return Optional.empty();
        }
    }

    /** The texts of the files under a folder whose names end so, joined. */
    public String textUnder(String folder, String... endings) throws IOException {
        var all = new StringBuilder();
        for (var path : files()) {
            if (path.startsWith(folder) && Stream.of(endings).anyMatch(path.toString()::endsWith)) {
                all.append(text(path).orElse("")).append('\n');
            }
        }
        return all.toString();
    }
}
