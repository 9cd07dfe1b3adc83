package dev.synod.server.cli.bench;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Shows the results as Mermaid charts in Markdown, which GitHub, GitLab and many editors draw. */
final class Plots {

    private static final List<Double> PERCENTS = List.of(50.0, 90.0, 99.0, 99.9, 100.0);

    private Plots() {}

    /** One chart of the highest rates, and one of the times of each workload. */
    static String of(List<WorkloadResult> results, int clients) {
        var text = new StringBuilder(chart(
                "The most requests that " + clients + " clients could send",
                joined(results, result -> "\"" + result.workload() + "\""),
                "a second",
                results.stream().map(result -> result.most().perSecond()).toList()));
        for (var result : results.stream().filter(WorkloadResult::isMeasured).toList()) {
            text.append('\n').append(chart(
                    result.workload() + ", " + Math.round(result.rate()) + " a second"
                            + (result.isRateReached() ? "" : " (not reached)"),
                    "\"50 %\", \"90 %\", \"99 %\", \"99.9 %\", \"max\"",
                    "ms",
                    PERCENTS.stream().map(result.steady()::millis).toList()));
        }
        return text.toString();
    }

    private static String chart(String title, String labels, String unit, List<Double> values) {
        double highest = values.stream().mapToDouble(Double::doubleValue).max().orElse(0);
        return String.join(
                "\n",
                "```mermaid",
                "xychart-beta",
                "    title \"" + title + "\"",
                "    x-axis [" + labels + "]",
                "    y-axis \"" + unit + "\" 0 --> " + (long) (highest + 1),
                "    bar [" + joined(values, value -> String.format(Locale.ROOT, "%.2f", value)) + "]",
                "```\n");
    }

    private static <T> String joined(List<T> parts, Function<T, String> text) {
        return parts.stream().map(text).collect(Collectors.joining(", "));
    }
}
