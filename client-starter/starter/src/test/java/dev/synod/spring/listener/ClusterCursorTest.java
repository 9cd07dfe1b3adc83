package dev.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.event.Cursor;
import dev.synod.client.MachineTimers;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A cursor is deleted with its topic. Does a running reader keep its position? */
class ClusterCursorTest {

    private static final CausalCursor.Reader READER = new CausalCursor.Reader("orders", "ledger", 7);

    private Optional<Cursor> stored = Optional.of(new Cursor("orders", "ledger", 3));
    private boolean isNewCluster;

    @AutoClose
    private final MachineTimers timers = new MachineTimers();

    private final SynodClient client = fake(SynodClient.class, (self, method, arguments) -> switch (method.getName()) {
        case "cursor" -> stored;
        case "moveCursor" -> {
            stored = Optional.of(new Cursor("orders", "ledger", (Long) arguments[2]));
            yield stored.get();
        }
        default -> {
            if (isNewCluster) {
                throw new SynodException.Unavailable("no such session");
            }
            yield null;
        }
    });

    private final ClusterCursor cursor = new ClusterCursor(
            client, fake(SynodSession.class, (self, method, arguments) -> Optional.of("p@1")), timers, Duration.ZERO);

    private static <T> T fake(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    @Test
    void aRunningReaderGoesOnWhereItWas() {
        cursor.take(READER);
        stored = Optional.empty();
        assertThat(cursor.take(READER)).hasValue(3);

        cursor.move(READER, 4, () -> {});
        cursor.flush(READER);
        stored = Optional.empty();
        assertThat(cursor.take(READER)).hasValue(4);
        assertThat(stored.map(Cursor::sequence)).contains(4L);
    }

    @Test
    void soDoesOneThatHasJustBegun() {
        cursor.begin(READER, 5);
        stored = Optional.empty();

        assertThat(cursor.take(READER)).hasValue(5);
    }

    @Test
    void aLaterReaderBeginsAsANewOne() {
        cursor.take(READER);
        cursor.release(READER);
        stored = Optional.empty();

        assertThat(cursor.take(READER)).isEmpty();
    }

    @Test
    void aNewClusterDoesNotGetTheOldPosition() {
        cursor.take(READER);
        stored = Optional.empty();
        isNewCluster = true;

        assertThatThrownBy(() -> cursor.take(READER)).isInstanceOf(SynodException.Unavailable.class);
        assertThat(stored).isEmpty();
    }
}
