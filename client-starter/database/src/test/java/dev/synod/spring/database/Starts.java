package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.boot.InvalidSettingException;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.AbstractStringAssert;
import org.springframework.test.util.ReflectionTestUtils;

/** The two right ends of a start: the application gets a lock, or it is refused. */
final class Starts {

    /** Lets an H2 start in a container. */
    static final String ALONE = "synod.client.instances=one";

    private Starts() {}

    static void locks(String url, String... settings) {
        try (var branch = Branch.start(url, List.of(), settings)) {
            locks(branch);
        }
    }

    static void locks(Branch branch) {
        branch.locks().acquire("door", Duration.ofSeconds(30)).close();
    }

    /** The problem and the remedy, as the report of the failed start has them. */
    static AbstractStringAssert<?> refusal(String url, String... settings) {
        return refusal(url, List.of(), settings);
    }

    static AbstractStringAssert<?> refusal(String url, List<Class<?>> more, String... settings) {
        try {
            Branch.start(url, more, settings).close();
        } catch (RuntimeException failed) {
            for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
                if (cause instanceof InvalidSettingException invalid) {
                    return assertThat(invalid.getMessage() + ". " + ReflectionTestUtils.getField(invalid, "remedy"))
                            .hasLineCount(1);
                }
            }
            throw failed;
        }
        throw new AssertionError("it has started");
    }
}
