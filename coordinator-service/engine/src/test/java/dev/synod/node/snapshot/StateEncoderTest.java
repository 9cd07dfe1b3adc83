package dev.synod.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.request.AppliedState;
import dev.synod.paxos.Slot;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The loop delivers while a state is encoded, unless a recording of it would take much memory. */
class StateEncoderTest {

    private final AppliedState applied = new AppliedState(() -> Slot.ZERO);
    private final CoordinationState state = applied.whole();
    private final ArrayDeque<Runnable> background = new ArrayDeque<>();
    private final BackgroundWork work = new BackgroundWork(background::add, Runnable::run);
    private final List<String> steps = new ArrayList<>();
    private final StateEncoder encoder =
            new StateEncoder(work, applied, () -> steps.add("pause"), () -> {
                steps.add("resume");
                openSession(); // it must not be in the result
            });

    StateEncoderTest() {
        apply(new Command.SetMemoryLimit(StateMeter.LEAST));
    }

    @Test
    void encodesManyEventsWhileTheLoopDelivers() {
        var draft = new EventDraft("a", Optional.empty(), EventContent.Json.of("{}"), List.of());
        var publish = new Command.Publish(openSession(), new TopicName("t"), List.of(draft), Optional.empty());
        for (int i = 0; i < 3_000; i++) {
            apply(publish);
        }

        encodeALargeState();

        assertThat(steps).containsExactly("pause", "resume", "encode", "done");
    }

    @Test
    void encodesManySessionsBeforeTheLoopDelivers() {
        for (int i = 0; i < 2_000; i++) {
            openSession();
        }

        encodeALargeState();

        assertThat(steps).containsExactly("pause", "encode", "resume", "done");
    }

    /** The sessions are more bytes in one piece than the buffer of a counting writer has. */
    @Test
    void theDigestIsThatOfTheEncodedState() {
        for (int i = 0; i < 300; i++) {
            openSession();
        }
        long expected = Writer.checksum(ByteBuffer.wrap(state.write()));
        var digests = new ArrayList<Long>();

        encoder.digest(digests::add);
        finishBackground();

        assertThat(digests).containsExactly(expected);
    }

    @Test
    void dropsTheDigestOfAStateThatWasReplaced() {
        encoder.digest(digest -> steps.add("done"));
        background.remove().run();

        applied.replace(new CoordinationState());
        finishBackground();

        assertThat(steps).containsExactly("pause", "resume");
    }

    private void encodeALargeState() {
        assertThat(state.memory().used()).isGreaterThan(StateMeter.LEAST / 6);
        byte[] written = state.write();
        encoder.encode(
                present -> {
                    steps.add("encode");
                    return present.writeTo(new Writer()).bytes();
                },
                encoded -> steps.add(Arrays.equals(encoded, written) ? "done" : "other bytes"));
        finishBackground();
    }

    private void finishBackground() {
        while (!background.isEmpty()) {
            background.remove().run();
        }
    }

    private SessionId openSession() {
        var open = new Command.OpenSession(new ProcessName("a"), Duration.ofHours(1), Map.of(), Optional.empty());
        return ((Outcome.SessionOpened) apply(open)).session().id();
    }

    private Outcome apply(Command command) {
        return state.apply(new Position(state.applied().number() + 1), Instant.EPOCH, command).outcome();
    }
}
