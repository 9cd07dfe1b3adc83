package dev.synod.spring.adapter;

import dev.synod.api.DurationText;
import dev.synod.spring.boot.SessionWork;
import dev.synod.spring.internal.call.Polling;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a shutdown wait for work under the adapters' locks. Otherwise the JVM could end in the middle of it, and other
 * processes would wait for the session's TTL.
 */
final class AdapterWork implements SessionWork {

    private static final Logger LOG = LoggerFactory.getLogger(AdapterWork.class);

    private final Supplier<List<OwnedLock>> holders;

    AdapterWork(Supplier<List<OwnedLock>> holders) {
        this.holders = holders;
    }

    @Override
    public boolean awaitEnd(Duration patience) {
        var all = holders.get();
        boolean hasEnded = Polling.until(() -> held(all) == 0, patience);
        if (!hasEnded) {
            LOG.warn("{} locks are still held after {}; they are kept until they are unlocked or the JVM ends",
                    held(all), DurationText.format(patience));
        }
        return hasEnded;
    }

    private static int held(List<OwnedLock> all) {
        return all.stream().mapToInt(OwnedLock::held).sum();
    }
}
