package dev.synod.server.journal;

import dev.synod.server.journal.storage.DiskFullException;
import dev.synod.server.journal.storage.JournalRefusedException;
import dev.synod.server.journal.storage.Storage;
import dev.synod.server.journal.storage.Storage.StoredFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Claims and checks the directory {@code synod.node.data-dir}. It may belong to a node already, or be new. */
record DirectoryClaim(Path path, Storage storage) {

    private static final String IDENTITY = "identity";
    private static final String NEW_IDENTITY = "identity.new";
    private static final String IN_USE = "in-use";
    private static final String LOST_AND_FOUND = "lost+found";

    /** What a new directory may contain: files of an interrupted initialization, and those of the file system. */
    private static final Set<String> UNFOUNDED = Set.of(IN_USE, NEW_IDENTITY, LOST_AND_FOUND);

    /** Directories with the files of damaged or removed nodes, which must not vote any more. */
    private static final Pattern DAMAGED = Pattern.compile("damaged-(\\d{1,9})");

    /** Work in the claimed directory. */
    @FunctionalInterface
    interface Work<T> {

        T done(Closeable claim) throws IOException;
    }

    /**
     * Claims the directory, and creates it if it does not exist. If the work fails, the claim is released. Otherwise
     * the work must release it.
     */
    <T> T claimed(Work<T> work) {
        try {
            refuseForeign();
            storage.makeDirectory(path);
            Optional<Closeable> claim = storage.claim(path.resolve(IN_USE));
            if (claim.isEmpty()) {
                throw new JournalRefusedException(
                        "synod.node.data-dir=" + path + " is in use by another process. Stop that process,"
                        + " or set synod.node.data-dir to another directory");
            }
            return done(work, claim.get());
        } catch (IOException unusable) {
            var remedy = unusable instanceof DiskFullException
                    ? "Free some space, or enlarge the volume"
                    : "Let this process write there";
            throw new JournalRefusedException("synod.node.data-dir=" + path + " cannot be written (" + unusable + "). "
                    + remedy + ", or set synod.node.data-dir to another directory", unusable);
        }
    }

    /**
     * Reads the directory's identity file, and checks that it belongs to {@code reader}. Empty if the directory is new.
     */
    Optional<IdentityFile> identityFile(Identity reader) throws IOException {
        Optional<IdentityFile> found = anyIdentityFile(reader);
        found.ifPresent(identityFile -> refuseOthers(reader, identityFile.identity()));
        return found;
    }

    /** Reads the directory's identity file, also if it belongs to another node. Empty if the directory is new. */
    Optional<IdentityFile> anyIdentityFile(Identity reader) throws IOException {
        Path file = path.resolve(IDENTITY);
        return storage.exists(file) ? Optional.of(IdentityFile.read(content(file), file, reader)) : Optional.empty();
    }

    /** Writes the identity to a temporary file and renames it when it is durable, so that it is never incomplete. */
    IdentityFile write(IdentityFile identityFile) throws IOException {
        Path beside = path.resolve(NEW_IDENTITY);
        storage.deleteIfExists(beside);
        try (StoredFile file = storage.create(beside)) {
            file.writeAll(ByteBuffer.wrap(identityFile.toBytes()), 0);
            file.force();
        }
        storage.rename(beside, path.resolve(IDENTITY));
        storage.forceDirectory(path);
        return identityFile;
    }

    /**
     * Moves everything into a new subdirectory {@code damaged-N}, and returns it. The identity is moved last, so that
     * an interrupted move can be repeated.
     */
    Path setAside() throws IOException {
        Path aside = path.resolve("damaged-" + (lastAside() + 1));
        storage.makeDirectory(aside);
        for (String name : storage.names(path)) {
            if (!isToStay(name) && !name.equals(IDENTITY)) {
                storage.rename(path.resolve(name), aside.resolve(name));
            }
        }
        force(aside);
        if (storage.exists(path.resolve(IDENTITY))) {
            storage.rename(path.resolve(IDENTITY), aside.resolve(IDENTITY));
            force(aside);
        }
        return aside;
    }

    private static <T> T done(Work<T> work, Closeable claim) throws IOException {
        boolean done = false;
        try {
            T result = work.done(claim);
            done = true;
            return result;
        } finally {
            if (!done) {
                claim.close();
            }
        }
    }

    private void refuseForeign() throws IOException {
        if (!storage.exists(path)) {
            return;
        }
        if (!storage.isDirectory(path)) {
            throw new JournalRefusedException("synod.node.data-dir=" + path + " is not a directory. Set it to a "
                    + "directory");
        }
        List<String> names = storage.names(path);
        if (names.contains(IDENTITY)) {
            return;
        }
        Optional<String> foreign = names.stream()
                .filter(name -> !UNFOUNDED.contains(name) && !DAMAGED.matcher(name).matches())
                .findFirst();
        if (foreign.isPresent()) {
            throw new JournalRefusedException("synod.node.data-dir=" + path + " holds '" + foreign.get()
                    + "' but no identity of a Synod node. Set synod.node.data-dir to an empty or a new directory");
        }
    }

    /** Throws unless {@code reader} is the directory's owner. */
    void refuseOthers(Identity reader, Identity owner) {
        if (!owner.cluster().equals(reader.cluster())) {
            throw new JournalRefusedException(
                    "synod.node.data-dir=" + path + " belongs to cluster '" + owner.cluster()
                    + "', but synod.cluster.id is '" + reader.cluster()
                    + "'. Set synod.cluster.id=" + owner.cluster() + ", or use another data directory. If '"
                    + owner.cluster() + "' was a mistake and this node never became a member, keep '"
                    + reader.cluster() + "', move this directory away, and start again");
        }
        if (!owner.node().equals(reader.node())) {
            throw new JournalRefusedException("synod.node.data-dir=" + path + " belongs to node " + owner.node()
                    + ", but synod.node.id is " + reader.node() + ". Set synod.node.id=" + owner.node()
                    + ", or use another data directory");
        }
    }

    private static boolean isToStay(String name) {
        return name.equals(IN_USE) || name.equals(LOST_AND_FOUND) || DAMAGED.matcher(name).matches();
    }

    private int lastAside() throws IOException {
        return storage.names(path).stream()
                .map(DAMAGED::matcher)
                .filter(Matcher::matches)
                .mapToInt(name -> Integer.parseInt(name.group(1)))
                .max()
                .orElse(0);
    }

    private void force(Path aside) throws IOException {
        storage.forceDirectory(aside);
        storage.forceDirectory(path);
    }

    private byte[] content(Path path) throws IOException {
        try (StoredFile file = storage.open(path)) {
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(file.size()));
            file.readAll(bytes, 0);
            return bytes.array();
        }
    }
}
