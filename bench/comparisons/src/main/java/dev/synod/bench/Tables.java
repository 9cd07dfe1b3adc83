package dev.synod.bench;

import dev.synod.bench.load.Contender.Trial;
import dev.synod.bench.load.Figures;
import dev.synod.bench.servers.ServerGroup;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints figures as tables in Markdown. */
final class Tables {

    /** Less is an idle server's. */
    private static final double NOTABLE_SHARE = 0.03;

    private Tables() {}

    static void trials(Map<String, Figures> results) {
        head("trial", "calls a second", "slowest and fastest turn", "p50, ms", "p99, ms",
                "processor time for a call, µs", "failed", "lost updates");
        results.forEach((name, figures) -> line(
                name,
                rounded(figures.rates().median()),
                rounded(figures.rates().percentile(0)) + " to " + rounded(figures.rates().percentile(100)),
                exact(figures.latencies().median()),
                exact(figures.latencies().percentile(99)),
                processorTime(figures.microsPerCall()),
                figures.failures(),
                figures.lostUpdates()));
    }

    private static String processorTime(Map<String, Long> micros) {
        long all = micros.values().stream().mapToLong(Long::longValue).sum();
        return micros.entrySet().stream()
                .filter(user -> user.getValue() > all * NOTABLE_SHARE)
                .map(user -> user.getKey() + " " + user.getValue())
                .collect(Collectors.joining(", "));
    }

    static void ratios(List<Row> rows, Map<String, Figures> results) {
        head("row", "trial", "calls a second (p99, ms)", "beside", "calls a second (p99, ms)", "ratio");
        for (var row : rows) {
            var best = Collections.max(row.others(), Comparator.comparingDouble(other -> rate(results, other)));
            line(row.id(), row.subject().name(), rateAndTail(results, row.subject()), best.contender().name(),
                    rateAndTail(results, best), ratio(rate(results, row.subject()) / rate(results, best)));
        }
    }

    private static double rate(Map<String, Figures> results, Trial trial) {
        return Objects.requireNonNull(results.get(trial.name())).rates().median();
    }

    private static String rateAndTail(Map<String, Figures> results, Trial trial) {
        double tail = Objects.requireNonNull(results.get(trial.name())).latencies().percentile(99);
        return String.format(Locale.ROOT, "%s (%.1f)", rounded(rate(results, trial)), tail);
    }

    static void servers(List<ServerGroup> groups) throws IOException {
        head("servers", "until all serve, s", "memory of a node then, MiB", "after the load, MiB");
        for (var group : groups) {
            line(group.name(), exact(group.start().toMillis() / 1e3), group.idleMebibytes(), group.mebibytes());
        }
    }

    static void head(String... columns) {
        System.out.println();
        line((Object[]) columns);
        System.out.println("|---".repeat(columns.length) + "|");
    }

    static void line(Object... cells) {
        System.out.println(Stream.of(cells).map(String::valueOf).collect(Collectors.joining(" | ", "| ", " |")));
    }

    static String rounded(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.1f" : "%,.0f", value);
    }

    /** A command that starts a JVM has less than a hundredth of the rate of a request. */
    private static String ratio(double value) {
        return value < 0.1 ? String.format(Locale.ROOT, "%.2g", value) : exact(value);
    }

    private static String exact(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
