package dev.synod.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** This process's session with the cluster. Locks, leads and runs belong to it and are lost when it ends. */
public interface SynodSession {

    /** The session's id, such as {@code billing-0@1042}; empty while there is none. */
    Optional<String> session();

    State state();

    /** How long the session lives at least if no more answers come from Synod; zero if there is none. */
    Duration remaining();

    /** Why the last request for the session failed. */
    String lastFailure();

    /** The locks, leads and runs that this process has now, oldest first. */
    List<Tenure> tenures();

    /** Calls the listener for each later change of state, in order, in another thread. */
    void onChange(Consumer<State> listener);

    /**
     * A lease and its age.
     *
     * @param age how long this process has had it
     */
    record Tenure(Lease lease, Duration age) {}

    /** State of the session, by this process's monotonic clock alone. */
    enum State {
        /** There has been no session yet. */
        CONNECTING,
        /** Synod has confirmed the session recently. */
        SAFE,
        /** The session lives, but a confirmation is overdue: its locks and leads may be lost soon. */
        JEOPARDY,
        /** The session may have ended. Its locks, leads and runs count as lost, and a new session is being opened. */
        EXPIRED,
        /** This process has closed the session. */
        CLOSED
    }
}
