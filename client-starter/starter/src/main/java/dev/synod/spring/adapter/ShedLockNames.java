package dev.synod.spring.adapter;

import dev.synod.client.SynodException;
import dev.synod.client.internal.SessionNames;
import java.util.Optional;

/** Maps ShedLock's names to locks. Such a name stands for a job of one application, so another must not use it. */
final class ShedLockNames {

    private final LockNames locks;
    private final Optional<SessionNames> compared;

    /** @param compared gives the namespace too; empty if the prefix alone keeps applications apart */
    ShedLockNames(String prefix, Optional<SessionNames> compared) {
        locks = new LockNames(compared.map(names -> names.naming().prefix()).orElse("") + prefix);
        this.compared = compared;
    }

    /**
     * Returns the lock of a job.
     *
     * @throws SynodException if another application uses it, or if Synod cannot tell
     */
    String use(String job) {
        var lock = locks.of(job);
        compared.ifPresent(names -> names.useLock(job, lock));
        return lock;
    }
}
