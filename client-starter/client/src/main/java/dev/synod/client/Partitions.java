package dev.synod.client;

import dev.synod.api.KeyFirings;
import dev.synod.api.KeyFiringsRequest.KeyReport;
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

    /**
     * As {@link #join}, with the keys {@code 0} to {@code count - 1}. With another count, a number stands for other
     * data. So this process takes no keys while a session lives that has joined with another one.
     */
    Membership join(String group, int count, PartitionListener listener);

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

        /**
         * Tells Synod how far a scheduled method is for some keys, and returns what is stored for those that this
         * process still owns. Sends one request.
         *
         * @throws SynodException.Refused with {@code NOT_UPGRADED} below feature level 13
         */
        KeyFirings report(String method, String schedule, List<KeyReport> reports);

        /** Completes when this process has its share for the first time and the listener knows, or when it leaves. */
        CompletableFuture<?> settled();

        /** Lets no more calls begin, and hands each key on when its work has ended. Completes when all work has. */
        CompletableFuture<?> leave();
    }
}
