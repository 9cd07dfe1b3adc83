package dev.synod.api.internal.host;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The machine or container that this process runs in. */
public final class LocalHost {

    private LocalHost() {}

    /** Its name; empty if it is unknown. Java would also look up its address, which can take seconds. */
    public static Optional<String> name() {
        var ofLinux = Path.of("/proc/sys/kernel/hostname");
        try {
            return Files.isReadable(ofLinux)
                    ? Files.readAllLines(ofLinux).stream().findFirst()
                    : Optional.of(InetAddress.getLocalHost().getHostName());
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }
}
