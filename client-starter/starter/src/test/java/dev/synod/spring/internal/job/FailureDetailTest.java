package dev.synod.spring.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import org.junit.jupiter.api.Test;

class FailureDetailTest {

    @Test
    void aFailureHasItsCauses() {
        var failure = new IllegalStateException("not settled", new ConnectException("bank is down"));

        assertThat(FailureDetail.of(failure)).isEqualTo("""
                java.lang.IllegalStateException: not settled
                Caused by: java.net.ConnectException: bank is down""");
    }

    @Test
    void longMessagesAndManyCausesLeaveRoomForTheLastCause() {
        Throwable failure = new ConnectException("bank is down");
        for (int depth = 0; depth < 20; depth++) {
            failure = new IllegalStateException(depth + " select".repeat(500), failure);
        }

        assertThat(FailureDetail.of(failure))
                .hasSizeLessThanOrEqualTo(1_024)
                .startsWith("java.lang.IllegalStateException: 19 select")
                .endsWith("bank is down");
    }

    @Test
    void aCircleOfCausesEnds() {
        var first = new IllegalStateException("first");
        first.initCause(new IllegalArgumentException("second", first));

        assertThat(FailureDetail.of(first)).hasLineCount(2);
    }
}
