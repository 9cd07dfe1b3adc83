package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Rules;
import dev.synod.coordination.codec.CommandCodec;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/**
 * Level 12 applies exactly as release 0.2.0 does. That release has recorded random commands, each with a checksum of
 * its outcome and of the state after it. The file never changes: {@link #main} made it, with the classes of commit
 * c9803e66.
 */
class RecordedHistoriesTest {

    private static final Path FILE = Path.of("src/test/resources/golden/histories-0.2.0.gz");
    private static final int HISTORIES = 24;
    private static final int STEPS = 1_000;
    private static final int RESTORE = 800;

    @Test
    void eachCommandHasTheOutcomeAndTheStateThatTheReleaseRecorded() throws IOException {
        try (var packed = new GZIPInputStream(Files.newInputStream(FILE))) {
            var in = new Reader(ByteBuffer.wrap(packed.readAllBytes()));
            for (int history = 0; history < HISTORIES; history++) {
                var state = CoordinationState.read(ByteBuffer.wrap(in.block()));
                for (int step = 1; step <= STEPS; step++) {
                    var command = CommandCodec.decode(ByteBuffer.wrap(in.block()));

                    assertThat(apply(state, history, step, command))
                            .as("history %d, step %d: %s", history, step, command)
                            .isEqualTo(in.count());
                    state = step % 97 == 0 ? CoordinationState.read(ByteBuffer.wrap(state.write())) : state;
                }
            }
            in.end();
        }
    }

    /** A restore takes a position. */
    private static int slot(int step) {
        return step < RESTORE ? step : step + 1;
    }

    /** Every 50th step comes after an outage, of a cluster or of a database. */
    private static int apply(CoordinationState state, int history, int step, Command command) {
        var at = Instant.ofEpochSecond(step + step / 50 * 60L);
        if (history % 3 == 0) {
            state.rowWritten(at);
        } else if (step % 50 == 0) {
            state.presidencyOpens(at, Optional.empty());
        }
        if (step == RESTORE && history % 5 == 0) {
            state.beginCluster(new Position(slot(step)));
        }
        var result = state.apply(new Position(slot(step)), at, command, Rules.LEVEL_12);
        long checksum = state.writeTo(Writer.counting()).checksum();
        var outcome = result.outcome().getClass().getSimpleName();
        return List.of(checksum, outcome, result.changes().size(), state.memory().used()).hashCode() >>> 11;
    }

    /** Writes the histories to the file that the argument names. */
    public static void main(String[] arguments) throws IOException {
        var out = new Writer();
        for (int history = 0; history < HISTORIES; history++) {
            record(history, out);
        }
        try (var packed = new GZIPOutputStream(Files.newOutputStream(Path.of(arguments[0])))) {
            packed.write(out.bytes());
        }
    }

    /** The second half has only sessions and jobs, and some of these histories have little memory. */
    private static void record(int history, Writer out) {
        var state = new RandomHistory(history).coordination();
        var commands = new RandomCommands(history).withTimedHolds().withSources().withRequests();
        var known = new LinkedHashSet<>();
        boolean isOfJobs = history >= HISTORIES / 2;
        out.block(state.write());
        for (int step = 1; step <= STEPS; step++) {
            Command command = commands.next(slot(step));
            while (isOfJobs && !isOfJobs(command)) {
                command = commands.next(slot(step));
            }
            command = isOfJobs && step == 300 && history % 3 > 0 ? new Command.SetMemoryLimit(40_000) : command;
            out.block(CommandCodec.encode(command)).number(apply(state, history, step, command));
            state.sessions("", "", 100).stream().filter(open -> known.add(open.id())).forEach(open ->
                    commands.heardOf(open.id()));
            state.topics().eventsAfter("", new Position(slot(step) - 1), 100).forEach(commands::heardOf);
        }
    }

    private static boolean isOfJobs(Command command) {
        return command instanceof Command.OfJob
                || command instanceof Command.UseNames
                || command instanceof Command.OpenSession
                || command instanceof Command.CloseSession
                || command instanceof Command.ExpireSession;
    }
}
