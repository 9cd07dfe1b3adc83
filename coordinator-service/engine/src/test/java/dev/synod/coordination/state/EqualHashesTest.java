package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Clients choose names and contexts, and so can give thousands of them one hash code. That must cost little more. */
class EqualHashesTest {

    private static final int BITS = 12;

    /** If each key is compared with all others, these cases take 9 to 275 times as long, and 4 to 46 s. */
    private static final int MOST_TIMES = 4;

    /** Short times are not exact. */
    private static final long NOISE_NANOS = 1_000_000_000;

    @Test
    void holdsAndTheirEndedSessions() {
        assertCostsLittleMore(names -> {
            var state = new Applied();
            names.forEach(name -> state.say(Ask.of(name, "h").command()));
            state.readSnapshot();
            names.forEach(name ->
                    state.say(new Command.Release(new LockName(name), new HoldName("h"), Optional.empty())));
            state.readSnapshot();
        });
    }

    @Test
    void idempotencyKeysOfSessions() {
        assertCostsLittleMore(names -> {
            var state = new Applied();
            names.forEach(key ->
                    state.say(new Command.OpenSession(new ProcessName("p"), Play.TTL, Map.of(), Optional.of(key))));
            state.readSnapshot();
        });
    }

    @Test
    void causalContexts() {
        assertCostsLittleMore(names -> {
            var contexts = names.stream().map(name -> CausalContext.parse("lamport=1;" + name + "@1=1")).toList();
            var meter = new StateMeter(() -> 0);
            contexts.forEach(meter::store);
            var out = new Writer();
            contexts.forEach(context -> Parts.writeShared(context, out));
            var in = new Reader(ByteBuffer.wrap(out.bytes()));
            contexts.forEach(context -> assertThat(Parts.sharedContext(in)).isEqualTo(context));
        });
    }

    private static void assertCostsLittleMore(Consumer<List<String>> work) {
        var different = names("Bc");
        var equal = names("BB");
        assertThat(equal.stream().map(String::hashCode).distinct()).hasSize(1);

        long usual = processorNanos(() -> work.accept(different));

        assertThat(processorNanos(() -> work.accept(equal))).isLessThan(MOST_TIMES * usual + NOISE_NANOS);
    }

    /** Returns all names of {@link #BITS} parts, each "Aa" or the other. "Aa" and "BB" have the same hash code. */
    private static List<String> names(String other) {
        return IntStream.range(1 << BITS, 2 << BITS)
                .mapToObj(number -> Integer.toBinaryString(number).replace("0", "Aa").replace("1", other))
                .toList();
    }

    private static long processorNanos(Runnable work) {
        long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        work.run();
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began;
    }

    private static final class Applied {

        private final CoordinationState state = new CoordinationState();
        private long slot;

        void say(Command command) {
            assertThat(state.apply(new Position(++slot), Instant.EPOCH, command).outcome())
                    .isNotInstanceOf(Outcome.QuotaReached.class);
        }

        void readSnapshot() {
            assertThat(CoordinationState.read(ByteBuffer.wrap(state.write())).memory()).isEqualTo(state.memory());
        }
    }
}
