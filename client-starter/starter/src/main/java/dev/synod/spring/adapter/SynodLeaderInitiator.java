package dev.synod.spring.adapter;

import dev.synod.client.Elections;
import dev.synod.client.Leadership;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.internal.call.KeyNames;
import dev.synod.spring.internal.call.NameTemplate;
import dev.synod.spring.internal.leader.ElectionParticipation;
import dev.synod.spring.internal.wiring.ElectionUser;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.SmartLifecycleRoleController;

/**
 * Connects an election with Spring Integration: it publishes {@link OnGrantedEvent} and {@link OnRevokedEvent}, which
 * start and stop endpoints with a role. The starter defines one bean for each of {@code
 * synod.client.bridge.leader-roles}. The role is also the election's name. A role that is not a valid name in Synod
 * gets a digest, as {@link KeyNames} says.
 *
 * <p>The process is a candidate from the moment the application is ready until this bean stops. Granted and revoked
 * events alternate, and never overlap. If the lead is lost while endpoints are starting, the revoked event follows when
 * they have started. Until then they work without the lead, and only the fencing token of {@link #leadership} protects
 * the data. If a listener yields or stops, this process hands the lead over when all listeners have got the event.
 * A listener of the grant must not throw: Spring then skips the later ones, so the endpoints may not start.
 *
 * <p>{@code @LeaderOnly} methods whose election has the role's name share the lead. A shutdown waits for their calls
 * before it hands the lead over. A yield or a call of {@link #stop()} does not wait: running calls lose the lead, and
 * {@code whenLost} says what happens to them. No other process gets the lead until they have ended.
 */
public final class SynodLeaderInitiator
        implements SmartLifecycle, BeanFactoryAware, ElectionUser, ApplicationListener<ApplicationReadyEvent> {

    private final Elections elections;
    private final String role;
    private final String election;
    private final ApplicationEventPublisher events;
    private final Context context = new RoleContext();
    private final AtomicBoolean running = new AtomicBoolean();
    private final AtomicInteger leaving = new AtomicInteger();
    private volatile boolean isReady;
    private volatile Optional<BeanFactory> beans = Optional.empty();

    /** Read without a lock, so that {@code isLeader} does not wait for a running listener. */
    private volatile Optional<Elections.Candidacy> candidacy = Optional.empty();

    /** Whether a listener of the event that is being published has asked for a yield or a stop. */
    private volatile boolean mustLeave;

    private boolean isPublishing;

    /** The lead of the last granted event, until it is revoked. */
    private volatile Optional<Leadership> told = Optional.empty();

    /** A lead that was granted while this bean was not running. */
    private Optional<Leadership> missed = Optional.empty();

    public SynodLeaderInitiator(Elections elections, String role, ApplicationEventPublisher events) {
        this.elections = elections;
        this.role = role;
        election = NameTemplate.isName(role) ? role : KeyNames.of(role); // that changes a few valid names too
        this.events = events;
    }

    @Override
    public void setBeanFactory(BeanFactory factory) {
        beans = Optional.of(factory);
    }

    @Override
    public List<String> elections() {
        return List.of(election);
    }

    private final class RoleContext implements Context {

        /**
         * False as soon as a stop or a yield begins, since they wait for listeners that work while they lead. Also
         * false after a loss until the next granted event, although this process may lead again.
         */
        @Override
        public boolean isLeader() {
            return running.get() && leaving.get() == 0 && !mustLeave && told.filter(Leadership::isValid).isPresent();
        }

        /** Hands the lead to another candidate, if there is one. This process goes to the end of the queue. */
        @Override
        public void yield() {
            leave();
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
        if (!running.get()) {
            beginRunning().ifPresent(this::grantAgain);
        }
        if (isReady) {
            stand();
        }
    }

    /** Returns the lead that was granted before. */
    private synchronized Optional<Leadership> beginRunning() {
        running.set(true);
        var early = missed.filter(Leadership::isValid);
        missed = Optional.empty();
        return early;
    }

    /** In the candidacy's thread: a listener that works while it leads would block the application's start. */
    private void grantAgain(Leadership early) {
        candidacy.ifPresent(mine -> mine.onGranted(lead -> {
            if (lead.fencingToken() == early.fencingToken() && early.isValid()) {
                granted(lead);
            }
        }));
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
        var mine = elections.stand(election);
        candidacy = Optional.of(mine);
        mine.onGranted(this::granted);
    }

    private void granted(Leadership lead) {
        leaderOnlyMethods().forEach(methods -> methods.watch(lead)); // endpoints that stop may wait for their calls
        try {
            tellGranted(lead);
        } finally {
            lead.onLost(() -> revoked(lead)); // also if a listener failed: others may have begun to work
        }
    }

    private synchronized void tellGranted(Leadership lead) {
        if (!running.get()) {
            missed = Optional.of(lead);
        } else if (lead.isValid()) {
            told = Optional.of(lead);
            publish(new OnGrantedEvent(this, context, role));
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
        if (told.isPresent() && !isPublishing) {
            told = Optional.empty();
            publish(new OnRevokedEvent(this, context, role));
        }
    }

    /** After an exception, Spring skips the later listeners. The one that stops the endpoints may be among them. */
    private void stopEndpoints() {
        beans.ifPresent(factory -> factory.getBeanProvider(SmartLifecycleRoleController.class)
                .forEach(roles -> roles.stopLifecyclesInRole(role)));
    }

    /** Ends the lead afterwards if a listener asks for it: later listeners may still start endpoints. */
    private synchronized void publish(ApplicationEvent event) {
        isPublishing = true;
        try {
            events.publishEvent(event);
        } catch (Throwable failed) {
            if (event instanceof OnRevokedEvent) {
                stopEndpoints();
            }
            throw failed;
        } finally {
            isPublishing = false;
            if (mustLeave) {
                leave();
            } else if (!running.get()) {
                revoked();
            }
        }
    }

    /** Revokes the lead and hands it over. Enters the election again, unless this bean has stopped. */
    private void leave() {
        leaving.incrementAndGet();
        try {
            if (!deferIfInListener()) {
                revokeAndWithdraw();
            }
        } finally {
            leaving.decrementAndGet();
            if (running.get()) {
                candidacy.ifPresent(Elections.Candidacy::standAgain);
            }
        }
    }

    /** Other threads wait here until the publication has ended. */
    private synchronized boolean deferIfInListener() {
        mustLeave = isPublishing;
        return isPublishing;
    }

    private void revokeAndWithdraw() {
        try {
            revoked();
        } finally {
            withdraw(); // also if a listener failed: otherwise no process would work
            revokedIfOver();
        }
    }

    @Override
    public void stop() {
        if (running.compareAndSet(true, false)) {
            leave();
        }
    }

    /** Called by the context. Leader-only methods of this election withdraw next, when their calls have ended. */
    @Override
    public void stop(Runnable stopped) {
        if (leaderOnlyMethods().noneMatch(ElectionParticipation::stands)) {
            stop();
        } else if (running.compareAndSet(true, false)) {
            revoked();
        }
        stopped.run();
    }

    private void withdraw() {
        candidacy.ifPresent(mine ->
                leaderOnlyMethods().findAny().ifPresentOrElse(methods -> methods.withdraw(mine), mine::withdraw));
    }

    private Stream<ElectionParticipation> leaderOnlyMethods() {
        return beans.stream()
                .flatMap(factory -> factory.getBeanProvider(SynodAdvisors.class).stream())
                .flatMap(advisors -> advisors.elections().all().stream())
                .filter(methods -> methods.name().equals(election));
    }

    @Override
    public boolean isRunning() {
        return running.get();
    }

    /**
     * Stops just before {@code @LeaderOnly} hands its leads over, and so before the web server and the schedulers wait
     * for their work.
     */
    @Override
    public int getPhase() {
        return DEFAULT_PHASE - 511;
    }
}
