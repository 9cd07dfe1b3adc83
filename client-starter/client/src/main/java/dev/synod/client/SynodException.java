package dev.synod.client;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;

/** Thrown if Synod rejects a request or does not answer it. */
public abstract sealed class SynodException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private SynodException(String message) {
        super(message);
    }

    private SynodException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Synod rejected the request: see {@link #problem}. Nothing happened, unless {@link #followsUnknownOutcome}. */
    public static final class Refused extends SynodException {

        private static final long serialVersionUID = 1;

        private final ProblemType type;
        private final transient Problem problem;

        public Refused(ProblemType type, Problem problem) {
            super(problem.title() + ": " + problem.detail());
            this.type = type;
            this.problem = problem;
        }

        /** The refusal of a retry. Its cause is the failure of the {@code earlier} attempt. */
        public Refused(Refused retry, UnknownOutcome earlier) {
            super(String.valueOf(retry.getMessage()), earlier);
            type = retry.type;
            problem = retry.problem;
        }

        /** Whether Synod rejected only a retry. An earlier attempt may have taken effect, or may still do so. */
        public boolean followsUnknownOutcome() {
            return getCause() instanceof UnknownOutcome;
        }

        public ProblemType type() {
            return type;
        }

        /** Whether this part of the request was invalid, for example a header. */
        boolean isOf(String part) {
            return type == ProblemType.INVALID_REQUEST && problem.detail().startsWith(part + " ");
        }

        /** The problem as the API returned it. It is lost if the exception is serialized. */
        public Problem problem() {
            return problem;
        }
    }

    /**
     * The request could not be handled now: no coordinator answers, there is no quorum, or the cluster is overloaded.
     * Nothing happened; try again later.
     */
    public static final class Unavailable extends SynodException {

        private static final long serialVersionUID = 1;

        public Unavailable(String message) {
            super(message);
        }

        public Unavailable(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** No answer came, not even to retries. The request may have taken effect or not. */
    public static final class UnknownOutcome extends SynodException {

        private static final long serialVersionUID = 1;

        public UnknownOutcome(String message) {
            super(message);
        }

        public UnknownOutcome(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
