package dev.synod.client;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The elections in which this process is a candidate. */
public interface Elections {

    /**
     * Enters an election, and enters it again with each new session. Returns the same candidacy for the same name.
     *
     * <p>The process keeps each candidacy and its metrics until it ends, also after a withdrawal. So use few names. For
     * work on one order or one customer, use a lock.
     */
    Candidacy stand(String election);

    /**
     * As {@link #stand}, but behind all candidates that stand in that way. If one of them comes while this process
     * leads, it gives the lead up within half a minute.
     */
    Candidacy standBack(String election);

    /** Calls the listener for each existing and future candidacy of this process. */
    void onCandidacy(Consumer<Candidacy> listener);

    /** This process's part in one election. */
    interface Candidacy {

        String election();

        /** Whether this process is a candidate or the leader: true until {@link #withdraw}, even without a session. */
        boolean stands();

        /** Present while this process leads. Takes nanoseconds and sends no request. */
        Optional<Leadership> leadership();

        /** The leader's value, as last reported in the current session; empty if there is no leader. */
        Optional<String> leader();

        /**
         * Whether Synod has said in the current session who leads, or this process has withdrawn. Until then,
         * {@link #leadership} is empty because nothing is known yet. Ask for the lead again after this has become true.
         */
        boolean isDecided();

        /** Runs the action once: now if {@link #isDecided} is true, or else in another thread when it becomes true. */
        void onDecided(Runnable action);

        /** Calls the listener each time this process begins to lead, and now if it already leads. */
        void onGranted(Consumer<Leadership> listener);

        /**
         * Tells the candidacy when work runs under its leads. While {@code isAtWork} is true, this process does not
         * free the lead for others: not after an outage of Synod, not at a shutdown, and not after {@link #withdraw}.
         * Make it true before you check {@link #leadership}. It is asked in other threads, and must not block.
         *
         * <p>After an outage and at a shutdown, running listeners of {@link #onGranted} and running actions of
         * {@link Lease#onLost} count as work too.
         */
        void keepLeadWhile(BooleanSupplier isAtWork);

        /** Gives up the lead and leaves the election, until {@link #standAgain}. */
        void withdraw();

        void standAgain();
    }
}
