package dev.synod.server.cli.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.server.cli.http.HttpReply;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class HedgedRequestTest {

    private static final Duration WITHIN = Duration.ofSeconds(10);

    private final AtomicInteger copies = new AtomicInteger();
    private final CompletableFuture<HttpReply> slow = new CompletableFuture<>();

    @AfterEach
    void end() {
        slow.cancel(true);
    }

    @Test
    void copiesThatFailDoNotEndOneThatIsSlow() throws IOException {
        var reply = HedgedRequest.firstReply(Duration.ZERO, WITHIN, (wait, left) -> switch (copies.incrementAndGet()) {
            case 1 -> slow.join();
            case 2 -> throw new IOException("no connection");
            case 3 -> new HttpReply(429, "");
            default -> {
                slow.complete(new HttpReply(200, ""));
                yield new HttpReply(503, "");
            }
        });

        assertThat(reply.status()).isEqualTo(200);
    }

    @Test
    void theFailureOfTheOnlyCopyIsReturnedAtOnce() throws IOException {
        var reply = HedgedRequest.firstReply(Duration.ZERO, Duration.ofDays(1), (wait, left) -> new HttpReply(503, ""));

        assertThat(reply.status()).isEqualTo(503);
    }

    @Test
    void itEndsEvenIfNoCopyDoes() {
        var within = Duration.ofMillis(300);

        assertThatThrownBy(() -> HedgedRequest.firstReply(Duration.ZERO, within, (wait, left) -> slow.join()))
                .isInstanceOf(IOException.class);
    }
}
