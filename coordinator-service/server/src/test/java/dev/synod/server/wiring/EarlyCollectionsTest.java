package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** When does a sidecar collect? */
class EarlyCollectionsTest {

    @Test
    void afterEachGrowthButNotAgainAndAgainForALargeState() {
        var megabytes = new AtomicLong();
        var collectedAt = new ArrayList<Long>();
        var check = new EarlyCollections.Check(
                () -> megabytes.get() << 20, () -> collectedAt.add(megabytes.getAndSet(60)));

        for (int used : List.of(20, 40, 90, 60, 100, 101, 25, 65, 66)) {
            megabytes.set(used);
            check.run();
        }

        assertThat(collectedAt).containsExactly(90L, 101L, 66L);
    }
}
