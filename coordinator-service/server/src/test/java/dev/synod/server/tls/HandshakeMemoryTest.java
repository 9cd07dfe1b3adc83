package dev.synod.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HandshakeMemoryTest {

    private final HandshakeMemory<String> memory = new HandshakeMemory<>(100);

    @Test
    void theLargestHandshakeMakesRoom() {
        assertThat(memory.add("client", 40)).isEmpty();
        assertThat(memory.add("stranger", 30)).isEmpty();
        assertThat(memory.add("stranger", 30)).isEmpty();

        assertThat(memory.add("next", 1)).contains("stranger");
        assertThat(memory.add("next", 59)).isEmpty();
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
