package dev.synod.client.internal;

import dev.synod.client.Partition;
import dev.synod.client.PartitionListener;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One key from its grant until its work has ended: first the listener hears of it, then calls run, then the listener
 * hears that it goes. Only after all that may another process get it, unless it is lost.
 */
final class OwnedKey extends SessionLease implements Partition {

    private static final Logger LOG = LoggerFactory.getLogger(OwnedKey.class);
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final KeyClaims.Claim claim;
    private final PartitionListener listener;
    private final Executor callbacks;
    private final CompletableFuture<Boolean> finished = new CompletableFuture<>();

    private Stage stage = Stage.GRANTED;
    private int calls;

    /** Whether the listener is owed a {@code revoked}. Only the callbacks use it. */
    private boolean isAssigned;

    private enum Stage {
        GRANTED,
        /** Calls may begin. */
        OPEN,
        /** It waits for its calls. */
        GIVEN_UP,
        REVOKING,
        REVOKED
    }

    /**
     * @param callbacks calls the listener, one call at a time
     * @param executor runs the actions after a loss
     */
    OwnedKey(
            ActiveSession session,
            KeyClaims.Claim claim,
            long token,
            PartitionListener listener,
            Executor callbacks,
            Executor executor) {
        super(session, claim.election(), token, executor);
        this.claim = claim;
        this.listener = listener;
        this.callbacks = callbacks;
    }

    @Override
    public String key() {
        return claim.key();
    }

    void begin() {
        callbacks.execute(this::assign);
        onLost(this::giveUp);
    }

    private void assign() {
        if (!stays()) {
            return;
        }
        isAssigned = true;
        try {
            listener.assigned(this);
            synchronized (this) {
                stage = stage == Stage.GRANTED ? Stage.OPEN : stage;
            }
        } catch (Exception | Error e) { // Kotlin throws checked exceptions too
            LOG.error("a listener failed to take {}. The next attempt is in {} s", name(), RETRY.toSeconds(), e);
            tellRevoked();
            session().timers().after(RETRY, () -> callbacks.execute(this::assign));
        }
    }

    @Override
    public synchronized boolean beginCall() {
        boolean mayBegin = stage == Stage.OPEN && isValid();
        calls += mayBegin ? 1 : 0;
        return mayBegin;
    }

    @Override
    public void endCall() {
        synchronized (this) {
            if (calls == 0) {
                throw new IllegalStateException("no call has begun for " + name());
            }
            calls--;
        }
        advance();
    }

    /** Whether it is neither given up nor lost. */
    synchronized boolean stays() {
        return stage.compareTo(Stage.GIVEN_UP) < 0 && isValid();
    }

    /** Lets no more calls begin. Call it again if the key is lost: the listener then does not wait for the calls. */
    void giveUp() {
        synchronized (this) {
            stage = stage.compareTo(Stage.GIVEN_UP) < 0 ? Stage.GIVEN_UP : stage;
        }
        advance();
    }

    private void advance() {
        synchronized (this) {
            if (stage == Stage.GIVEN_UP && (calls == 0 || !isValid())) {
                stage = Stage.REVOKING;
                callbacks.execute(this::revoke);
            }
            if (stage != Stage.REVOKED || calls > 0) {
                return;
            }
        }
        giveBack();
        session().finished(this);
        finished.complete(true);
    }

    private void revoke() {
        tellRevoked();
        synchronized (this) {
            stage = Stage.REVOKED;
        }
        advance();
    }

    private void tellRevoked() {
        try {
            if (isAssigned) {
                listener.revoked(this);
            }
        } catch (Exception | Error e) {
            LOG.error("a listener failed to give up {}", name(), e);
        }
        isAssigned = false;
    }

    /** Completes when the key is given up or lost, and all its work has ended. */
    CompletableFuture<?> finished() {
        return finished;
    }

    @Override
    boolean restsOn(String candidate) {
        return claim.candidate().equals(candidate);
    }

    @Override
    synchronized boolean isInUse() {
        return calls > 0;
    }

    /** The listener's own work on the key lasts until it has heard {@code revoked}. */
    @Override
    synchronized boolean hasCallbacks() {
        return stage != Stage.REVOKED;
    }

    @Override
    String loss() {
        return "lost the partition " + name();
    }
}
