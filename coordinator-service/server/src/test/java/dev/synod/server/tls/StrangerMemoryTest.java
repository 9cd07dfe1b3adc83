package dev.synod.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StrangerMemoryTest {

    private final StrangerMemory<String> memory = new StrangerMemory<>(100);

    @Test
    void aLargeHandshakeMakesRoomBeforeAnOlderSmallOne() {
        assertThat(memory.add("client", 20)).isEmpty();
        assertThat(memory.add("stranger", 40)).isEmpty();
        assertThat(memory.add("stranger", 40)).isEmpty();

        assertThat(memory.add("next", 1)).containsExactly("stranger");
        assertThat(memory.add("next", 79)).isEmpty();
    }

    @Test
    void smallHandshakesThatStallDoNotKeepOutALargerOne() {
        for (int number = 0; number < 20; number++) {
            assertThat(memory.add("stalled-" + number, 5)).isEmpty();
        }

        assertThat(memory.add("client", 15)).containsExactly("stalled-0", "stalled-1", "stalled-2");
    }

    @Test
    void aHandshakeThatEndsTwiceMakesRoomOnce() {
        assertThat(memory.add("client", 100)).isEmpty();
        memory.remove("client");
        memory.remove("client");

        assertThat(memory.add("next", 100)).isEmpty();
        assertThat(memory.add("next", 1)).contains("next");
    }
}
