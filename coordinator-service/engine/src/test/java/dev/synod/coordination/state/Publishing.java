package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.TopicView;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A state with the standard limits, and short words for commands about events. Only {@link #check} checks it. */
final class Publishing {

    CoordinationState state = new CoordinationState();
    Rules rules = Rules.NEWEST;
    Instant now = Instant.EPOCH;

    /** The clock of the session that the last command named. */
    CausalContext context = CausalContext.EMPTY;

    private long slot;

    Outcome say(Command command) {
        ApplyResult applied = state.apply(new Position(++slot), now, command, rules);
        context = applied.context();
        return applied.outcome();
    }

    SessionId open(String process) {
        return ((Outcome.SessionOpened) say(LargestRequests.opening(process))).session().id();
    }

    /** Returns a command for so many events with this text as their data. */
    static Command.Publish events(SessionId session, String topic, int count, String text) {
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of('"' + text + '"'), List.of());
        return new Command.Publish(session, new TopicName(topic), Collections.nCopies(count, draft), Optional.empty());
    }

    static Command.Publish withKey(Command.Publish events, String key) {
        return new Command.Publish(events.session(), events.topic(), events.drafts(), Optional.of(key));
    }

    /** Publishes so many times 100 events of 1 KB. Returns the first refusal. */
    Optional<Outcome> hundreds(SessionId session, String topic, int times) {
        var hundred = events(session, topic, 100, "x".repeat(1_000));
        return Stream.generate(() -> say(hundred))
                .limit(times)
                .filter(outcome -> !(outcome instanceof Outcome.Published))
                .findFirst();
    }

    TopicView topic(String name) {
        return state.topics().seen(new TopicName(name));
    }

    /** Checks the whole state, and goes on with what a node reads from its snapshot. */
    void check() {
        state.check();
        var read = CoordinationState.read(ByteBuffer.wrap(state.write()));
        assertThat(read.memory()).isEqualTo(state.memory());
        state = read;
    }
}
