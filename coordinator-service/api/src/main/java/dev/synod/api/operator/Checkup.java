package dev.synod.api.operator;

import dev.synod.api.ProblemList;
import java.util.List;
import java.util.Map;

/**
 * What an application reports about itself. It lacks the jobs, elections and listeners that only other applications
 * use at the moment.
 *
 * @param problems errors first
 * @param gauges those of jobs and listeners, as a server's metrics have them
 */
public record Checkup(List<ProblemList.Item> problems, List<Gauge> gauges) {

    /**
     * A metric with all its series.
     *
     * @param name as Prometheus shows it
     */
    public record Gauge(String name, String help, List<Series> series) {}

    /**
     * One value of a metric.
     *
     * @param thousandths the value times 1,000
     */
    public record Series(Map<String, String> labels, long thousandths) {

        public double value() {
            return thousandths / 1e3;
        }
    }
}
