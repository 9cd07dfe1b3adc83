package dev.synod.server.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Lock;
import dev.synod.api.LockPage;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** A slow reader keeps its answer in memory. An estimate that is too low would let many of them fill the heap. */
class AnswerSizeTest {

    @Test
    void aLockCountsAtLeastTheBytesOfItsQueueAlsoInAPage() {
        var waiting = new Lock.Waiting("h".repeat(200), "p".repeat(200) + "@" + Long.MAX_VALUE, "exclusive", 1_000);
        var lock = new Lock("a", Optional.empty(), Optional.empty(), List.of(), Collections.nCopies(1_000, waiting));
        long bytes = JsonMapper.shared().writeValueAsBytes(lock).length;

        assertThat(AnswerSize.ofBody(lock)).isBetween(bytes, 2 * bytes);
        assertThat(AnswerSize.ofBody(new LockPage(List.of(lock, lock), Optional.empty())))
                .isEqualTo(2 * AnswerSize.ofBody(lock));
    }
}
