package dev.synod.server.rest.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** If an event loop waited for the node, all connections of its port would wait too. */
class WaitingRequestsTest {

    @Test
    void aRequestOnAnEventLoopFailsInsteadOfWaiting() {
        var request = Requests.of("GET", Map.of(), new ClientConnection() {
            @Override
            public CompletableFuture<?> gone() {
                return new CompletableFuture<>();
            }

            @Override
            public boolean mayWait() {
                return false;
            }
        });
        var waiter = new WaitingRequests(new Semaphore(1)).waiter(request, Duration.ofSeconds(1));
        var never = new CompletableFuture<String>().orTimeout(10, TimeUnit.SECONDS);

        assertThatIllegalStateException().isThrownBy(() -> waiter.join(never));
        assertThatIllegalStateException().isThrownBy(() -> waiter.await(never));
        assertThat(waiter.join(CompletableFuture.completedFuture("there"))).isEqualTo("there");
    }
}
