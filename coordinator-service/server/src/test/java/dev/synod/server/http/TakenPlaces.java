package dev.synod.server.http;

import dev.synod.testreport.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.web.server.context.WebServerApplicationContext;

/** Takes places of a server, as many clients would. */
public final class TakenPlaces implements AutoCloseable {

    /** How many places are left after slow requests. */
    public static final int FEWEST = 64;

    /** So many requests may be answered and still have their places, which are free a moment later. */
    private static final int ANSWERED = 4;

    private final List<RequestSlot> taken = new ArrayList<>();
    private final Admission admission;
    private boolean isLimitLowered;

    /** Takes those for ordinary requests. */
    public TakenPlaces(WebServerApplicationContext context) {
        this(context.getBean(Admission.class));
        while (admission.enter(another(), RequestPriority.ORDINARY)) {
            // Takes the next.
        }
        for (int i = 0; i < ANSWERED; i++) {
            admission.enter(another(), RequestPriority.OPERATING);
        }
    }

    private TakenPlaces(Admission admission) {
        this.admission = admission;
    }

    static RequestSlot slot() {
        return new RequestSlot(() -> false, () -> {});
    }

    private RequestSlot another() {
        taken.add(slot());
        return taken.getLast();
    }

    /** Takes only the places for requests with large bodies, when the answered ones have given theirs back. */
    public static TakenPlaces ofLargeRequests(WebServerApplicationContext context) {
        var places = new TakenPlaces(context.getBean(Admission.class));
        while (places.taken.size() < places.admission.limits().sending()) {
            var slot = places.another();
            Await.until("a place for a large request", () -> places.admission.enterLarge(slot));
        }
        return places;
    }

    /** Takes three quarters of the places. The rest is for keep-alives and operators. */
    public static TakenPlaces exceptTheReserved(WebServerApplicationContext context) {
        var places = new TakenPlaces(context.getBean(Admission.class));
        while (places.taken.size() < places.admission.limits().requests() * 3 / 4) {
            places.admission.enter(places.another(), RequestPriority.OPERATING);
        }
        return places;
    }

    /** How many requests were refused for lack of a place. */
    public long refused() {
        return (long) admission.refused();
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

    @Override
    public void close() {
        if (isLimitLowered) {
            taken.forEach(each -> admission.took(0)); // while places are taken, a quick request raises the limit by one
        }
        taken.forEach(RequestSlot::leave);
    }
}
