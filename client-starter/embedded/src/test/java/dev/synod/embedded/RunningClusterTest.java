package dev.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.OpenSessionRequest;
import dev.synod.api.event.PublishRequest;
import dev.synod.client.SynodClient;
import dev.synod.client.internal.SynodClientContract;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.util.RawValue;

/** Does an engine on the machine's clock do what every client promises? */
@Timeout(60)
class RunningClusterTest extends SynodClientContract {

    private final EmbeddedCluster cluster = EmbeddedCluster.running();
    private final SynodClient client = cluster.connect();

    @Override
    protected SynodClient client() {
        return client;
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** The REST client does so. Bytes that are not UTF-8 would stop all readers of the topic. */
    @ParameterizedTest
    @ValueSource(chars = {Character.MIN_HIGH_SURROGATE, Character.MIN_LOW_SURROGATE})
    void halfACharacterInAnEventBecomesAQuestionMark(char half) {
        assertThat(publishedAndRead(new RawValue("[\"" + half + half + "\"]"))).isEqualTo(List.of("??"));
    }

    @Test
    void anEventIsReadAlthoughItsNamesCollideInJacksonsTable() {
        var data = IntStream.range(0, 1 << 14).filter(bits -> Integer.bitCount(bits) == 7).limit(3000).boxed().collect(
                Collectors.toMap(
                        bits -> Integer.toBinaryString(bits + (7 << 14)).replace("0", "aaaa").replace("1", "bbbb"),
                        bits -> bits));

        assertThat(publishedAndRead(data)).isEqualTo(data);
    }

    private @Nullable Object publishedAndRead(Object data) {
        var session = client.open(new OpenSessionRequest(Optional.of("p"), Optional.empty(), Optional.empty()), "k");
        var event = new PublishRequest(
                Optional.of(session.id()), Optional.of("placed"), Optional.empty(), data, Optional.empty());
        client.publish("orders", List.of(event), "k");
        return client.events("orders", 0, Duration.ZERO).getFirst().data();
    }
}
