package dev.synod.coordination;

import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The data of an event: a client's own data, or a change of the cluster. */
public sealed interface EventContent {

    /**
     * A client's data. The state does not interpret it.
     *
     * @param bytes JSON in UTF-8. The array is not copied, so the caller must not change it afterwards
     */
    @SuppressWarnings("ArrayRecordComponent") // equality by content is written out below
    record Json(byte[] bytes) implements EventContent {

        /** In bytes. */
        public static final int LONGEST = 256 * 1024;

        public Json {
            if (bytes.length > LONGEST) {
                throw new IllegalArgumentException(
                        "the data of an event must have at most " + LONGEST + " bytes, not " + bytes.length);
            }
        }

        public static Json of(String text) {
            return new Json(text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Json json && Arrays.equals(bytes, json.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }

        @Override
        public String toString() {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    /** A session that was opened or has ended, without its holds and candidacies. */
    record OfSession(SessionView session) implements EventContent {}

    /** A hold that was granted or began to wait; if it has ended, its last state. */
    record OfHold(HoldView hold) implements EventContent {}

    /** A run after it was claimed, finished or abandoned. */
    record OfRun(RunView run) implements EventContent {}

    /** A request for a run that was made or cancelled. */
    record OfRequest(RequestView request) implements EventContent {}

    /** A job that was paused or resumed. */
    record OfJob(JobName job) implements EventContent {}

    /** A candidate that entered or was elected; if it withdrew or lost the leadership, its last state. */
    record OfCandidate(CandidateView candidate) implements EventContent {}

    /**
     * A member that was added, or that has become a voter.
     *
     * @param votes whether it is a voter already
     */
    record OfMember(int id, String address, Votes votes) implements EventContent {}

    /** A node that was removed from the cluster. Its id cannot be used again. */
    record OfFormerMember(int id) implements EventContent {}

    /** Whether a member's vote counts. */
    enum Votes {
        YES,
        NOT_YET
    }

    /** The node that has become president. */
    record OfPresident(int node, long round) implements EventContent {}

    /**
     * An administrator's request to change the members or the president.
     *
     * @param node the id of the node that the request is about; 0 if there is none
     * @param address the address of a new member
     */
    record OfAdminRequest(Wish wish, int node, Optional<String> address) implements EventContent {

        public OfAdminRequest {
            address.ifPresent(text -> Texts.check("an address", text));
        }
    }

    /** What the request wants for the node. */
    enum Wish {
        ADD,
        REMOVE,
        PRESIDE,
        /** It concerns no single node. */
        UPGRADE
    }

    /** A lock delay that an operator ended, and the position at which it began. */
    record OfDelay(LockName lock, Position since) implements EventContent {}

    /** A change that an operator forced on other clients, with the operator's name and reason. */
    record Forced(String by, Optional<String> reason, EventContent content) implements EventContent {

        public Forced {
            if (content instanceof Forced) {
                throw new IllegalArgumentException("is already wrapped in Forced: " + content);
            }
        }
    }
}
