package dev.synod.server.rest.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who gets a place, and who must give it up. */
class ClientPlacesTest {

    private final AtomicLong nanos = new AtomicLong(-1);
    private final ClientPlaces places = new ClientPlaces(nanos::get);

    @Test
    void areLimited() {
        var first = new Client(false);
        assertThat(places.enter(first, 2)).isTrue();
        assertThat(places.enter(new Client(false), 2)).isTrue();
        assertThat(places.enter(new Client(false), 2)).isFalse();

        places.leave(first);

        assertThat(places.enter(new Client(false), 2)).isTrue();
        assertThat(places.enter(new Client(false), 2)).isFalse();
    }

    @Test
    void areTakenFromTheFirstClientThatKeepsOthersWaiting() {
        var busy = new Client(false);
        var slow = new Client(true);
        var slowToo = new Client(true);
        for (var client : new Client[] {busy, slow, slowToo}) {
            assertThat(places.enter(client, 3)).isTrue();
        }

        assertThat(places.enter(new Client(false), 3)).isTrue();

        assertThat(slow.disconnected).isTrue();
        assertThat(slowToo.disconnected || busy.disconnected).isFalse();
    }

    @Test
    void areNotTakenAgainWhileManyHaveNotLeftYet() {
        var slow = IntStream.range(0, 8).mapToObj(i -> new Client(true)).toList();
        slow.forEach(client -> assertThat(places.enter(client, 8)).isTrue());
        for (int i = 0; i < 3; i++) {
            assertThat(places.enter(new Client(true), 8)).isTrue();
        }
        assertThat(places.enter(new Client(true), 8)).as("their memory is still in use").isFalse();

        slow.forEach(places::leave);

        assertThat(places.enter(new Client(true), 8)).isTrue();
    }

    /** Thousands of requests may be refused in a second, so none of them looks at all clients. */
    @Test
    void areNotSearchedForSlowClientsBehindTheFirstNewOne() {
        places.enter(new Client(false), 3);
        var next = new Client(false);
        next.isNew = true;
        places.enter(next, 3);
        places.enter(new Client(true), 3);
        assertThat(places.enter(new Client(false), 3)).isFalse();

        next.isNew = false;

        assertThat(places.enter(new Client(false), 3)).isTrue();
    }

    /** Without a quorum, all requests get old, although their clients are not slow. */
    @Test
    void areSearchedOnlyNowAndThenIfManyWaitForTheNode() {
        var waiting = IntStream.range(0, 300).mapToObj(i -> new Client(false)).toList();
        waiting.forEach(client -> places.enter(client, 300));

        for (int i = 0; i < 1_000; i++) {
            assertThat(places.enter(new Client(false), 300)).isFalse();
        }
        assertThat(waiting).allMatch(client -> client.timesAsked == 1);

        waiting.subList(298, 300).forEach(client -> client.slow = true);
        nanos.addAndGet(Duration.ofMillis(100).toNanos());
        assertThat(places.enter(new Client(false), 300)).isTrue();
        assertThat(places.enter(new Client(false), 300)).as("no pause after a search with a result").isTrue();
    }

    private static final class Client implements ClientConnection {

        private boolean slow;
        private int timesAsked;
        private boolean isNew;
        private boolean disconnected;

        private Client(boolean slow) {
            this.slow = slow;
        }

        @Override
        public CompletableFuture<?> gone() {
            return new CompletableFuture<>();
        }

        @Override
        public boolean isNew() {
            return isNew;
        }

        @Override
        public boolean isAwaited() {
            timesAsked++;
            return slow;
        }

        @Override
        public void disconnect() {
            disconnected = true;
        }
    }
}
