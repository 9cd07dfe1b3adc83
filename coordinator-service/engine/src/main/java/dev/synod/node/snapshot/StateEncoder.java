package dev.synod.node.snapshot;

import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Snapshot;
import dev.synod.node.port.StateDigest;
import dev.synod.node.request.AppliedState;
import dev.synod.node.snapshot.SnapshotCodec.EncodableState;
import dev.synod.paxos.SnapshotMetadata;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Encodes the state on a background thread. While that thread reads the state, the loop delivers no decrees. It goes on
 * voting, so the presidency does not depend on the size of the state.
 *
 * <p>Most of a busy state is events, which never change. So the thread first makes a recording that only refers to
 * them, and encodes it while the loop delivers again. Events that the loop trims meanwhile stay in memory until then.
 * Decision 3 has the reasons.
 */
final class StateEncoder {

    /** A recording copies all but the events. If that is more than this part of the limit, none is made. */
    private static final int COPIED_SHARE = 8;

    private final BackgroundWork background;
    private final AppliedState state;
    private final Runnable pause;
    private final Runnable resume;

    /** {@code pause} and {@code resume} are those of {@code DecreeDelivery}. */
    StateEncoder(BackgroundWork background, AppliedState state, Runnable pause, Runnable resume) {
        this.background = background;
        this.state = state;
        this.pause = pause;
        this.resume = resume;
    }

    /** Passes the present state's digest to {@code then}, on the loop. Drops it if the state is replaced meanwhile. */
    @SuppressWarnings("ReferenceEquality")
    void digest(Consumer<Long> then) {
        var present = state.whole();
        encode(EncodableState::digest, digest -> {
            if (state.whole() == present) { // the digest of a wrong state must not count for the right one
                then.accept(digest);
            }
        });
    }

    /** Passes a snapshot of the present state to {@code then}, on the loop. Later decrees may be delivered by then. */
    void snapshot(SnapshotMetadata metadata, Optional<StateDigest> difference, Consumer<Snapshot> then) {
        encode(present -> snapshotOf(present, metadata, difference), then);
    }

    /** As {@link #snapshot}, but no decree is delivered before {@code then} has run. */
    void snapshotInOnePause(SnapshotMetadata metadata, Optional<StateDigest> difference, Consumer<Snapshot> then) {
        pause.run();
        var present = state.whole();
        background.run(() -> snapshotOf(EncodableState.of(present), metadata, difference), snapshot -> {
            then.accept(snapshot);
            resume.run();
        });
    }

    private static Snapshot snapshotOf(EncodableState state, SnapshotMetadata metadata, Optional<StateDigest> mark) {
        return new Snapshot(metadata.through(), SnapshotCodec.encode(metadata, mark, state));
    }

    /** Calls {@code encode} in the background with the present state, and {@code then} on the loop. */
    <T> void encode(Function<EncodableState, T> encode, Consumer<T> then) {
        pause.run();
        var present = state.whole();
        background.run(() -> begin(present, encode), rest -> {
            background.run(rest, then);
            resume.run();
        });
    }

    /** Does all that reads the state, and returns what is left to do. */
    private static <T> Supplier<T> begin(CoordinationState state, Function<EncodableState, T> encode) {
        var memory = state.memory();
        if (memory.used() - state.sizes().eventBytes() > memory.limit() / COPIED_SHARE) {
            var encoded = encode.apply(EncodableState.of(state));
            return () -> encoded;
        }
        var recording = EncodableState.recordingOf(state);
        return () -> encode.apply(recording);
    }
}
