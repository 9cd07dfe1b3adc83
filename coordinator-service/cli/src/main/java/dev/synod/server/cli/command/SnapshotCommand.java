package dev.synod.server.cli.command;

import dev.synod.server.cli.process.ExitCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Saves the cluster's whole state as a file. */
@Command(
        name = "snapshot",
        description = "Saves the cluster's whole state to a file, as a backup. synod restore creates a new cluster "
                + "from it.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:the file is complete and on disk",
            " 1:the snapshot is incomplete or empty, or the file cannot be written or must not be replaced",
            "69:no instance answered",
            "77:the instance refused"
        },
        footer = {
            "",
            "Examples:",
            "  synod snapshot backup.snapshot",
            "  synod snapshot --dated --keep 14 /backups",
            "  synod snapshot --database jdbc:postgresql://db:5432/shop --seal last.snapshot"
        })
public final class SnapshotCommand extends InstanceCommand {

    private static final Duration WITHIN = Duration.ofSeconds(90);
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern DATED = Pattern.compile("synod-[0-9]{8}T[0-9]{6}Z\\.snapshot");

    private final SnapshotTools backups;

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "the file to write; a backup is replaced only by one of the same cluster that is not older")
    private Path file = Path.of("synod.snapshot");

    @Option(
            names = "--dated",
            description = "takes FILE as a directory, and writes a file such as synod-20270108T031500Z.snapshot there")
    private boolean isDated;

    @Option(
            names = "--keep",
            paramLabel = "COUNT",
            description = "with --dated: then deletes all but the newest COUNT dated backups of this cluster")
    private @Nullable Integer keep;

    @Option(
            names = "--database",
            paramLabel = "URL",
            description = "reads the state from the database of applications without a cluster, by its JDBC URL, with"
                    + " SYNOD_SHAREDLOG_USERNAME, SYNOD_SHAREDLOG_PASSWORD and SYNOD_SHAREDLOG_SCHEMA")
    private @Nullable String database;

    @Option(
            names = "--seal",
            description = "with --database: ends its log for good, to move to a cluster. Running applications then wait"
                    + " for their synod.client.endpoints, so set these first. A repetition gives the same file")
    private boolean isSealing;

    public SnapshotCommand(SnapshotTools backups) {
        this.backups = backups;
    }

    @Override
    public Integer call() throws IOException {
        if (keep != null && (keep < 1 || !isDated)) {
            throw new ParameterException(spec().commandLine(), "--keep needs --dated, and a count of 1 or more");
        }
        if (isSealing && database == null) {
            throw new ParameterException(spec().commandLine(), "--seal needs --database");
        }
        if (isDated) {
            if (!Files.isDirectory(file)) {
                return failed(file + " is not a directory. With --dated, name one that exists");
            }
            file = file.resolve("synod-" + DATE.format(Instant.now()) + ".snapshot");
        }
        if (Files.isDirectory(file)) {
            var example = file.resolve("synod.snapshot");
            return failed(file + " is a directory. Name a file, such as " + example);
        }
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(file)) {
            return failed(file + " is not a regular file. Name a file, and copy it from there");
        }
        if (isSealing && !Files.isWritable(file.toAbsolutePath().resolveSibling("."))) {
            return failed(file + " cannot be written, so the log is not sealed. Check its directory");
        }
        try {
            return save(database == null ? download() : backups.take(new SnapshotTools.Log(database, isSealing)));
        } catch (SnapshotTools.Refusal notTaken) {
            return failed(String.valueOf(notTaken.getMessage()));
        }
    }

    private int save(byte[] snapshot) {
        if (isSealing) {
            out().println("The log is sealed, and applications wait for the cluster. Run synod restore for each node.");
        }
        try {
            long through = backups.check(snapshot);
            if (through == 0) {
                return failed("this instance has no state yet, so nothing was saved. Give --url a voter that has its"
                        + " data; synod status shows them");
            }
            backups.checkReplacement(file, snapshot);
            write(file, snapshot);
            out().println(
                    "%s: %d bytes, the state through slot %d".formatted(file, snapshot.length, through));
            return keep == null ? 0 : deleteOldest(keep, snapshot);
        } catch (SnapshotTools.Refusal notWhole) {
            return failed(String.valueOf(notWhole.getMessage()));
        } catch (NoSuchFileException missing) {
            return failed(file + " cannot be written: its directory does not exist. Create it first");
        } catch (IOException unwritable) {
            return failed(file + " cannot be written: " + unwritable);
        }
    }

    private byte[] download() throws IOException, SnapshotTools.Refusal {
        var download = instance().download("/v1/cluster/snapshot", WITHIN);
        if (!download.ok()) {
            throw download.reply().refusal();
        }
        if (!download.digest().equals(Optional.of(download.ownDigest()))) {
            throw new SnapshotTools.Refusal("the snapshot was damaged on the way (wrong Repr-Digest). Try again");
        }
        return download.bytes();
    }

    /** A cluster that began again after a loss of its data must not delete the backups that could restore it. */
    private int deleteOldest(int kept, byte[] snapshot) {
        try (var files = Files.list(file.toAbsolutePath().resolveSibling("."))) {
            var oldest = files.map(other -> file.resolveSibling(other.getFileName()))
                    .filter(other -> DATED.matcher(String.valueOf(other.getFileName())).matches())
                    .filter(other -> !other.equals(file) && supersedes(snapshot, other))
                    .sorted(Comparator.reverseOrder())
                    .skip(kept - 1L)
                    .toList();
            for (var old : oldest) {
                Files.delete(old);
                out().println("deleted the older backup " + old.getFileName());
            }
            return 0;
        } catch (IOException undeletable) {
            return failed("the backup is saved, but older ones cannot be deleted: " + undeletable);
        }
    }

    private boolean supersedes(byte[] snapshot, Path other) {
        try {
            backups.checkReplacement(other, snapshot);
            return true;
        } catch (SnapshotTools.Refusal foreignOrLater) {
            return false;
        }
    }

    private int failed(String sentence) {
        err().println("synod: " + sentence);
        return ExitCode.FAILED;
    }

    /** Writes a temporary file, syncs it and renames it, so that a failure does not damage an older backup. */
    static void write(Path named, byte[] snapshot) throws IOException {
        var file = Files.exists(named) ? named.toRealPath() : named; // a link stays a link
        var beside = file.resolveSibling("synod-" + UUID.randomUUID() + ".part");
        try {
            try (var channel = FileChannel.open(beside, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                keepPermissions(file, beside);
                // In parts, since a channel copies each write to native memory.
                new ByteArrayInputStream(snapshot).transferTo(Channels.newOutputStream(channel));
                channel.force(true);
            }
            Files.move(beside, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(beside);
        }
        syncDirectoryOf(file);
    }

    /** Without this, a power failure could undo the renaming. */
    private static void syncDirectoryOf(Path file) {
        try (var directory = FileChannel.open(file.toAbsolutePath().resolveSibling("."))) {
            directory.force(true);
        } catch (IOException unsupported) {
            // Windows and some network file systems cannot do it, nor can a user who may only add files.
        }
    }

    /** A backup has the data of all events, so its owner may have hidden it from other users. */
    private static void keepPermissions(Path old, Path replacement) throws IOException {
        var view = Files.getFileAttributeView(old, PosixFileAttributeView.class);
        if (view != null && Files.exists(old)) {
            var attributes = view.readAttributes();
            var permissions = attributes.permissions();
            if (!permissions.equals(Files.getPosixFilePermissions(replacement))) { // some file systems cannot set them
                Files.setPosixFilePermissions(replacement, permissions);
            }
            keepOwner(attributes, replacement);
        }
    }

    private static void keepOwner(PosixFileAttributes old, Path replacement) throws IOException {
        var view = Files.getFileAttributeView(replacement, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        try {
            view.setGroup(old.group());
            view.setOwner(old.owner());
        } catch (FileSystemException notPermitted) {
            // Only root can give a file away. A backup of another user is better than none.
        }
    }
}
