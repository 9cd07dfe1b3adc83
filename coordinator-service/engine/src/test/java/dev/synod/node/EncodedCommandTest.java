package dev.synod.node;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.ProcessName;
import dev.synod.node.port.PeerMessage.RequestId;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.node.request.CommandEnvelope.EncodedCommand;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which commands of a peer does a president propose? */
class EncodedCommandTest {

    /** The event of a session repeats its metadata. So 2 MB of it filled a state of 64 MB, and new locks got 429. */
    @ParameterizedTest(name = "{0} entries, keys of {1} and values of {2} characters")
    @CsvSource({"16, 256, 256, true", "17, 2, 1, false", "1, 257, 1, false", "1, 1, 257, false"})
    void noneWithMoreMetadataThanTheApiAllows(int entries, int key, int value, boolean isProposed) {
        var metadata = IntStream.range(0, entries)
                .mapToObj(number -> ("%0" + key + "d").formatted(number))
                .collect(toMap(name -> name, name -> Character.toString(0x1F600).repeat(value)));
        var open = new Command.OpenSession(new ProcessName("a"), Duration.ofSeconds(10), metadata, Optional.of("k"));
        var leave = new Command.LeaveQueue(new LockName("l"), new HoldName("h"), new AttemptId(1));
        var opening = new Command.WithSession(open, leave);
        var ofCaller = new Command.WithContext(
                CausalContext.EMPTY, new Command.ByCaller("shop", Optional.empty(), Optional.empty(), open));

        for (var command : List.of(open, opening, ofCaller)) {
            var envelope = CommandEnvelope.of(
                    FeatureLevel.NEWEST, new RequestId(new NodeId(2), 7, 1), Instant.EPOCH, command);

            assertThat(EncodedCommand.read(envelope.encode()).isPresent()).isEqualTo(isProposed);
        }
    }
}
