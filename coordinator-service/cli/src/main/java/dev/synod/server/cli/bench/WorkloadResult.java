package dev.synod.server.cli.bench;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * What was measured of one workload.
 *
 * @param most the requests that the clients sent as fast as they could
 * @param rate requests per second of the steady load
 * @param steady the requests at that rate
 */
record WorkloadResult(Workload workload, Measurement most, double rate, Measurement steady) {

    /** A line has 79 characters. */
    private static final String LINE = "%-13s%7s%8s%7s%7s%7s%7s%8s%8s%7s%n";

    static String headings() {
        return LINE.formatted(
                "WORKLOAD", "MOST/S", "RATE/S", "50 %", "90 %", "99 %", "99.9 %", "MAX", "REFUSED", "FAILED");
    }

    /** Whether requests succeeded in both measurements. */
    boolean isMeasured() {
        return most.succeeded() > 0 && steady.succeeded() > 0;
    }

    /** Whether the clients could send all requests of the steady load. */
    boolean isRateReached() {
        return steady.unsent() == 0;
    }

    /** Shows the result below the headings, with times in milliseconds. */
    String row() {
        var line = LINE.formatted(
                workload,
                Math.round(most.perSecond()),
                Math.round(rate),
                time(50),
                time(90),
                time(99),
                time(99.9),
                time(100),
                most.refused() + steady.refused(),
                most.failed() + steady.failed());
        return isRateReached() ? line : line + "  RATE/S was not reached, so the times are lower bounds.\n";
    }

    private String time(double percent) {
        if (steady.succeeded() == 0) {
            return "-";
        }
        double millis = steady.millis(percent);
        return String.format(Locale.ROOT, millis < 10 ? "%.2f" : millis < 100 ? "%.1f" : "%.0f", millis);
    }

    /** Returns the fields of the result as JSON. */
    Map<String, ?> json() {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("workload", workload.toString());
        fields.put("most", json(most, most.perSecond()));
        fields.put("steady", json(steady, rate));
        return fields;
    }

    private static Map<String, ?> json(Measurement measured, double perSecond) {
        var times = new LinkedHashMap<String, Double>();
        times.put("50", measured.millis(50));
        times.put("90", measured.millis(90));
        times.put("99", measured.millis(99));
        times.put("99.9", measured.millis(99.9));
        times.put("max", measured.millis(100));
        var fields = new LinkedHashMap<String, Object>();
        fields.put("perSecond", perSecond);
        fields.put("succeeded", measured.succeeded());
        fields.put("refused", measured.refused());
        fields.put("failed", measured.failed());
        fields.put("unsent", measured.unsent());
        fields.put("millis", measured.succeeded() > 0 ? times : Map.of());
        return fields;
    }
}
