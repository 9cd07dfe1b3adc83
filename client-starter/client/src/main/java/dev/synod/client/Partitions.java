package dev.synod.client;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Spreads sets of keys evenly over the processes that join their groups. Spec: {@code Partitions.tla}. */
public interface Partitions {

    /**
     * Takes a share of the group's keys, and does so again with each new session. Does not wait for Synod.
     *
     * @param keys all keys of the group, as far as this process knows them. It gets no others
     * @throws IllegalArgumentException if the group or a key cannot be part of a name
     * @throws IllegalStateException if this process is a member of the group already
     */
    Membership join(String group, Collection<String> keys, PartitionListener listener);

    /** This process's part in one group. */
    interface Membership {

        /**
         * Replaces the keys that this process knows. Sends no request if they are the same.
         *
         * @throws IllegalArgumentException if a key cannot be part of a name
         */
        void offer(Collection<String> keys);

        /**
         * Runs the action in another thread when the members begin to know different keys. If all offer the same ones
         * within a second, new keys go straight to their owners, and no others move.
         */
        void onDifferentKeys(Runnable action);

        /** The valid partitions of this process, in the order of their names. Sends no request. */
        List<Partition> owned();

        /** Completes when this process has its share for the first time and the listener knows, or when it leaves. */
        CompletableFuture<?> settled();

        /** Lets no more calls begin, and hands each key on when its work has ended. Completes when all work has. */
        CompletableFuture<?> leave();
    }
}
