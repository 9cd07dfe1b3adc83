package dev.synod.sharedlog;

/**
 * Ends a replica that cannot apply a row or load a snapshot. It skips neither: a replica that can apply the row would
 * have another state. The message names the row and the way out.
 */
final class UnappliedRowException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    private UnappliedRowException(String message, Throwable cause) {
        super(message, cause);
    }

    /** H2 counts the rows in {@code synod_head}, and the next append fills that table again. */
    static UnappliedRowException of(long row, Throwable cause) {
        return new UnappliedRowException(
                "row " + row + " of synod_log cannot be applied (" + cause + "). Save that row for a report. To go on"
                        + " without it and the later rows, as after a failover, stop all instances and run: delete from"
                        + " synod_log where n >= " + row + "; delete from synod_snapshot where n >= " + row + "; delete"
                        + " from synod_head",
                cause);
    }

    /** The log keeps the snapshot before the newest, and the rows after that. */
    static UnappliedRowException ofSnapshot(long row, Throwable cause) {
        return new UnappliedRowException(
                "row " + row + " of synod_snapshot cannot be loaded (" + cause + "). Save that row for a report. To go"
                        + " on from the state before it, run: delete from synod_snapshot where n = " + row,
                cause);
    }
}
