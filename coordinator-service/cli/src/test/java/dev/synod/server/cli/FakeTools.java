package dev.synod.server.cli;

import dev.synod.server.cli.command.SnapshotTools;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Stands in for the work that verbs get from the server. It accepts each snapshot, and creates no token. */
public final class FakeTools implements SnapshotTools, TokenTools {

    /** The parser for one verb, or for all if there is none with this name. */
    public static CommandLine line(String verb) {
        return line(new FakeTools(), verb);
    }

    static CommandLine line(SnapshotTools backups, String verb) {
        return SynodCli.line(new Verbs(backups, new FakeTools()), verb);
    }

    @Override
    public long check(byte[] snapshot) {
        return 1;
    }

    @Override
    public byte[] take(Log log) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void checkReplacement(Path file, byte[] snapshot) {
        // Each file may be replaced.
    }

    @Override
    public long restore(Wanted wanted) {
        return 1;
    }

    @Override
    public Created create(String caller, List<String> rights, Optional<Instant> expires) {
        throw new UnsupportedOperationException();
    }
}
