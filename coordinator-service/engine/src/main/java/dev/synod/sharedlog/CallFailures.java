package dev.synod.sharedlog;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Counts a replica's failed calls of the database, and logs when an outage begins and ends. */
final class CallFailures {

    private static final Logger LOG = System.getLogger(Replica.class.getName());

    /** A connection that breaks once is no outage. */
    private static final int OUTAGE = 2;

    private int inARow;
    private boolean hasLastCallFailed;

    /** A read-only database answers reads. So after a failed append, only a successful append ends the outage. */
    private boolean awaitsAppend;

    int inARow() {
        return inARow;
    }

    /** Whether the next call must wait. */
    boolean isBackingOff() {
        return hasLastCallFailed;
    }

    void onFailure(LogStoreException failure, boolean wasAppend) {
        awaitsAppend |= wasAppend;
        hasLastCallFailed = true;
        if (++inARow == OUTAGE) {
            LOG.log(Level.WARNING, "The log in the database is out of reach: " + failure.getMessage());
        }
    }

    /** The replica has read back a row that it appended. */
    void onOwnRow() {
        awaitsAppend = false;
    }

    /** A call has returned rows that continue the log. */
    void onRead() {
        hasLastCallFailed = false;
        if (!awaitsAppend) {
            if (inARow >= OUTAGE) {
                LOG.log(Level.INFO, "The log in the database is in reach again");
            }
            inARow = 0;
        }
    }
}
