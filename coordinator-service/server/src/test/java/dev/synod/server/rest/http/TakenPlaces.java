package dev.synod.server.rest.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** Takes all places that a server has for ordinary requests, as many clients would. */
public final class TakenPlaces implements AutoCloseable {

    /** So many requests may be answered and still have their places, which are free a moment later. */
    private static final int ANSWERED = 4;

    private final List<ServedConnection> taken = new ArrayList<>();

    public TakenPlaces(WebServerApplicationContext context) {
        this(context, RequestPriority.ORDINARY);
    }

    private TakenPlaces(WebServerApplicationContext context, RequestPriority priority) {
        var server = (TomcatWebServer) Objects.requireNonNull(context.getWebServer());
        var valve = Stream.of(server.getTomcat().getEngine().getPipeline().getValves())
                .filter(AdmissionValve.class::isInstance)
                .findFirst()
                .orElseThrow();
        var admission = (Admission) Objects.requireNonNull(ReflectionTestUtils.getField(valve, "admission"));
        do {
            taken.add(new ServedConnection(() -> null));
        } while (admission.enter(taken.getLast(), priority));
        for (int i = 0; i < ANSWERED; i++) {
            taken.add(new ServedConnection(() -> null));
            admission.enter(taken.getLast(), RequestPriority.OPERATING);
        }
    }

    /** Takes the places for keep-alives too. */
    public static TakenPlaces ofKeepAlives(WebServerApplicationContext context) {
        return new TakenPlaces(context, RequestPriority.KEEPING);
    }

    @Override
    public void close() {
        taken.forEach(ServedConnection::leave);
    }
}
