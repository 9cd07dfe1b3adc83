package dev.synod.spring.internal.partition;

import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.KeyFiringsRequest.KeyReport;
import dev.synod.client.Lease;
import dev.synod.spring.internal.call.FiringOfKey;
import dev.synod.spring.internal.call.KeyNames;
import dev.synod.spring.internal.call.LeaseSource;
import dev.synod.spring.internal.call.WorkResult;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/**
 * The call for one stored firing of a key. The key stays with this instance until {@link #release}, so that the next
 * owner finds the result.
 */
final class FiringCall implements LeaseSource {

    private static final String CAUSE = " Caused by: ";

    private final KeyRounds.OneKey source;
    private final KeyProgress key;
    private final FiringOfKey firing;
    private final List<Runnable> onConfirmed = new CopyOnWriteArrayList<>();
    private final AtomicBoolean keepsKey = new AtomicBoolean();
    private volatile WorkResult result = WorkResult.skipped("it has not reached the method");
    private volatile boolean isRefused;

    FiringCall(GroupParticipation group, KeyProgress key, String method) {
        source = new KeyRounds.OneKey(group, Optional.of(key.partition()));
        this.key = key;
        var name = KeyNames.of(key.partition().name() + ":" + method);
        firing = new FiringOfKey(name, key.due().orElseThrow(), key.resumes(), onConfirmed::add);
    }

    KeyProgress key() {
        return key;
    }

    FiringOfKey firing() {
        return firing;
    }

    @Override
    public Optional<? extends Lease> enter(@Nullable Object[] arguments) {
        var lease = source.enter(arguments);
        isRefused = lease.isEmpty();
        return lease;
    }

    /** An advice around Synod's may make several attempts, of which the last one counts. */
    @Override
    public void leave(Lease lease, WorkResult ended) {
        result = ended;
        if (keepsKey.getAndSet(true)) {
            source.leave(lease, ended);
        }
    }

    @Override
    public RuntimeException refusal(@Nullable Object[] arguments) {
        return source.refusal(arguments);
    }

    @Override
    public Runnable onLost(Lease lease, Runnable action) {
        return source.onLost(lease, action);
    }

    @Override
    public boolean waits() {
        return false;
    }

    @Override
    public boolean recordsSkipped() {
        return true;
    }

    /** Whether no call could begin: the listeners have not accepted the key yet, or it is moving on. */
    boolean isRefused() {
        return isRefused;
    }

    boolean hasSucceeded() {
        return result.equals(WorkResult.DONE);
    }

    KeyReport report() {
        var failure = result.failure().map(FiringCall::describe).or(() -> result.skipped()
                .map(why -> cut("The call was skipped: " + why, KeyFiringsRequest.LONGEST_CAUSE)));
        boolean isHeldUp = result.failure().filter(FiringOfKey.HeldUp.class::isInstance).isPresent();
        return key.result(firing.firing(), isHeldUp, failure);
    }

    private static String describe(Throwable failure) {
        try {
            var root = NestedExceptionUtils.getRootCause(failure);
            int half = (KeyFiringsRequest.LONGEST_CAUSE - CAUSE.length()) / 2;
            return root == null
                    ? cut(failure.toString(), KeyFiringsRequest.LONGEST_CAUSE)
                    : cut(failure.toString(), half) + CAUSE + cut(root.toString(), half);
        } catch (RuntimeException | StackOverflowError unreadable) {
            return failure.getClass().getName();
        }
    }

    /** The encoding replaces half of a surrogate pair, which the cluster would refuse. */
    private static String cut(String text, int most) {
        var bytes = text.substring(0, Math.min(most, text.length())).getBytes(StandardCharsets.UTF_8);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** @param isConfirmed whether the cluster has the firing as done */
    void release(boolean isConfirmed) {
        try {
            if (isConfirmed) {
                onConfirmed.forEach(Runnable::run);
            }
        } finally {
            if (keepsKey.getAndSet(false)) {
                key.partition().endCall();
            }
        }
    }
}
