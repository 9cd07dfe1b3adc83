package dev.synod.server.journal;

import dev.synod.paxos.NodeId;
import dev.synod.server.journal.storage.DamagedJournalException;
import dev.synod.server.journal.storage.JournalRefusedException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * The file {@code identity} in a data directory: a few lines of text.
 *
 * @param format version of the whole directory's layout
 * @param birth the journal's random number, which distinguishes it from other journals of the same node
 * @param stage how far the directory is initialized
 */
record IdentityFile(int format, Identity identity, long birth, Stage stage) {

    /** The layout that this program writes and reads. The next one is 3, since {@link #EARLY_FORMAT} is taken. */
    static final int FORMAT = 1;

    /** The layout of the build d9be332, which came before release 0.1.0. */
    private static final int EARLY_FORMAT = 2;

    private static final String CHECKSUM = "checksum=";
    private static final int LINES = 6;

    /** How far the directory is initialized. */
    enum Stage {
        /** The journal may be missing or incomplete. The node has not voted yet, so the journal is created again. */
        FOUNDING,
        /**
         * Like {@link #FOUNDING}, but with a snapshot: until everything is there, it must not count as a new directory.
         */
        RESTORING,
        /** The journal has its first segment. A missing segment is damage from now on. */
        FOUNDED
    }

    static IdentityFile of(Identity identity, long birth, Stage stage) {
        return new IdentityFile(FORMAT, identity, birth, stage);
    }

    /** A copy with another stage. */
    IdentityFile at(Stage next) {
        return of(identity, birth, next);
    }

    byte[] toBytes() {
        String text = "format=" + format + '\n'
                + "cluster=" + identity.cluster() + '\n'
                + "node=" + identity.node() + '\n'
                + "birth=" + Long.toHexString(birth) + '\n'
                + "stage=" + stage.name().toLowerCase(Locale.ROOT) + '\n';
        return (text + CHECKSUM + checksum(text) + '\n').getBytes(StandardCharsets.UTF_8);
    }

    /** Reads the file {@code path} of a directory that should belong to {@code reader}. */
    static IdentityFile read(byte[] bytes, Path path, Identity reader) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        int at = text.lastIndexOf(CHECKSUM);
        if (at < 0 || !text.substring(at).equals(CHECKSUM + checksum(text.substring(0, at)) + '\n')) {
            throw new DamagedJournalException(reader.node(), path, 0, "wrong checksum");
        }
        try {
            return read(text.lines().map(IdentityFile::value).toList(), path);
        } catch (IllegalArgumentException malformed) {
            throw new DamagedJournalException(reader.node(), path, 0, "it cannot be read: " + malformed.getMessage());
        }
    }

    private static IdentityFile read(List<String> values, Path path) {
        int format = Integer.parseInt(values.getFirst());
        if (format == EARLY_FORMAT) {
            throw new JournalRefusedException("synod.node.data-dir=" + path.getParent() + " was written by a build from"
                    + " before release 0.1.0, such as d9be332, and this version cannot open it. Start that"
                    + " build on it, and run synod snapshot. Then give that file to synod restore of this version, with"
                    + " a new directory");
        }
        if (format > FORMAT) {
            throw new JournalRefusedException("synod.node.data-dir=" + path.getParent() + " has format " + format
                    + " of a newer version of Synod; this version reads up to " + FORMAT
                    + ". Start the newer version, or set synod.node.data-dir to another directory");
        }
        if (values.size() != LINES) {
            throw new IllegalArgumentException(values.size() + " lines, not " + LINES);
        }
        return new IdentityFile(
                format,
                new Identity(values.get(1), new NodeId(Integer.parseInt(values.get(2)))),
                Long.parseUnsignedLong(values.get(3), 16),
                Stage.valueOf(values.get(4).toUpperCase(Locale.ROOT)));
    }

    private static String value(String line) {
        return line.substring(line.indexOf('=') + 1);
    }

    private static String checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
