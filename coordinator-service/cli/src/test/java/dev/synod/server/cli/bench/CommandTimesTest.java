package dev.synod.server.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.bench.CommandTimes.Part;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandTimesTest {

    private static CommandTimes times(double seconds, int commands) {
        return new CommandTimes("""
                # TYPE synod_command_seconds histogram
                synod_command_seconds_bucket{le="1.0E-5"} 3
                synod_command_seconds_count %d
                synod_command_seconds_sum %s
                synod_command_queue_seconds_count 4
                synod_command_queue_seconds_sum 2.0E-4
                """.formatted(commands, seconds));
    }

    @Test
    void onlyTheCommandsSinceTheBeginningCount() {
        assertThat(times(0.5, 300).since(times(0.1, 100))).containsExactly(Map.entry(Part.COMMAND, 2.0));
    }

    @Test
    void anInstanceThatShowsNoMetricsHasNoTimes() {
        assertThat(new CommandTimes("").since(new CommandTimes(""))).isEmpty();
    }
}
