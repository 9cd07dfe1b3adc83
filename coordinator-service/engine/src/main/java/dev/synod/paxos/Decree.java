package dev.synod.paxos;

import java.util.Arrays;

/** The value of a slot. Paxos does not look into a {@link Payload}. */
public sealed interface Decree {

    /** Fills a gap. Source: the "olive-day decree", The Part-Time Parliament, section 3.1. */
    NoOp NO_OP = new NoOp();

    /** Approximate size in memory, in bytes. */
    int size();

    /** Does nothing. A new president proposes it in a slot where no quorum can have chosen anything. */
    record NoOp() implements Decree {

        @Override
        public int size() {
            return 0;
        }

        @Override
        public String toString() {
            return "no-op";
        }
    }

    /**
     * The first decree that a new president proposes itself. It changes nothing in the state machine. It says that from
     * this slot on, no ballot below {@code ballot} has chosen or will ever choose a decree: votes of lower ballots do
     * not count there.
     *
     * <p>So a node that has applied it knows the outcome of every request of earlier presidents: it was applied before,
     * or never will be. That needs a president that has chosen its {@code Opened} itself. If another has chosen it,
     * such a request may still follow, but this president has taken no requests, so none is applied twice.
     */
    record Opened(Ballot ballot) implements Decree {

        @Override
        public int size() {
            return 0;
        }

        @Override
        public String toString() {
            return "opened " + ballot;
        }
    }

    /** Changes the members of the cluster. It takes effect alpha slots later. */
    record Reconfigured(Configuration configuration) implements Decree {

        private static final int MEMBER_SIZE = 100;

        @Override
        public int size() {
            return MEMBER_SIZE * configuration.members().size();
        }

        @Override
        public String toString() {
            return configuration.toString();
        }
    }

    /**
     * An encoded command of a client.
     *
     * @param bytes not copied: do not change the array afterwards
     */
    @SuppressWarnings("ArrayRecordComponent") // equality by content is written out below
    record Payload(byte[] bytes) implements Decree {

        @Override
        public int size() {
            return bytes.length;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Payload payload && Arrays.equals(bytes, payload.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }

        @Override
        public String toString() {
            return bytes.length + " bytes #" + Integer.toHexString(hashCode());
        }
    }
}
