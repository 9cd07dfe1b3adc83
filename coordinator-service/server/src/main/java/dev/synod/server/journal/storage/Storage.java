package dev.synod.server.journal.storage;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file system. Changes to the names in a directory are durable after {@link #forceDirectory}. Methods throw {@link
 * DiskFullException} if the disk is full.
 *
 * <p>Tests replace it by disks that are full, fail, or lose what was not synced.
 */
public interface Storage {

    boolean exists(Path path);

    boolean isDirectory(Path path);

    /** Creates a directory and its missing parents, durably. */
    void makeDirectory(Path directory) throws IOException;

    /** The names in a directory, sorted. */
    List<String> names(Path directory) throws IOException;

    /** Creates a file that does not exist yet. */
    StoredFile create(Path file) throws IOException;

    /** Opens a file that exists, for reading and writing. */
    StoredFile open(Path file) throws IOException;

    /** Renames a file or a directory atomically, within one file system. Replaces an existing file. */
    void rename(Path from, Path to) throws IOException;

    void deleteIfExists(Path file) throws IOException;

    void forceDirectory(Path directory) throws IOException;

    /** How many bytes still fit into a directory; 0 if that is unknown. A write may fail before that. */
    long usableSpace(Path directory);

    /**
     * Throws if so many bytes will not fit into a directory. A node tries large files again many times a second. If it
     * wrote them until the disk is full, it would keep the disk busy, and take the last room from other programs.
     */
    default void requireSpace(Path directory, long bytes) throws DiskFullException {
        long usable = usableSpace(directory);
        if (usable > 0 && usable < bytes) {
            throw new DiskFullException("no space left for " + bytes + " bytes, only for " + usable);
        }
    }

    /**
     * Claims a directory by locking a file in it, until the result is closed or the process ends.
     *
     * @return empty if another process, or another journal of this process, has claimed it
     */
    Optional<Closeable> claim(Path file) throws IOException;

    /** An open file, read and written by position. */
    interface StoredFile extends Closeable {

        long size() throws IOException;

        /** Reads some bytes. Returns -1 at the end of the file. */
        int read(ByteBuffer into, long position) throws IOException;

        /** Writes some bytes, possibly not all. Returns their number. */
        int write(ByteBuffer from, long position) throws IOException;

        void truncate(long size) throws IOException;

        /** Returns when all written bytes and the file's length are durable. */
        void force() throws IOException;

        /** Fills {@code into}, with zeros after the end of the file. */
        default void readAll(ByteBuffer into, long position) throws IOException {
            long from = position;
            while (into.hasRemaining()) {
                int count = read(into, from);
                if (count < 0) {
                    while (into.hasRemaining()) {
                        into.put((byte) 0);
                    }
                    return;
                }
                from += count;
            }
        }

        /** Writes all of {@code from}. */
        default void writeAll(ByteBuffer from, long position) throws IOException {
            long to = position;
            while (from.hasRemaining()) {
                int count = write(from, to);
                if (count <= 0) {
                    throw new EOFException("no bytes could be written at offset " + to);
                }
                to += count;
            }
        }
    }
}
