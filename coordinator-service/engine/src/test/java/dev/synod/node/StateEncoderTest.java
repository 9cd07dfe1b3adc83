package dev.synod.node;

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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A state is encoded later only if its copy takes little memory. */
class StateEncoderTest {

    private final CoordinationState state = new CoordinationState();

    StateEncoderTest() {
        apply(new Command.SetMemoryLimit(StateMeter.LEAST));
    }

    @Test
    void encodesManyEventsLater() {
        var draft = new EventDraft("a", Optional.empty(), EventContent.Json.of("{}"), List.of());
        var publish = new Command.Publish(openSession(), new TopicName("t"), List.of(draft), Optional.empty());
        for (int i = 0; i < 3_000; i++) {
            apply(publish);
        }

        assertThat(isEncodedAtOnce()).isFalse();
    }

    @Test
    void encodesManySessionsAtOnce() {
        for (int i = 0; i < 2_000; i++) {
            openSession();
        }

        assertThat(isEncodedAtOnce()).isTrue();
    }

    /** Also checks that a later change is not in the result. */
    private boolean isEncodedAtOnce() {
        assertThat(state.memory().used()).isGreaterThan(StateMeter.LEAST / 4);
        byte[] written = state.write();
        var isEncoded = new AtomicBoolean();
        var rest = StateEncoder.begin(state, present -> {
            isEncoded.set(true);
            return present.writeTo().apply(new Writer()).bytes();
        });
        boolean isAtOnce = isEncoded.get();
        openSession();
        assertThat(rest.get()).isEqualTo(written);
        return isAtOnce;
    }

    private SessionId openSession() {
        var open = new Command.OpenSession(new ProcessName("a"), Duration.ofHours(1), Map.of(), Optional.empty());
        return ((Outcome.SessionOpened) apply(open)).session().id();
    }

    private Outcome apply(Command command) {
        return state.apply(new Position(state.applied().number() + 1), Instant.EPOCH, command).outcome();
    }
}
