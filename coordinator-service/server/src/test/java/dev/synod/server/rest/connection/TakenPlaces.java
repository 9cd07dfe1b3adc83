package dev.synod.server.rest.connection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** Takes all places that a server has for ordinary requests, as many clients would. */
public final class TakenPlaces implements AutoCloseable {

    /** How many places are left after slow requests. */
    public static final int FEWEST = 64;

    /** So many requests may be answered and still have their places, which are free a moment later. */
    private static final int ANSWERED = 4;

    private final List<ServedConnection> taken = new ArrayList<>();
    private final Admission admission;
    private boolean isLimitLowered;

    public TakenPlaces(WebServerApplicationContext context) {
        this(context, RequestPriority.ORDINARY);
    }

    private TakenPlaces(Admission admission) {
        this.admission = admission;
    }

    private static Admission admission(WebServerApplicationContext context) {
        var server = (TomcatWebServer) Objects.requireNonNull(context.getWebServer());
        var valve = Stream.of(server.getTomcat().getEngine().getPipeline().getValves())
                .filter(AdmissionValve.class::isInstance)
                .findFirst()
                .orElseThrow();
        return (Admission) Objects.requireNonNull(ReflectionTestUtils.getField(valve, "admission"));
    }

    private TakenPlaces(WebServerApplicationContext context, RequestPriority priority) {
        this(admission(context));
        do {
            taken.add(new ServedConnection(() -> null));
        } while (admission.enter(taken.getLast(), priority));
        for (int i = 0; i < ANSWERED; i++) {
            taken.add(new ServedConnection(() -> null));
            admission.enter(taken.getLast(), RequestPriority.OPERATING);
        }
    }

    /** Takes only the places for requests with large bodies. */
    public static TakenPlaces ofLargeRequests(WebServerApplicationContext context) {
        var places = new TakenPlaces(admission(context));
        do {
            places.taken.add(new ServedConnection(() -> null));
        } while (places.admission.enterLarge(places.taken.getLast(), 0));
        return places;
    }

    /** Takes three quarters of the places. The rest is for keep-alives and operators. */
    public static TakenPlaces exceptTheReserved(WebServerApplicationContext context) {
        var places = new TakenPlaces(admission(context));
        while (places.taken.size() < places.admission.limits().requests() * 3 / 4) {
            places.taken.add(new ServedConnection(() -> null));
            places.admission.enter(places.taken.getLast(), RequestPriority.OPERATING);
        }
        return places;
    }

    /** Whether a large request has a place. It still has it for a moment after its answer. */
    public static boolean hasLargeRequests(WebServerApplicationContext context) {
        return admission(context).isBusyWithLarge(1_000_000);
    }

    /** How many requests were refused without a thread. */
    public long refusedAtOnce() {
        return (long) admission.refused();
    }

    /** Takes the places for keep-alives too. */
    public static TakenPlaces ofKeepAlives(WebServerApplicationContext context) {
        return new TakenPlaces(context, RequestPriority.KEEPING);
    }

    /** Also lowers the limit to {@link #FEWEST}. */
    public static TakenPlaces afterSlowRequests(WebServerApplicationContext context) {
        var places = new TakenPlaces(context);
        for (int i = 0; i < 100; i++) {
            places.admission.took(Duration.ofSeconds(1).toNanos());
        }
        places.isLimitLowered = true;
        return places;
    }

    /** Frees two places, and those of answered requests. */
    public void freeAFew() {
        taken.subList(0, ANSWERED + 2).forEach(ServedConnection::leave);
    }

    /** Frees all places, but leaves the limit as it is. */
    public void freeAll() {
        taken.forEach(ServedConnection::leave);
    }

    @Override
    public void close() {
        if (isLimitLowered) {
            taken.forEach(each -> admission.enter(each, RequestPriority.OPERATING));
            taken.forEach(each -> admission.took(0)); // while places are taken, a quick request raises the limit by one
        }
        freeAll();
    }
}
