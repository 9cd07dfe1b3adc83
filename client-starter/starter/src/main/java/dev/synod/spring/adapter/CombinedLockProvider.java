package dev.synod.spring.adapter;

import java.time.Duration;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * Takes each lock in Synod and from another provider, for the one release in which an application moves. Synod's is
 * taken first, since only that one can be given back before {@code lockAtLeastFor} if the job does not run.
 */
record CombinedLockProvider(SynodLockProvider synod, LockProvider old) implements ExtensibleLockProvider {

    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        return synod.keep(configuration).flatMap(ours -> {
            Optional<SimpleLock> theirs = Optional.empty();
            try {
                theirs = old.lock(configuration);
            } finally {
                if (theirs.isEmpty()) {
                    ours.unlockUnused();
                }
            }
            return theirs.map(lock -> new Both(ours, lock));
        });
    }

    private static final class Both implements SimpleLock {

        private final SimpleLock ours;

        /** Replaced by each extension, so that it can be unlocked if that of Synod's lock fails afterwards. */
        private volatile SimpleLock theirs;

        Both(SimpleLock ours, SimpleLock theirs) {
            this.ours = ours;
            this.theirs = theirs;
        }

        @Override
        public void unlock() {
            try {
                theirs.unlock();
            } finally {
                ours.unlock();
            }
        }

        @Override
        public Optional<SimpleLock> extend(Duration atMost, Duration atLeast) {
            return theirs.extend(atMost, atLeast).flatMap(extended -> {
                theirs = extended;
                return ours.extend(atMost, atLeast).map(longer -> new Both(longer, extended));
            });
        }
    }
}
