package dev.synod.server.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.rest.connection.TakenPlaces;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.test.annotation.DirtiesContext;

/** An instance that has just started has no loop for frequent requests yet, and so no queue. */
@RestDoorTest
@DirtiesContext(classMode = DirtiesContext.ClassMode.BEFORE_CLASS)
class FirstRequestTest {

    @Autowired
    private Http http;

    @Autowired
    private StoppableLoop loop;

    @Autowired
    private WebServerApplicationContext server;

    @Test
    void letsTheFirstRequestOfAnInstanceWaitForAPlace() throws IOException {
        assertThat(loop.registered()).as("connections that the loop has had").isZero();
        loop.stop();
        try (var client = PlainConnection.to(http.port())) {
            try (var _ = new TakenPlaces(server)) {
                client.send("GET /v1/locks/first HTTP/1.1\r\nHost: localhost\r\n\r\n");
                Eventually.await("the loop has the connection", () -> loop.registered() > 0);
                loop.awaitARound();
            }
            loop.advance(Duration.ofMillis(25));

            assertThat(client.answer()).contains(" 200 ");
        } finally {
            loop.resume();
        }
    }
}
