package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.wiring.SnapshotRestore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What verbs say if an argument names the wrong file. */
class WrongFilesTest {

    @TempDir
    private Path directory;

    @Test
    void aSnapshotDoesNotReplaceAPipeOrADevice() throws Exception {
        var pipe = directory.resolve("pipe").toString();
        assertThat(new ProcessBuilder("mkfifo", pipe).start().waitFor()).isZero();

        try (var instance = new FakeInstance()) {
            assertThat(instance.run("snapshot", pipe).said()).contains(pipe + " is not a regular file");
        }
    }

    /** Perhaps the disk for backups is not mounted. */
    @Test
    void aSnapshotDoesNotReplaceALinkToNothing() throws IOException {
        var link = Files.createSymbolicLink(directory.resolve("latest"), directory.resolve("backups/latest"));

        try (var instance = new FakeInstance()) {
            assertThat(instance.run("snapshot", link.toString()).said()).contains(link + " is not a regular file");
        }
    }

    @Test
    void missingAuthoritiesAreNotCalledEmpty() {
        try (var instance = new FakeInstance()) {
            assertThat(instance.run("status", "--ca=" + directory.resolve("ca.pem")).said())
                    .contains("ca.pem is not a readable file");
        }
    }

    @Test
    void aDirectoryIsNotRestored() {
        assertThat(restore(directory)).contains("is a directory. Name a file").doesNotContain("Exception");
    }

    /** Who restores may have no cluster any more. */
    @Test
    void anotherBackupIsTheRemedyForADamagedOne() throws IOException {
        assertThat(restore(Files.writeString(directory.resolve("backup"), "damaged"))).contains("Use another backup");
    }

    @Test
    void theWebhookRefusesAPortThatCannotExist() {
        assertThat(webhook("--port=99999")).contains("--port must be from 0 to 65535").doesNotContain("Exception");
    }

    @Test
    void theWebhookWarnsIfItsDefaultClusterHasNoFile() throws IOException {
        Files.createFile(directory.resolve("shop.yaml"));

        assertThat(webhook("--cluster=sohp")).contains("no file sohp.yaml");
        assertThat(webhook("--cluster=shop")).doesNotContain("no file shop.yaml");
    }

    /** Does not start, since it has no certificate. */
    private String webhook(String option) {
        var said = new StringWriter();
        FakeTools.line("webhook")
                .setErr(new PrintWriter(said))
                .execute("webhook", "--sidecars=" + directory, "--tls=" + directory, option);
        return said.toString();
    }

    private String restore(Path backup) {
        var said = new StringWriter();
        int exitCode = FakeTools.line(new SnapshotRestore(), "restore")
                .setErr(new PrintWriter(said))
                .execute("restore", backup.toString(), "--node-id=1", "--cluster-id=new", "--members=1=a:7172",
                        "--data-dir=" + directory.resolve("data"));
        assertThat(exitCode).isEqualTo(1);
        return said.toString();
    }
}
