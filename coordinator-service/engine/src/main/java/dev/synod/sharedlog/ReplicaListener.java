package dev.synod.sharedlog;

/** Hears what a replica's process must act on. The replica is locked during a call, so it must not block. */
public interface ReplicaListener {

    /** For a process without a session of its own. */
    ReplicaListener NONE = new ReplicaListener() {
        @Override
        public void chainBroken() {}

        @Override
        public void sealed() {}
    };

    /**
     * The log does not continue what this replica has applied, so what it has granted may be void. The process must
     * give up its session. The replica loads the state again by itself, and serves the requests that follow.
     */
    void chainBroken();

    /** The log has ended, and a cluster continues it. The replica refuses all requests from here on. */
    void sealed();
}
