package dev.synod.server.security;

import java.util.Arrays;
import java.util.List;

/** The operations that rights distinguish: a verb and a kind of resource. */
public enum Operation {
    OPEN_SESSIONS(Resource.SESSIONS, "open"),
    READ_SESSIONS(Resource.SESSIONS, "read"),
    /** To use a session of another caller, and to end what lives in it. */
    FORCE_SESSIONS(Resource.SESSIONS, "force"),
    ACQUIRE_LOCKS(Resource.LOCKS, "acquire"),
    READ_LOCKS(Resource.LOCKS, "read"),
    BREAK_LOCKS(Resource.LOCKS, "break"),
    STAND_IN_ELECTIONS(Resource.ELECTIONS, "stand"),
    READ_ELECTIONS(Resource.ELECTIONS, "read"),
    TRANSFER_LEADS(Resource.ELECTIONS, "transfer"),
    PUBLISH_TO_TOPICS(Resource.TOPICS, "publish"),
    CONSUME_TOPICS(Resource.TOPICS, "consume"),
    READ_TOPICS(Resource.TOPICS, "read"),
    DELETE_TOPICS(Resource.TOPICS, "delete"),
    RUN_JOBS(Resource.JOBS, "run"),
    READ_JOBS(Resource.JOBS, "read"),
    DELETE_JOBS(Resource.JOBS, "delete"),
    PAUSE_JOBS(Resource.JOBS, "pause"),
    ABORT_JOBS(Resource.JOBS, "abort"),
    READ_CLUSTER(Resource.CLUSTER, "read"),
    CHANGE_MEMBERS(Resource.CLUSTER, "members"),
    TRANSFER_PRESIDENCY(Resource.CLUSTER, "transfer"),
    UPGRADE_CLUSTER(Resource.CLUSTER, "upgrade"),
    TAKE_SNAPSHOTS(Resource.CLUSTER, "snapshot");

    /** The kinds of resources. */
    public enum Resource {
        /** Named after the session's process; a session's id begins with that name. */
        SESSIONS("sessions", "session"),
        LOCKS("locks", "lock"),
        ELECTIONS("elections", "election"),
        TOPICS("topics", "topic"),
        JOBS("jobs", "job"),
        /** There is only one, without a name. */
        CLUSTER("cluster", "");

        private final String text;
        private final String one;

        Resource(String text, String one) {
            this.text = text;
            this.one = one;
        }

        /** The kind in a right. */
        public String text() {
            return text;
        }

        /** The path variable with the resource's name; empty if there is none. */
        public String one() {
            return one;
        }
    }

    private final Resource kind;
    private final String verb;

    Operation(Resource kind, String verb) {
        this.kind = kind;
        this.verb = verb;
    }

    public Resource kind() {
        return kind;
    }

    /** The beginning of a right that allows it, for example {@code locks:acquire}. */
    @Override
    public String toString() {
        return kind.text() + ":" + verb;
    }

    /** The operations with this kind and verb; {@code *} stands for any. */
    static List<Operation> of(String kind, String verb) {
        return Arrays.stream(values())
                .filter(operation -> kind.equals("*") || kind.equals(operation.kind.text()))
                .filter(operation -> verb.equals("*") || verb.equals(operation.verb))
                .toList();
    }
}
