package dev.synod.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code synod snapshot} leaves on the disk. */
class SnapshotCommandTest {

    @Test
    void aFailedWriteLeavesNoFile(@TempDir Path backups) throws IOException {
        var inTheWay = Files.createDirectory(backups.resolve("backup"));

        assertThatIOException().isThrownBy(() -> SnapshotCommand.write(inTheWay, new byte[] {1}));

        try (var files = Files.list(backups)) {
            assertThat(files).containsExactly(inTheWay);
        }
    }

    @Test
    void aNewBackupIsAsPrivateAsTheOldOne(@TempDir Path backups) throws IOException {
        var own = PosixFilePermissions.fromString("rw-------");
        var backup = Files.createFile(backups.resolve("backup"), PosixFilePermissions.asFileAttribute(own));

        SnapshotCommand.write(backup, new byte[] {2});

        assertThat(Files.getPosixFilePermissions(backup)).isEqualTo(own);
    }

    /** Otherwise the old owner could not read it, and the old permissions would be those of another group. */
    @Test
    void aNewBackupHasTheOwnerAndGroupOfTheOldOne(@TempDir Path backups) throws IOException {
        var backup = Files.createFile(backups.resolve("backup"));
        assumeTrue(Files.getAttribute(backup, "unix:uid").equals(0), "only root can give a file away");
        Files.setAttribute(backup, "unix:uid", 4711);
        Files.setAttribute(backup, "unix:gid", 4712);

        SnapshotCommand.write(backup, new byte[] {2});

        assertThat(Files.readAttributes(backup, "unix:uid,gid")).containsEntry("uid", 4711).containsEntry("gid", 4712);
    }

    /** Another run may be writing it, or it may be another user's link. */
    @Test
    void anExistingTemporaryFileIsLeftAlone(@TempDir Path backups) throws IOException {
        var other = Files.write(backups.resolve("backup.part"), new byte[] {1});

        SnapshotCommand.write(backups.resolve("backup"), new byte[] {2});

        assertThat(other).hasBinaryContent(new byte[] {1});
    }

    @Test
    void aBackupMayHaveALongName(@TempDir Path backups) throws IOException {
        var backup = backups.resolve("b".repeat(240));

        SnapshotCommand.write(backup, new byte[] {2});

        assertThat(backup).hasBinaryContent(new byte[] {2});
    }

    @Test
    void aLinkIsFollowed(@TempDir Path backups) throws IOException {
        var backup = Files.write(backups.resolve("backup"), new byte[] {1});
        var link = Files.createSymbolicLink(backups.resolve("link"), backup);

        SnapshotCommand.write(link, new byte[] {2});

        assertThat(link).isSymbolicLink();
        assertThat(backup).hasBinaryContent(new byte[] {2});
    }
}
