package dev.synod.spring.internal.leader;

import dev.synod.client.Lease;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.call.WorkResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;

/**
 * Keeps one {@link Lifecycle} bean running while it is started and this process leads. From its start until it has
 * stopped, the bean counts as one running call of the leader, so the lead is not handed over before that.
 */
public final class LedLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(LedLifecycle.class);

    /** Nothing reports that the application has withdrawn the candidacy itself, so a running bean's lead is polled. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(true);

    private final Lifecycle bean;
    private final ElectionParticipation election;
    private final Timers timers;
    private final Executor threads;

    /** The call of {@code start()} that waits for a lead, or was made under it; null after {@code stop()}. */
    private volatile @Nullable ProxyMethodInvocation start;

    /** Steps run one after the other. Only they use the fields below. */
    private CompletableFuture<?> steps = DONE;

    private @Nullable Lease runsUnder;
    private Timers.Timer next = () -> {};

    public LedLifecycle(Lifecycle bean, ElectionParticipation election, Timers timers, Executor threads) {
        this.bean = bean;
        this.election = election;
        this.timers = timers;
        this.threads = threads;
        election.onChange(this::changed);
    }

    public void start(ProxyMethodInvocation call) {
        start = call;
        changed();
    }

    /** The result is complete when the bean has stopped. */
    public CompletableFuture<?> stop() {
        start = null;
        return adjust();
    }

    private void changed() {
        var unused = adjust();
    }

    private synchronized CompletableFuture<?> adjust() {
        steps = steps.thenComposeAsync(done -> step().thenApply(any -> true), threads).exceptionally(failure -> {
            LOG.warn("{} could not follow the lead of {}", bean.getClass().getName(), election.name(), failure);
            return false;
        });
        return steps;
    }

    private CompletableFuture<?> step() {
        next.cancel();
        var call = start;
        var before = runsUnder;
        var lead = election.leadership().filter(any -> call != null && !election.staysOut());
        if (before != null && lead.filter(now -> now.fencingToken() == before.fencingToken()).isEmpty()) {
            return end(before).thenRun(this::changed);
        }
        if (before == null && call != null && lead.isPresent()) {
            var entered = election.enter(new Object[0]);
            return entered.isPresent() ? begin(call, entered.get()) : DONE;
        }
        if (before != null) {
            next = timers.after(LOOK_AGAIN, this::changed);
        }
        return DONE;
    }

    private CompletableFuture<?> begin(ProxyMethodInvocation call, Lease lead) {
        runsUnder = lead;
        try {
            call.invocableClone().proceed();
            next = timers.after(LOOK_AGAIN, this::changed);
            return DONE;
        } catch (Throwable failure) {
            LOG.error("{} did not start at the leader of {}. The next attempt is in {} s",
                    bean.getClass().getName(), election.name(), RETRY.toSeconds(), failure);
            return end(lead).thenRun(() -> next = timers.after(RETRY, this::changed));
        }
    }

    /** A bean whose {@code stop} throws counts as stopped, as it does for Spring. */
    private CompletableFuture<?> end(Lease lead) {
        var stopped = new CompletableFuture<Boolean>();
        try {
            if (bean instanceof SmartLifecycle smart && bean.isRunning()) {
                smart.stop(() -> stopped.complete(true));
            } else {
                bean.stop();
                stopped.complete(true);
            }
        } catch (RuntimeException failure) {
            LOG.error("{} failed to stop", bean.getClass().getName(), failure);
            stopped.complete(true);
        }
        return stopped.thenRun(() -> {
            runsUnder = null;
            election.leave(lead, WorkResult.DONE);
        });
    }
}
