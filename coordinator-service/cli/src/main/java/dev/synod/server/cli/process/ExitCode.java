package dev.synod.server.cli.process;

/** The exit codes of the verbs besides 0 (success) and 2 (wrong arguments); from BSD's sysexits where one fits. */
public final class ExitCode {

    /** A step failed, or a state was not as expected. */
    public static final int FAILED = 1;

    /** No instance answered. */
    public static final int UNREACHABLE = 69;

    /** The lock was lost while the command ran, and the command was ended. */
    public static final int LOCK_LOST = 74;

    /** The lock was not free within the wait. */
    public static final int NOT_ACQUIRED = 75;

    /** The instance refused the request, for example because of a bad name or a missing right. */
    public static final int REFUSED = 77;

    /** The command cannot be started; shells use the same code. */
    public static final int NO_SUCH_COMMAND = 127;

    /** Stopped by SIGTERM or Ctrl-C before the command started. */
    public static final int STOPPED = 143;

    private ExitCode() {}
}
