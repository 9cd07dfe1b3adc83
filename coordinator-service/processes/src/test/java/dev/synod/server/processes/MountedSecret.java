package dev.synod.server.processes;

import dev.synod.server.transport.tls.Authority;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Certificates as Kubernetes mounts them: files behind a link, which changes from one version to the next at once. */
final class MountedSecret {

    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";
    private static final String AUTHORITIES = "ca.crt";

    private final Path directory;
    private int version;

    MountedSecret(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    /** Replaces all of it. */
    void put(X509Bundle certificate, Authority... trusted) {
        try {
            var next = Files.createDirectories(directory.resolve("..version-" + ++version));
            Files.writeString(next.resolve(CERTIFICATE), certificate.getCertificatePathPEM());
            Files.writeString(next.resolve(KEY), certificate.getPrivateKeyPEM());
            Files.writeString(next.resolve(AUTHORITIES), Authority.pem(trusted));
            var link = Files.createSymbolicLink(directory.resolve("..data_tmp"), next.getFileName());
            Files.move(link, directory.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
            for (var file : List.of(CERTIFICATE, KEY, AUTHORITIES)) {
                if (version == 1) {
                    Files.createSymbolicLink(directory.resolve(file), Path.of("..data", file));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The settings by which an instance reads them as the bundle {@code node}, and again when they change. */
    List<String> settings() {
        var bundle = "--spring.ssl.bundle.pem.node.";
        return List.of(
                bundle + "keystore.certificate=" + directory.resolve(CERTIFICATE),
                bundle + "keystore.private-key=" + directory.resolve(KEY),
                bundle + "keystore.verify-keys=true",
                bundle + "truststore.certificate=" + directory.resolve(AUTHORITIES),
                bundle + "reload-on-update=true",
                "--spring.ssl.bundle.watch.file.quiet-period=200ms");
    }
}
