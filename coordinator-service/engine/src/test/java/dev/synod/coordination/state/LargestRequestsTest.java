package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Rules;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.LargestRequests.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The state counts all that a client can make large, so that its limit also limits a snapshot. */
class LargestRequestsTest {

    private static final long LIMIT = 1L << 20;
    private static final Rules NEWEST = List.of(Rules.values()).getLast();

    /** A snapshot takes three bytes for the first letter and two for the second. The heap takes two and one. */
    @ParameterizedTest
    @Tag("long")
    @EnumSource
    void aWrittenStateTakesAtMostOneAndAHalfTimesWhatIsCounted(Kind kind) {
        var softly = new SoftAssertions();
        for (String letter : List.of("漢", "é")) {
            var requests = new LargestRequests(NEWEST, letter, LIMIT);
            for (int rounds : List.of(20, 180, 800)) {
                var state = requests.repeat(kind, rounds).state;
                byte[] written = state.write();
                long used = state.memory().used();

                softly.assertThat((long) written.length).as("%s written", kind).isLessThanOrEqualTo(used * 3 / 2);
                softly.assertThat(used).as("%s counted", kind).isLessThanOrEqualTo(LIMIT * 11 / 10);
                softly.assertThat(CoordinationState.read(ByteBuffer.wrap(written)).memory()).isEqualTo(state.memory());
            }
        }
        softly.assertAll();
    }

    /** A new kind of command must be added to {@link LargestRequests}, unless it stores only numbers. */
    @Test
    void everyKindOfCommandIsTried() {
        var tried = new ArrayList<>(everyKind(NEWEST).sent);
        tried.addAll(List.of(Command.ArchiveReached.class, Command.KeepEvents.class, Command.AbandonRun.class));

        assertThat(tried).contains(Command.class.getPermittedSubclasses());
    }

    /** The numbers are those of release 0.1.0. Its nodes must agree with those of this one. */
    @Test
    void level11CountsAndStoresAsItsReleaseDoes() {
        var state = everyKind(Rules.LEVEL_11).state;

        assertThat(List.of(state.memory().used(), state.writeTo(Writer.counting()).checksum()))
                .containsExactly(4_195_717L, 13_822_588_076_219_016L);
    }

    /** A command of the earlier level can be chosen after the first one of the new level. */
    @Test
    void aNodeThatReadsSnapshotsDuringTheUpgradeAgreesWithOneThatDoesNot() {
        var applying = everyKind(Rules.LEVEL_11);
        var restoring = everyKind(Rules.LEVEL_11);
        for (var requests : List.of(applying, restoring)) {
            requests.say(new Command.SetMemoryLimit(16 * LIMIT));
            requests.say(new Command.ArchiveReached(Optional.of(new Position(1_000))));
        }
        for (Rules rules : List.of(Rules.LEVEL_12, Rules.LEVEL_11, Rules.LEVEL_12)) {
            restoring.restore();
            for (var requests : List.of(applying, restoring)) {
                requests.rules = rules;
                List.of(Kind.values()).forEach(kind -> requests.repeat(kind, 5));
                requests.state.check();
            }

            assertThat(restoring.state.memory()).isEqualTo(applying.state.memory());
            assertThat(restoring.state.write()).isEqualTo(applying.state.write());
        }
    }

    private static LargestRequests everyKind(Rules rules) {
        var requests = new LargestRequests(rules, "漢", 4 * LIMIT);
        for (int i = 0; i < 30; i++) {
            List.of(Kind.values()).forEach(kind -> requests.repeat(kind, 3));
        }
        return requests;
    }
}
