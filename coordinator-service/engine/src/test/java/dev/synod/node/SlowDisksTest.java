package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client is gone. Its session must end in time, however slow the disks are, as long as commands are carried out. */
@Tag("long")
class SlowDisksTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final Duration TTL = Duration.ofSeconds(10);

    /** On top of the time to live, for changes of president and for the end itself. */
    private static final Duration BOUND = Duration.ofSeconds(4);

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 190, 210, 250, 300})
    void doNotKeepADeadSessionInAClusterOfThree(int sync) {
        assertThat(end(new Table(3), sync)).isLessThan(TTL.plus(BOUND));
    }

    /** An answer that takes a millisecond misses its receiver's turn, and waits for one more sync. */
    @ParameterizedTest
    @CsvSource({
        "100, 100, 100", "150, 150, 150", "210, 210, 210", "300, 300, 300", "450, 450, 450", "600, 600, 600",
        "1, 300, 300", "300, 1, 300", "1, 450, 450", "450, 450, 1", "100, 250, 400", "1, 1, 600"
    })
    void doNotMakePresidentsReplaceEachOtherIfMessagesTakeTime(int first, int second, int third) {
        var table = new Table(3);
        table.delay(Duration.ofMillis(1));
        table.advance(Duration.ofSeconds(2));
        var syncs = List.of(first, second, third);
        table.all().forEach(node -> table.slowDown(
                node.status().self(), Duration.ofMillis(syncs.get(node.status().self().number() - 1))));
        write(table, 15);
        var settled = table.president().status().ballot();

        assertThat(lifetime(table)).isLessThan(TTL.plus(BOUND));
        assertThat(table.president().status().ballot()).isEqualTo(settled);
    }

    /** One sync that hung says nothing about the next. */
    @Test
    void aSingleSlowSyncDoesNotDelayTheNextElection() {
        var table = new Table(3);
        write(table, 2);
        var president = table.president();
        var hanging = table.others(president).getFirst();
        table.slowDown(hanging.status().self(), Duration.ofSeconds(5));
        table.wait(president.submit(new Command.BreakLock(new LockName("other")), WITHIN));
        table.slowDown(hanging.status().self(), Duration.ZERO);
        table.advance(Duration.ofMillis(5_200));

        table.silence(president.status().self());
        table.advance(Duration.ofMillis(1_500));

        assertThat(table.president()).isNotSameAs(president);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300, 390, 410, 450})
    void doNotKeepADeadSessionAtASingleNode(int sync) {
        assertThat(end(new Table(1), sync)).isLessThan(TTL.plus(BOUND));
    }

    /** Each turn once counted as 0.4 s, because the node had forgotten the slow sync when it ended. */
    @Test
    void norIfASyncTakesManySeconds() {
        var table = new Table(1);
        var session = table.openSession(TTL);
        table.slowDown(new NodeId(1), Duration.ofSeconds(6));

        for (int seconds = 0; seconds < 45; seconds++) {
            write(table, 0);
            table.advance(Duration.ofSeconds(1));
        }

        var read = table.wait(table.node(1).readLocally(state -> state.session(session)));
        assertThat(read).isInstanceOfSatisfying(Answer.Done.class, done -> assertThat(done.value())
                .isEqualTo(Optional.empty()));
    }

    /** A disk that is slower than the others costs its node the presidency once, and the cluster settles. */
    @Test
    void handThePresidencyToAFasterNodeAndOnce() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        var slow = table.president();
        table.slowDown(slow.status().self(), Duration.ofMillis(250));

        write(table, 10);
        var successor = table.president().status();
        write(table, 30);

        assertThat(successor.self()).isNotEqualTo(slow.status().self());
        assertThat(table.president().status().ballot()).isEqualTo(successor.ballot());
    }

    /** Else slow presidents in a row could keep a dead session open, as seed 969 of the simulation found. */
    @Test
    void keepThePresidencyUntilOverdueSessionsCanEnd() {
        var table = new Table(3);
        table.advance(Duration.ofSeconds(2));
        var slow = table.others(table.president()).getFirst();
        table.slowDown(slow.status().self(), Duration.ofMillis(250));
        write(table, 3);
        var transfer = new AdminRequest.Transfer(Optional.of(slow.status().self()));
        var unused = table.president().administer(transfer, WITHIN);

        int tenthsInOffice = 0;
        for (int tenths = 0; tenths < 100; tenths++) {
            write(table, 0);
            table.advance(Duration.ofMillis(100));
            tenthsInOffice += slow.status().role() == NodeStatus.Role.PRESIDING ? 1 : 0;
        }

        assertThat(tenthsInOffice).isBetween(20, 50);
    }

    /** Returns how long after its opening the session was there. */
    private static Duration end(Table table, int sync) {
        table.advance(Duration.ofSeconds(2));
        table.all().forEach(node -> table.slowDown(node.status().self(), Duration.ofMillis(sync)));
        return lifetime(table);
    }

    private static Duration lifetime(Table table) {
        var session = open(table);
        for (int tenths = 0; tenths < 600; tenths++) {
            write(table, 0);
            table.advance(Duration.ofMillis(100));
            if (table.wait(table.node(1).readLocally(state -> state.session(session)))
                            instanceof Answer.Done<?> done
                    && done.value().equals(Optional.empty())) {
                return Duration.ofMillis(100L * tenths);
            }
        }
        return Duration.ofMinutes(1);
    }

    private static void write(Table table, int seconds) {
        for (int tenths = 0; tenths <= 10 * seconds; tenths++) {
            for (Node node : table.all()) {
                var unused = node.submit(new Command.BreakLock(new LockName("other")), WITHIN);
            }
            if (seconds > 0) {
                table.advance(Duration.ofMillis(100));
            }
        }
    }

    private static SessionId open(Table table) {
        var open = new Command.OpenSession(new ProcessName("billing"), TTL, Map.of(), Optional.of("key"));
        for (int tries = 0; tries < 10; tries++) {
            if (table.wait(table.node(1).submit(open, WITHIN)) instanceof Answer.Done<Outcome> done
                    && done.value() instanceof Outcome.SessionOpened opened) {
                return opened.session().id();
            }
        }
        throw new AssertionError("no session in ten tries");
    }
}
