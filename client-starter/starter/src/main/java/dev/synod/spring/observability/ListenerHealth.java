package dev.synod.spring.observability;

import dev.synod.spring.listener.Listeners;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;

/** Shows the lag and the last error of the listeners for which this process reads. Sends no request. */
record ListenerHealth(ObjectProvider<Listeners> listeners) {

    /**
     * Not DOWN: one bad event would have each instance restarted or taken out of service in turn, as soon as it reads.
     */
    private static final String FAILING = "FAILING";

    HealthReport health() {
        var all = listeners.stream().flatMap(each -> each.progress().stream()).toList();
        var details = new LinkedHashMap<String, Object>();
        all.forEach(one -> details.put(one.listener(), details(one)));
        boolean isFailing = all.stream().anyMatch(one -> one.failure().isPresent());
        return new HealthReport(isFailing ? FAILING : HealthReport.UP, details);
    }

    private static Map<String, Object> details(Listeners.Progress listener) {
        var details = new LinkedHashMap<String, Object>();
        details.put("topic", listener.topic());
        details.put("reads", listener.reads());
        listener.lag().ifPresent(lag -> details.put("lag", lag));
        listener.failure().ifPresent(failure -> {
            details.put("attempts", failure.attempts());
            details.put("error", failure.error());
        });
        return details;
    }
}
