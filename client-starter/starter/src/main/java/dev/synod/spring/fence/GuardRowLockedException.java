package dev.synod.spring.fence;

import dev.synod.spring.internal.call.FiringOfKey;
import java.sql.SQLException;
import org.springframework.dao.QueryTimeoutException;

/** The owner of a key could not begin in time, because another transaction keeps its guard row or firing locked. */
public final class GuardRowLockedException extends QueryTimeoutException implements FiringOfKey.HeldUp {

    private static final long serialVersionUID = 1;

    GuardRowLockedException(String row, SQLException cause) {
        super(
                row + " is still locked, probably by an earlier owner that is paused. This key"
                        + " goes on when that transaction has ended; the other keys do not wait for it",
                cause);
    }
}
