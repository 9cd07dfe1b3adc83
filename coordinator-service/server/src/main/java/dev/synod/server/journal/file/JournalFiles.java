package dev.synod.server.journal.file;

import dev.synod.paxos.NodeId;
import dev.synod.server.journal.storage.DamagedJournalException;
import dev.synod.server.journal.storage.DiskFullException;
import dev.synod.server.journal.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * The names of a journal's segments or snapshots. The names contain numbers.
 *
 * @param birth the journal's random number, part of every checksum
 * @param directory contains only files of this kind
 */
public record JournalFiles(Kind kind, NodeId node, long birth, Path directory) {

    private static final int DIGITS = 16;

    /** What a file contains. */
    public enum Kind {
        SEGMENT(".segment", "spare"),
        SNAPSHOT(".snapshot", "beside");

        private final String suffix;
        private final String unfinished;

        Kind(String suffix, String unfinished) {
            this.suffix = suffix;
            this.unfinished = unfinished;
        }
    }

    Path path(long number) {
        return directory.resolve(String.format(Locale.ROOT, "%0" + DIGITS + "d", number) + kind.suffix);
    }

    /** The file that is written before it gets its number. */
    Path unfinished() {
        return directory.resolve(kind.unfinished);
    }

    /**
     * Throws if no file can be created here. Without this check, all nodes would learn that at about the same slot, and
     * end together. Deletes the unfinished file.
     */
    public void requireWritable(Storage storage) throws IOException {
        try {
            storage.deleteIfExists(unfinished());
            storage.create(unfinished()).close();
            storage.deleteIfExists(unfinished());
        } catch (DiskFullException full) {
            // A node starts on a full disk too, and reports it.
        }
    }

    /** The number in a name; empty for another file. */
    Optional<Long> number(String name) {
        return name.matches("\\d{" + DIGITS + "}\\" + kind.suffix)
                ? Optional.of(Long.valueOf(name.substring(0, DIGITS)))
                : Optional.empty();
    }

    DamagedJournalException damaged(long number, String what) {
        return new DamagedJournalException(node, path(number), 0, what);
    }
}
