package dev.synod.spring.fence;

import dev.synod.spring.aop.FiringOfKey;
import java.sql.SQLException;
import org.springframework.dao.QueryTimeoutException;

/** The owner of a key could not store its token in time, because another transaction keeps the guard row locked. */
public final class GuardRowLockedException extends QueryTimeoutException implements FiringOfKey.HeldUp {

    private static final long serialVersionUID = 1;

    GuardRowLockedException(String name, SQLException cause) {
        super(
                "the guard row of " + name + " is still locked, probably by an earlier owner that is paused. This key"
                        + " goes on when that transaction has ended; the other keys do not wait for it",
                cause);
    }
}
