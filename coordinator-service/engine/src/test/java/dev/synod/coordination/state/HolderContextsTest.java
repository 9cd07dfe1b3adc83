package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.TopicName;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Three holds share a lock. One publishes and releases it, after the grant of "early" and before that of "late". */
class HolderContextsTest {

    private static Play story() {
        var play = new Play(Quotas.STANDARD);
        var writer = play.open("writer");
        play.ask(Ask.of("ledger", "writer").in(writer).shared());
        play.ask(Ask.of("ledger", "early").shared());
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("{}"), List.of());
        play.say(new Command.Publish(writer, new TopicName("t"), List.of(draft), Optional.empty()));
        play.release("ledger", "writer");
        play.ask(Ask.of("ledger", "late").shared());
        return play;
    }

    private static List<String> contexts(CoordinationState state) {
        return state.lock(new LockName("ledger")).holders().stream()
                .map(HoldView::context)
                .map(CausalContext::toString)
                .toList();
    }

    @Test
    void aHolderKnowsOnlyOfReleasesBeforeItsGrant() {
        var state = story().coordination;

        assertThat(contexts(state)).containsExactly("lamport=0", "lamport=1;writer@1=1");
        assertThat(contexts(CoordinationState.read(ByteBuffer.wrap(state.write())))).isEqualTo(contexts(state));
    }

    @Test
    void theNewVersionIsWrittenOnlyWhileItIsNeeded() {
        var play = story();
        assertThat(play.coordination.write()[0]).isEqualTo((byte) 3);

        play.release("ledger", "early");
        play.release("ledger", "late");

        byte[] bytes = play.coordination.write();
        assertThat(bytes[0]).isEqualTo((byte) 2);
        bytes[0] = 3;
        assertThatThrownBy(() -> CoordinationState.read(ByteBuffer.wrap(bytes)))
                .hasMessageContaining("no holder with a context of its own");
    }
}
