package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.HoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.event.PublishRequest;
import dev.synod.embedded.EmbeddedSynodClient;
import dev.synod.sharedlog.LogStore;
import dev.synod.sharedlog.LogStoreException;
import dev.synod.sharedlog.ReplicaListener;
import dev.synod.sharedlog.ReplicaLoop;
import dev.synod.sharedlog.ReplicaSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aop.framework.ProxyFactory;

/** If a connection breaks after the database has committed a row, does the caller get its answer, and one effect? */
@Timeout(120)
class LostAnswersTest {

    private final AtomicBoolean losesNext = new AtomicBoolean();

    private LogStore losing(String url) {
        var proxy = new ProxyFactory(Databases.store(url));
        proxy.addAdvice((MethodInterceptor) call -> {
            var answer = call.proceed();
            if (call.getMethod().getName().equals("append") && losesNext.getAndSet(false)) {
                throw LogStoreException.unknownOutcome("the connection broke", null);
            }
            return answer;
        });
        return (LogStore) proxy.getProxy();
    }

    private <T> T withLostAnswer(Supplier<T> request) {
        losesNext.set(true);
        T answer = request.get();
        assertThat(losesNext).isFalse();
        return answer;
    }

    @Test
    void aRequestIsRepeatedWithTheSameIds(@TempDir Path directory) {
        var url = Databases.h2(directory);
        try (var store = Databases.store(url)) {
            store.createTables();
        }
        try (var loop = ReplicaLoop.start(ReplicaSettings.STANDARD, () -> losing(url), ReplicaListener.NONE)) {
            var client = EmbeddedSynodClient.over(loop.replica(), () -> false);
            loop.replica().started().join();
            var opening = new OpenSessionRequest(Optional.of("p"), Optional.of("1h"), Optional.empty());
            var session = client.open(opening, "key").id();
            var event = new PublishRequest(
                    Optional.of(session), Optional.of("placed"), Optional.empty(), 1, Optional.empty());

            var hold = withLostAnswer(
                    () -> client.acquire("door", "h", HoldRequest.keptFor(Duration.ofHours(1), session)));
            var published = withLostAnswer(() -> client.publishInLane("orders", List.of(event), 0, 1));

            assertThat(client.isCurrent("door", hold.fencingToken().orElseThrow())).isTrue();
            assertThat(client.events("orders", 0, Duration.ZERO)).hasSize(1).isEqualTo(published);
        }
    }
}
