package dev.synod.sample.rolling;

import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One orderly round, and two kills at a bad moment. */
@Tag("long")
class RollingIT {

    @Test
    void noFiringIsMissedOrRunTwiceAndALeaderIsNeverLongAway() {
        // Far below the TTL. How short it is, scripts/endure measures on a machine that does nothing else.
        Rolling.run("once", 1, new Rolling.Restarts(1, 0, Duration.ofSeconds(4)));
    }

    @Test
    void whatKilledInstancesHadBegunIsDoneByTheOneThatIsLeft() throws SQLException {
        Rolling.killInMidRun("killed");
    }
}
