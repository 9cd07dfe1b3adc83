package dev.synod.node;

import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.SnapshotCodec.EncodableState;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Encodes the state on a background thread. While that thread reads the state, the loop delivers no decrees. It goes on
 * voting, so the presidency does not depend on the size of the state.
 *
 * <p>Most of a busy state is events, which never change. So the thread first makes a copy that only refers to them, and
 * encodes that copy while the loop delivers again. Decision 3 has the reasons.
 */
final class StateEncoder {

    /** A copy takes memory for all but the events. If that is more than this part of the limit, none is made. */
    private static final int COPIED_SHARE = 8;

    private final Executor background;
    private final Consumer<Runnable> loop;
    private final ConsensusDriver consensus;
    private final AppliedState state;

    StateEncoder(Executor background, Consumer<Runnable> loop, ConsensusDriver consensus, AppliedState state) {
        this.background = background;
        this.loop = loop;
        this.consensus = consensus;
        this.state = state;
    }

    /**
     * Passes the digest of the present state to {@code then}, on the loop. It does not if another state has replaced
     * this one by then: the digest of a wrong state must not count for the right one.
     */
    @SuppressWarnings("ReferenceEquality")
    void digest(Consumer<Long> then) {
        var present = state.whole();
        encode(EncodableState::digest, digest -> {
            if (state.whole() == present) {
                then.accept(digest);
            }
        });
    }

    /** Passes a snapshot of the present state to {@code then}, on the loop. Later decrees may be delivered by then. */
    void snapshot(Optional<StateDigest> difference, Consumer<Snapshot> then) {
        var metadata = consensus.metadata();
        encode(present -> new Snapshot(metadata.through(), SnapshotCodec.encode(metadata, difference, present)), then);
    }

    private <T> void encode(Function<EncodableState, T> encode, Consumer<T> then) {
        consensus.delivery().pause();
        var present = state.whole();
        inBackground(() -> begin(present, encode), rest -> {
            inBackground(rest, then);
            consensus.delivery().resume();
        });
    }

    /** Does all that reads the state, and returns what is left to do. */
    static <T> Supplier<T> begin(CoordinationState state, Function<EncodableState, T> encode) {
        var memory = state.memory();
        if (memory.used() - state.sizes().eventBytes() > memory.limit() / COPIED_SHARE) {
            var encoded = encode.apply(EncodableState.of(state));
            return () -> encoded;
        }
        var copy = EncodableState.copyOf(state);
        return () -> encode.apply(copy);
    }

    /** Runs {@code work} in the background, then {@code then} on the loop. An exception ends the node. */
    <T> void inBackground(Supplier<T> work, Consumer<T> then) {
        background.execute(() -> {
            try {
                var result = work.get();
                loop.accept(() -> then.accept(result));
            } catch (RuntimeException | Error failed) {
                loop.accept(() -> {
                    throw failed;
                });
            }
        });
    }
}
