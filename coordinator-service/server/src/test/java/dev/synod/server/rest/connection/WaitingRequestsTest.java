package dev.synod.server.rest.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.synod.server.rest.http.ClientConnection;
import dev.synod.server.rest.http.WaitingRequests;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;

/** If an event loop waited for the node, the node might wait for that loop, and the instance would hang. */
class WaitingRequestsTest {

    @Test
    void aRequestOnAnEventLoopFailsInsteadOfWaiting() {
        var request = new MockHttpServletRequest();
        request.setAttribute(ClientConnection.ATTRIBUTE, new ServedConnection(() -> null));
        var waiter = new WaitingRequests(new Semaphore(1)).waiter(request, Duration.ofSeconds(1));
        var never = new CompletableFuture<String>().orTimeout(10, TimeUnit.SECONDS);

        assertThatIllegalStateException().isThrownBy(() -> waiter.join(never));
        assertThatIllegalStateException().isThrownBy(() -> waiter.await(never));
        assertThat(waiter.join(CompletableFuture.completedFuture("there"))).isEqualTo("there");
    }
}
