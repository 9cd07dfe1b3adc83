package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A state that was written and read goes on as the one that it was written from. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class WrittenStateTest {

    private static final int STEPS = 400;

    private final Map<String, Integer> outcomes = new TreeMap<>();
    private final Map<String, Integer> changes = new TreeMap<>();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 200);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void goesOnAsTheOneThatItWasWrittenFrom(long seed) {
        var history = new RandomHistory(seed);
        if (seed % 7 == 3) {
            history.limit(150_000); // a few unread events fill a topic's part, and keys give way
        }
        if (seed % 11 == 0) {
            history.withKeyReports();
        }
        var dice = new Random(~seed);
        CoordinationState copy = copy(history.coordination());
        for (int step = 0; step < STEPS; step++) {
            if (seed % 5 == 0 && step % 150 == 149) {
                copy.beginCluster(history.restore());
            }
            ApplyResult applied = history.step();
            ApplyResult again = copy.apply(history.position(), history.at(), history.command());
            outcomes.merge(again.outcome().getClass().getSimpleName(), 1, Integer::sum);
            again.changes().forEach(change -> changes.merge(change.getClass().getSimpleName(), 1, Integer::sum));
            assertThat(again).as(history.toString()).isEqualTo(applied);
            if (dice.nextInt(10) == 0) {
                same(copy, history);
                // A copy of the copy too: what is lost by writing twice was lost before.
                copy = copy(dice.nextBoolean() ? copy : history.coordination());
                same(copy, history);
            }
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aRecordingDoesNotChangeWithTheState(long seed) {
        var history = new RandomHistory(seed).steps((int) seed);
        byte[] written = history.coordination().write();
        var recording = history.coordination().writeTo(Writer.recording());

        assertThat(history.steps(100).coordination().write()).isNotEqualTo(written);

        assertThat(recording.replay(new Writer()).bytes()).isEqualTo(written);
        assertThat(recording.replay(Writer.counting()).checksum())
                .isEqualTo(Writer.checksum(ByteBuffer.wrap(written)));
    }

    /** A walk that never meets a case proves nothing about it. */
    @AfterAll
    void metEveryOutcomeAndChange() {
        for (Class<?> outcome : Outcome.class.getPermittedSubclasses()) {
            assertThat(outcomes).as("outcomes met").containsKey(outcome.getSimpleName());
        }
        for (Class<?> change : StateChange.class.getPermittedSubclasses()) {
            assertThat(changes).as("changes met").containsKey(change.getSimpleName());
        }
    }

    private static void same(CoordinationState copy, RandomHistory history) {
        CoordinationState original = history.coordination();
        assertThat(copy.write()).as(history.toString()).isEqualTo(original.write());
        assertThat(copy.runningTimeouts()).as(history.toString()).isEqualTo(original.runningTimeouts());
        assertThat(copy.sessions("", "", 100)).as(history.toString()).isEqualTo(original.sessions("", "", 100));
        for (LockName lock : RandomCommands.LOCKS) {
            assertThat(copy.lock(lock)).as(history.toString()).isEqualTo(original.lock(lock));
            for (HoldName hold : RandomCommands.HOLDS) {
                assertThat(copy.hold(lock, hold)).as(history.toString()).isEqualTo(original.hold(lock, hold));
                assertThat(copy.endedHold(lock, hold)).as(history.toString()).isEqualTo(original.endedHold(lock, hold));
            }
        }
    }

    private static CoordinationState copy(CoordinationState coordination) {
        return CoordinationState.read(ByteBuffer.wrap(coordination.write()));
    }

    @Test
    void isReadFromWhatRemainsInABufferAndLeavesTheBufferAsItWas() {
        byte[] written = new CoordinationState().write();
        ByteBuffer buffer = ByteBuffer.allocateDirect(200).order(ByteOrder.LITTLE_ENDIAN);
        buffer.position(17).put(written).flip().position(17);

        assertThat(CoordinationState.read(buffer).write()).isEqualTo(written);
        assertThat(buffer.position()).isEqualTo(17);
        assertThat(buffer.remaining()).isEqualTo(written.length);
        assertThat(buffer.order()).isEqualTo(ByteOrder.LITTLE_ENDIAN);
    }

    @Test
    void isTheSameWhereTheBytesAreTheSameAndDiffersWhereTheyDiffer() {
        List<String> written = StateHashTest.DIFFERENT.stream()
                .map(script -> {
                    var play = new Play();
                    script.forEach(line -> line.accept(play));
                    assertThat(copy(play.coordination).write()).isEqualTo(play.coordination.write());
                    return HexFormat.of().formatHex(play.coordination.write());
                })
                .toList();

        assertThat(written).doesNotHaveDuplicates();
    }
}
