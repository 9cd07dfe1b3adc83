package dev.synod.server.cli.http;

import dev.synod.api.BearerToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The caller's token. Its file may be replaced while a verb runs. */
final class CallerToken {

    private final Optional<Path> file;
    private volatile Optional<BearerToken> last;

    /** @param file from which {@code first} was read; empty if there is none */
    CallerToken(Optional<BearerToken> first, Optional<Path> file) {
        last = first;
        this.file = file.filter(Files::isRegularFile); // a pipe can be read only once
    }

    /** The token that was read last. */
    Optional<BearerToken> last() {
        return last;
    }

    /** The token in the file; the last one while the file has no valid token. */
    Optional<BearerToken> newest() {
        try {
            if (file.isPresent()) {
                last = Optional.of(BearerToken.read(file.get()));
            }
            return last;
        } catch (IOException | IllegalArgumentException beingWritten) {
            return last;
        }
    }
}
