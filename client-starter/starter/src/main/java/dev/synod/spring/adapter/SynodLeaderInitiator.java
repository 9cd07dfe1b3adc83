package dev.synod.spring.adapter;

import dev.synod.client.Elections;
import dev.synod.client.Leadership;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

/**
 * Connects an election with Spring Integration: it publishes {@link OnGrantedEvent} and {@link OnRevokedEvent}, which
 * start and stop endpoints with a role. Define one bean for each role; the role is also the election's name.
 *
 * <p>The process is a candidate from the moment the application is ready until this bean stops. Granted and revoked
 * events alternate, and never overlap. If the lead is lost while endpoints are starting, the revoked event follows when
 * they have started. Until then they work without the lead, and only the fencing token of {@link #leadership} protects
 * the data.
 */
public final class SynodLeaderInitiator implements SmartLifecycle, ApplicationListener<ApplicationReadyEvent> {

    private final Elections elections;
    private final String role;
    private final ApplicationEventPublisher events;
    private final Context context = new Standing();
    private final AtomicBoolean running = new AtomicBoolean();
    private final AtomicInteger yielding = new AtomicInteger();
    private volatile boolean isReady;

    /** Read without a lock, so that {@code isLeader} does not wait for a running listener. */
    private volatile Optional<Elections.Candidacy> candidacy = Optional.empty();

    private Optional<Leadership> told = Optional.empty();

    public SynodLeaderInitiator(Elections elections, String role, ApplicationEventPublisher events) {
        this.elections = elections;
        this.role = role;
        this.events = events;
    }

    private final class Standing implements Context {

        /** False as soon as a stop or a yield begins, since they wait for listeners that work while they lead. */
        @Override
        public boolean isLeader() {
            return running.get() && yielding.get() == 0 && leadership().isPresent();
        }

        /** Hands the lead to another candidate, if there is one. This process goes to the end of the queue. */
        @Override
        public void yield() {
            yielding.incrementAndGet();
            try {
                revoked();
                candidacy.ifPresent(Elections.Candidacy::withdraw);
                revokedIfOver();
            } finally {
                yielding.decrementAndGet();
            }
            if (running.get()) {
                candidacy.ifPresent(Elections.Candidacy::standAgain);
            }
        }

        @Override
        public String getRole() {
            return role;
        }
    }

    /** The lead with its fencing token; empty if this process does not lead. */
    public Optional<Leadership> leadership() {
        return candidacy.flatMap(Elections.Candidacy::leadership);
    }

    /** The leader as last reported; empty if there is none or nothing was reported yet. */
    public Optional<String> leader() {
        return candidacy.flatMap(Elections.Candidacy::leader);
    }

    /** Does not enter the election the first time, since the application is not ready yet. */
    @Override
    public void start() {
        running.set(true);
        if (isReady) {
            stand();
        }
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent ready) {
        isReady = true;
        if (running.get()) {
            stand();
        }
    }

    /** Enters the election now, without waiting until the application is ready. */
    public void stand() {
        var before = candidacy;
        if (before.isPresent()) {
            before.get().standAgain();
            return;
        }
        var mine = elections.stand(role);
        candidacy = Optional.of(mine);
        mine.onGranted(this::granted);
    }

    private void granted(Leadership lead) {
        try {
            tellGranted(lead);
        } finally {
            lead.onLost(() -> revoked(lead)); // also if a listener failed: others may have begun to work
        }
    }

    private synchronized void tellGranted(Leadership lead) {
        if (running.get() && lead.isValid()) {
            told = Optional.of(lead);
            events.publishEvent(new OnGrantedEvent(this, context, role));
        }
    }

    private synchronized void revoked(Leadership lead) {
        if (told.filter(lead::equals).isPresent()) {
            revoked();
        }
    }

    /** For a lead that was granted just before a withdrawal, which reports no loss. */
    private synchronized void revokedIfOver() {
        if (told.filter(lead -> !lead.isValid()).isPresent()) {
            revoked();
        }
    }

    private synchronized void revoked() {
        if (told.isPresent()) {
            told = Optional.empty();
            events.publishEvent(new OnRevokedEvent(this, context, role));
        }
    }

    @Override
    public void stop() {
        if (running.compareAndSet(true, false)) {
            revoked();
            candidacy.ifPresent(Elections.Candidacy::withdraw);
        }
    }

    @Override
    public boolean isRunning() {
        return running.get();
    }

    /**
     * The same phase as for {@code @LeaderOnly}: before the web server and the schedulers wait for their work.
     */
    @Override
    public int getPhase() {
        return DEFAULT_PHASE - 512;
    }
}
