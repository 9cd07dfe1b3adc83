package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.codec.CommandCodec;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.fuzz.FuzzTarget;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Bytes of a decree are a command, in its only encoding, or are refused. Every command can be applied to every state,
 * and the state can then be written and read again.
 */
public final class CommandFuzzTest extends FuzzTarget {

    /** Between two commands. No command begins with it. */
    private static final byte[] BORDER = {(byte) 0xFE, (byte) 0xFE, (byte) 0xFE};

    private static final int MOST_COMMANDS = 200;

    @Override
    protected Map<String, byte[]> seeds() {
        var seeds = new TreeMap<String, byte[]>();
        for (int seed = 1; seed <= 40; seed++) {
            seeds.put("history " + seed, history(seed));
        }
        return seeds;
    }

    /** Random commands that refer to the sessions and events of those before. */
    private static byte[] history(long seed) {
        var random = new RandomCommands(seed).withTimedHolds().withRequests().withSources();
        var state = new CoordinationState();
        var known = new TreeSet<String>();
        var bytes = new ByteArrayOutputStream();
        for (long slot = 1; slot <= 30; slot++) {
            var command = random.next(slot);
            bytes.writeBytes(CommandCodec.encode(command));
            bytes.writeBytes(BORDER);
            state.apply(new Position(slot), Instant.EPOCH, command);
            state.sessions("", "", 100).stream()
                    .map(session -> session.id().toString())
                    .filter(known::add)
                    .forEach(id -> random.heardOf(SessionId.parse(id)));
            state.topics().eventsAfter("", new Position(slot - 1), 100).forEach(random::heardOf);
        }
        return bytes.toByteArray();
    }

    @Override
    protected Verdict read(byte[] input) {
        var state = new CoordinationState();
        long slot = 0;
        for (var bytes : parts(input)) {
            Command command;
            try {
                command = CommandCodec.decode(ByteBuffer.wrap(bytes));
            } catch (IllegalArgumentException refused) {
                continue;
            }
            assertThat(CommandCodec.encode(command)).isEqualTo(bytes);
            var applied = state.apply(new Position(++slot), Instant.ofEpochSecond(slot), command);
            assertThat(state.objection(applied.context())).as("what is told is taken back").isEmpty();
            state.check();
        }
        byte[] written = state.write();
        assertThat(CoordinationState.read(ByteBuffer.wrap(written)).write()).isEqualTo(written);
        return slot > 0 ? Verdict.READ : Verdict.REFUSED;
    }

    private static List<byte[]> parts(byte[] input) {
        var parts = new ArrayList<byte[]>();
        var part = new ByteArrayOutputStream();
        for (int at = 0; at < input.length && parts.size() < MOST_COMMANDS; at++) {
            if (isBorder(input, at)) {
                parts.add(part.toByteArray());
                part.reset();
                at += BORDER.length - 1;
            } else {
                part.write(input[at]);
            }
        }
        parts.add(part.toByteArray());
        return parts;
    }

    private static boolean isBorder(byte[] input, int at) {
        return at + BORDER.length <= input.length
                && input[at] == BORDER[0]
                && input[at + 1] == BORDER[1]
                && input[at + 2] == BORDER[2];
    }
}
