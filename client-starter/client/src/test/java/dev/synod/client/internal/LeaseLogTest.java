package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.synod.api.Election;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.client.Elections;
import dev.synod.client.LockOptions;
import dev.synod.client.SessionSettings;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Does the log say once what has changed: a lead, the loss of what was held, another number of permits? */
class LeaseLogTest {

    private final HandTimers timers = new HandTimers();
    private final ScriptedClient client = new ScriptedClient();
    private final SessionKeeper keeper = new SessionKeeper(
            client, timers, timers, SessionSettings.of("p", Duration.ofSeconds(10)));
    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.synod.client");
    private final List<String> lines = new ArrayList<>();
    /** Not of {@code java.util.logging}: that drops all lines once a shutdown has begun. */
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent written) {
            if (written.getLevel().isGreaterOrEqual(Level.INFO) && !written.getMessage().contains("state=")) {
                lines.add(written.getFormattedMessage());
            }
        }
    };

    @BeforeEach
    void start() {
        logger.setLevel(Level.INFO); // an application that another test has started may have changed it
        appender.start();
        logger.addAppender(appender);
        keeper.start();
        timers.run();
    }

    @AfterEach
    void end() {
        logger.detachAppender(appender);
        logger.setLevel(null);
    }

    private Elections.Candidacy lead(long term) {
        var candidacy = new SessionElections(client, keeper, timers, timers, "me").stand("reports");
        timers.run();
        var mine = client.candidate.orElseThrow();
        client.elections.add(
                () -> new Election("reports", Optional.of(term), Optional.of(mine), List.of(mine), term));
        timers.advance(Duration.ofSeconds(1));
        return candidacy;
    }

    @Test
    void aLeadThatIsGivenBackHasTwoLines() {
        var candidacy = lead(1042);
        assertThat(lines).containsExactly("leads reports with fencing token 1042");

        candidacy.withdraw();
        timers.advance(Duration.ofSeconds(5));

        assertThat(lines).hasSize(2).last().asString().startsWith("no longer leads reports");
    }

    @Test
    void aLeaderWithoutItsRightWarnsThatItBlocksTheElection() {
        lead(1042);
        logger.setLevel(Level.WARN);
        client.beforeStanding = () -> {
            throw ScriptedClient.refused(ProblemType.FORBIDDEN);
        };

        timers.advance(Duration.ofSeconds(5));

        assertThat(lines).filteredOn(line -> line.contains("or withdraw the candidate")).hasSize(1);
    }

    @Test
    void aPlaceInAQueueThatThisProcessMayNoLongerLeaveHasOneLine() {
        client.holds.add(() -> ScriptedClient.waiting("s1"));
        client.holds.add(() -> {
            throw ScriptedClient.refused(ProblemType.FORBIDDEN);
        });
        var locks = new SessionLocks(client, keeper, timers, timers);

        assertThatThrownBy(() -> locks.tryAcquire("ledger", Duration.ofMinutes(5)))
                .isInstanceOf(SynodException.Refused.class);

        assertThat(lines).singleElement().asString().contains("has lost its right to the lock ledger while it waited");
    }

    @Test
    void anotherNumberOfPermitsHasOneLine() {
        var locks = new SessionLocks(client, keeper, timers, timers);
        for (int i = 0; i < 3; i++) {
            client.holds.add(() -> {
                throw ScriptedClient.usedWith(3);
            });
            client.holds.add(() -> ScriptedClient.held("s1", 42));
            locks.tryAcquire("limit.reports", LockOptions.permits(5), Duration.ZERO).orElseThrow().close();
        }

        assertThat(lines)
                .containsExactly("the lock limit.reports is in use with 3 permits, not 5. This process uses it with 3 "
                        + "too, until it is free for a moment");
    }

    @Test
    void whatIsLostWithTheSessionHasALineEach() {
        client.holds.add(() -> ScriptedClient.held("s1", 1043));
        client.runs.add(() -> new Run(
                "report", ScriptedClient.WHENEVER, Run.State.claimed, "p", "s1", 1, 3, 1044, 1044,
                ScriptedClient.WHENEVER, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()));
        new SessionLocks(client, keeper, timers, timers).acquire("ledger", Duration.ZERO);
        new SessionRuns(client, keeper, timers, timers).claim("report", ScriptedClient.WHENEVER, 3);
        lead(1045);
        lines.clear();

        client.isSilent = true;
        timers.advance(Duration.ofSeconds(20));

        assertThat(lines)
                .containsExactlyInAnyOrder(
                        "lost the lock ledger with fencing token 1043: the session s1 has ended",
                        "lost the run 1970-01-01T00:00:00Z of report with fencing token 1044: the session s1 has ended",
                        "no longer leads reports with fencing token 1045: the session s1 has ended");
    }
}
