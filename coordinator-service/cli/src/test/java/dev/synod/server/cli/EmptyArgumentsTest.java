package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What do the verbs say about an empty name, as from a variable of the shell that is not set? */
@Timeout(60)
class EmptyArgumentsTest {

    private final FakeInstance instance = new FakeInstance();

    @AfterEach
    void end() {
        instance.close();
    }

    private FakeInstance.Run run(String line) {
        return instance.run(line.replace("EMPTY", "").split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lock EMPTY -- true                        | synod lock: NAME
            lead EMPTY -- true                        | synod lead: NAME
            locks EMPTY                               | synod locks: NAME
            locks break EMPTY --reason stuck          | synod locks break: LOCK
            sessions end EMPTY --reason stuck         | synod sessions end: SESSION
            elections transfer e EMPTY --reason stuck | synod elections transfer: CANDIDATE
            topics EMPTY                              | synod topics: NAME
            events EMPTY                              | synod events: TOPIC
            publish EMPTY placed                      | synod publish: TOPIC
            publish orders placed EMPTY               | synod publish: DATA
            pause EMPTY --reason stuck                | synod pause: JOB
            why lock EMPTY                            | synod why: NAME
            snapshot EMPTY                            | synod snapshot: FILE
            """)
    void anEmptyArgumentIsAUsageErrorAndNoRequest(String line, String start) {
        var run = run(line);

        assertThat(run.exitCode()).as(run.said()).isEqualTo(2);
        assertThat(run.said()).startsWith(start + " is empty.");
        assertThat(instance.requests()).isEmpty();
    }

    @Test
    void aCommandMayHaveEmptyArguments() {
        FakeLeases.at(instance);

        assertThat(run("lock x -- test EMPTY = EMPTY").exitCode()).isZero();
    }
}
