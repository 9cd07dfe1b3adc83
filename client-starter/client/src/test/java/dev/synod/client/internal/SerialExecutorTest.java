package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Are later grants and losses still reported after a listener has failed? */
class SerialExecutorTest {

    @Test
    void tasksGoOnAfterAnError() {
        var threads = new ArrayDeque<Runnable>();
        var done = new ArrayList<String>();
        var serial = new SerialExecutor(threads::add);
        serial.execute(() -> {
            throw new NoClassDefFoundError("a listener's class");
        });
        serial.execute(() -> done.add("queued"));

        assertThatThrownBy(threads.remove()::run).isInstanceOf(NoClassDefFoundError.class);
        serial.execute(() -> done.add("later"));
        threads.forEach(Runnable::run);

        assertThat(done).containsExactly("queued", "later");
    }

    @Test
    void tasksGoOnAfterACheckedException() {
        var done = new ArrayList<String>();
        var serial = new SerialExecutor(Runnable::run);

        serial.execute(() -> throwAsKotlinDoes(new IOException("no file")));
        serial.execute(() -> done.add("later"));

        assertThat(done).containsExactly("later");
    }

    @SuppressWarnings("unchecked") // so that the compiler does not see a checked exception
    private static <E extends Exception> void throwAsKotlinDoes(Exception checked) throws E {
        throw (E) checked;
    }
}
