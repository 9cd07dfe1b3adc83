package dev.synod.spring.observability;

import dev.synod.api.ProblemList;
import dev.synod.client.internal.json.ApiRecords;
import dev.synod.spring.internal.operator.ProblemMonitor;
import java.util.Map;
import java.util.Objects;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Shows the problems of the last check, and sends no request. Spring Boot does not know its statuses, so they do not
 * change that of the application: a restart repairs no failed job.
 */
record ProblemHealth(ObjectProvider<ProblemMonitor> monitor) {

    HealthReport health() {
        var problems = monitor.stream().flatMap(one -> one.last().problems().stream()).toList();
        var status = problems.isEmpty() ? HealthReport.UP
                : problems.get(0).severity() == ProblemList.Severity.error ? "FAILING" : "WARNING";
        return new HealthReport(status, Map.of("problems", Objects.requireNonNull(ApiRecords.answer(problems))));
    }
}
