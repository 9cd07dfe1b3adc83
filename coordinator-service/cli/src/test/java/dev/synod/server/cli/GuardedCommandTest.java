package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Do {@code synod lock} and {@code synod lead} keep their own options apart from those of their command? */
@Timeout(60)
class GuardedCommandTest {

    private final FakeInstance instance = new FakeInstance();

    @AfterEach
    void end() {
        instance.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lock x echo --help",
                "lock x echo -V",
                "lock x echo -n hello",
                "lock x echo hello --wait 1s",
                "lock x echo hello -- world",
                "lead x --ttl 5s echo --help"
            })
    void anOptionAfterTheCommandNeedsTwoDashesBeforeTheCommand(String line) {
        var run = instance.runWithUrlAt(1, line.split(" "));

        assertThat(run.exitCode()).as(run.said()).isEqualTo(2);
        assertThat(run.said()).contains("Write -- before the command", "NAME [OPTION...] -- echo");
        assertThat(instance.requests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lock x -- test --help = --help",
                "lock x --ttl=5s -- test -- = --",
                "lock -- x test -n word",
                "lock x --ttl 5s test a = a",
                "lock x test - = -"
            })
    void theCommandGetsAllOfItsArguments(String line) {
        FakeLeases.at(instance);

        var run = instance.runWithUrlAt(1, line.split(" "));

        assertThat(run.exitCode()).as(run.said()).isZero();
        assertThat(instance.requests()).anyMatch(request -> request.startsWith("PUT /v1/locks/x/"));
    }
}
