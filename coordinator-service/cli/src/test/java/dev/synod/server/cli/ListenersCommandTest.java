package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.process.ExitCode;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Does {@code synod listeners} show why a listener is behind, and change only the cursor that was meant? */
@Timeout(60)
class ListenersCommandTest {

    private static final String BILLING = "/v1/topics/orders/consumers/billing";
    private static final String IDLE = "{\"topic\":\"refunds\",\"consumer\":\"mail\",\"sequence\":7,\"lag\":0}";

    /** Its cursor in the cluster is behind the one in its database, so the failing event is not the next one. */
    private final String failing = """
            {"topic":"orders","consumer":"billing","sequence":40,"lag":960,"holds":true,"store":"database",\
            "revision":3,"unreadBytes":30,"limitBytes":100,"lost":0,"unreadSince":"%1$s",\
            "error":{"sequence":43,"attempts":12,"message":"no such\\u001b[2J account\\nat line 2","since":"%1$s"}}"""
            .formatted(Instant.now().minusSeconds(190));

    private final FakeInstance instance = new FakeInstance()
            .answers("GET /v1/topics/", "404 {\"type\":\"urn:synod:error:no-such-consumer\"}")
            .answers("GET " + BILLING, failing)
            .answers("GET /v1/topics/refunds/consumers/mail", IDLE)
            .answers("PUT /", "{\"sequence\":5}")
            .answers("DELETE /", "{}");

    @AfterEach
    void end() {
        instance.close();
    }

    @Test
    void eachListenerIsShownWithItsLagAndItsLastError() {
        instance.answers("GET /v1/consumers?", "{\"consumers\":[" + failing + "],\"next\":\"orders\"}")
                .answers("GET /v1/consumers?limit=1000&prefix=&after=orders", "{\"consumers\":[" + IDLE + "]}");

        assertThat(instance.run("listeners").said()).isEqualTo("""
                TOPIC    LISTENER  STATE    AFTER  LAG  WAITING  USED  LAST ERROR
                orders   billing   failing  40     960  3m       30%   event 43: no such [2J account
                refunds  mail      ok       7      0    -        -     -
                """);
        assertThat(instance.run("listeners", "--output=json").said()).contains("\"store\":\"database\"", IDLE);
    }

    @Test
    void aTopicIsShownWithWholeErrorsAndWhatToDo() {
        instance.answers("GET /v1/topics/orders/consumers", "{\"consumers\":[" + failing + "]}");

        assertThat(instance.run("listeners", "orders").said())
                .contains("billing has failed 12 times with event 43, first 3m ago:\n  no such [2J account at line 2\n")
                .contains("synod listeners skip orders billing --event 43");
    }

    @Test
    void aSkipPassesTheEventThatFailsAndNeverGoesBack() {
        assertThat(instance.run("listeners", "skip", "orders", "billing").said()).startsWith("Skipped event 43 ");
        assertThat(instance.requests()).endsWith("PUT " + BILLING);
    }

    @Test
    void withoutAnErrorASkipPassesTheNextEvent() {
        instance.answers("GET " + BILLING, "{\"sequence\":40,\"lag\":1}");

        assertThat(instance.run("listeners", "skip", "orders", "billing").said()).startsWith("Skipped event 41 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "skip orders biling",
                "move orders biling 5",
                "delete orders biling",
                "skip refunds mail",
                "skip orders billing --event=42"
            })
    void whatIsNotThereIsNotChanged(String line) {
        var run = instance.run(("listeners " + line).split(" "));

        assertThat(run.exitCode()).as(run.said()).isEqualTo(ExitCode.FAILED);
        assertThat(run.said()).contains("nothing was changed");
        assertThat(instance.requests()).allMatch(request -> request.startsWith("GET "));
    }

    @Test
    void aMoveMayGoBackAndCreatesACursorOnlyIfAsked() {
        assertThat(instance.run("listeners", "move", "orders", "billing", "5").said()).contains("from 40 to 5.");
        assertThat(instance.requests()).endsWith("PUT " + BILLING + "?rewind=true");
        assertThat(instance.run("listeners", "move", "orders", "new", "5", "--create").exitCode()).isZero();
    }

    @Test
    void aDeleteSaysWhereTheCursorWas() {
        assertThat(instance.run("listeners", "delete", "orders", "billing").said())
                .contains("at 40, with a lag of 960");
        assertThat(instance.requests()).endsWith("DELETE " + BILLING);
    }
}
