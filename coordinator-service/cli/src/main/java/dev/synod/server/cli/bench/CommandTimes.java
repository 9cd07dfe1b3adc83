package dev.synod.server.cli.bench;

import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** How long the commands of an instance's clients have taken inside the instance since its start, from its metrics. */
final class CommandTimes {

    /** The whole time, and its parts. */
    enum Part {
        COMMAND("synod_command_seconds", "in all"),
        QUEUE("synod_command_queue_seconds", "until it was proposed"),
        CONSENSUS("synod_command_consensus_seconds", "until it was chosen"),
        APPLY("synod_command_apply_seconds", "until it was applied"),
        SYNC("synod_journal_persist_seconds", "one sync of the journal");

        private final String meter;
        private final String text;

        Part(String meter, String text) {
            this.meter = meter;
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final Pattern VALUE = Pattern.compile("(?m)^(synod_\\w+_seconds_(?:sum|count)) (\\S+)$");

    private final Map<String, Double> values = new HashMap<>();

    /** Reads the metrics' text. Other metrics are ignored. */
    CommandTimes(String metrics) {
        VALUE.matcher(metrics).results().forEach(it -> values.put(it.group(1), Double.valueOf(it.group(2))));
    }

    /** Asks an instance. The times are empty if it does not show its metrics at this address. */
    static CommandTimes of(InstanceClient instance) {
        try {
            var reply = instance.get("/actuator/prometheus", WITHIN);
            return new CommandTimes(reply.ok() ? reply.body() : "");
        } catch (IOException unanswered) {
            return new CommandTimes("");
        }
    }

    /** Returns the mean of each part since {@code before}, in milliseconds. A part that did not occur is missing. */
    Map<Part, Double> since(CommandTimes before) {
        var means = new EnumMap<Part, Double>(Part.class);
        for (var part : Part.values()) {
            double count = difference(before, part.meter + "_count");
            if (count > 0) {
                means.put(part, difference(before, part.meter + "_sum") / count * 1_000);
            }
        }
        return means;
    }

    private double difference(CommandTimes before, String value) {
        return values.getOrDefault(value, 0.0) - before.values.getOrDefault(value, 0.0);
    }
}
