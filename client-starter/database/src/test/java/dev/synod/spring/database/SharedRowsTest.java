package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.HoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.embedded.EmbeddedSynodClient;
import dev.synod.sharedlog.LogStore;
import dev.synod.sharedlog.ReplicaListener;
import dev.synod.sharedlog.ReplicaLoop;
import dev.synod.sharedlog.ReplicaSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aop.framework.ProxyFactory;

/** Does a release in the background share its row of the log with the next acquire? */
@Timeout(120)
class SharedRowsTest {

    private static final int CALLS = 200;

    private final AtomicInteger rows = new AtomicInteger();

    private LogStore counting(String url) {
        var proxy = new ProxyFactory(Databases.store(url));
        proxy.addAdvice((MethodInterceptor) call -> {
            if (call.getMethod().getName().equals("append")) {
                rows.incrementAndGet();
            }
            return call.proceed();
        });
        return (LogStore) proxy.getProxy();
    }

    @Test
    void aLoopNeedsAboutOneRowForALock(@TempDir Path directory) {
        var url = Databases.h2(directory);
        try (var store = Databases.store(url)) {
            store.createTables();
        }
        try (var loop = ReplicaLoop.start(ReplicaSettings.STANDARD, () -> counting(url), ReplicaListener.NONE)) {
            var client = EmbeddedSynodClient.over(loop.replica(), () -> false);
            loop.replica().started().join();
            var opening = new OpenSessionRequest(Optional.of("p"), Optional.of("1h"), Optional.empty());
            var session = Optional.of(client.open(opening, "key").id());
            Optional<String> none = Optional.empty();
            var request = new HoldRequest(session, none, none, none, Optional.empty(), none, none, Optional.empty())
                    .withWait(Duration.ofSeconds(20));
            rows.set(0);

            for (int call = 0; call < CALLS; call++) {
                client.acquire("door", "h" + call, request);
                assertThat(client.beginRelease("door", "h" + call)).isPresent();
            }

            assertThat(rows).hasValueLessThan(CALLS * 3 / 2);
        }
    }
}
