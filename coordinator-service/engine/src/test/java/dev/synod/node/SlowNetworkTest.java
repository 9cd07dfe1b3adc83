package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.LockName;
import dev.synod.node.port.Answer;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A round trip takes longer than the patience of 400 ms. Each candidate once gave up before its promises came. */
class SlowNetworkTest {

    private static final Duration WITHIN = Duration.ofSeconds(10);

    @ParameterizedTest
    @CsvSource({"3, 250, 10", "5, 250, 10", "3, 800, 35"})
    void aPresidentIsElectedAndStays(int nodes, int millisOneWay, int seconds) {
        var table = withoutPresident(nodes, Duration.ofMillis(millisOneWay));

        table.advance(Duration.ofSeconds(seconds));
        var ballot = table.president().status().ballot();

        assertThat(command(table.others(table.president()).getFirst(), table, WITHIN)).isInstanceOf(Answer.Done.class);
        table.advance(Duration.ofSeconds(10));
        assertThat(table.president().status().ballot()).isEqualTo(ballot);
    }

    @Test
    void afterwardsASilentPresidentIsMissedAsSoonAsEver() {
        var table = withoutPresident(5, Duration.ofMillis(800));
        table.advance(Duration.ofSeconds(35));
        table.delay(Duration.ZERO);
        table.advance(Duration.ofSeconds(2));
        var other = table.others(table.president()).getFirst();

        table.silence(table.president().status().self());

        assertThat(command(other, table, Duration.ofSeconds(1))).isInstanceOf(Answer.Done.class);
    }

    private static Table withoutPresident(int nodes, Duration oneWay) {
        var table = new Table(nodes);
        table.advance(Duration.ofSeconds(2));
        table.delay(oneWay);
        table.kill(table.president().status().self());
        return table;
    }

    private static Answer<?> command(Node node, Table table, Duration within) {
        return table.wait(node.submit(new Command.BreakLock(new LockName("any")), within));
    }
}
