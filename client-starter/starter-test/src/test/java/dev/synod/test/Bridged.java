package dev.synod.test;

import dev.synod.client.SessionSettings;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.SessionLocks;
import dev.synod.spring.adapter.ThreadLocks;
import dev.synod.testreport.Await;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/** A process as the starter builds it, whose locks others' code takes. */
record Bridged(SynodControl synod, SessionLocks locks, ThreadLocks threads) {

    static final Duration TTL = Duration.ofSeconds(10);
    static final Duration MINUTE = Duration.ofMinutes(1);

    static Bridged begin(SynodControl synod) {
        return begin(synod, synod.client());
    }

    static Bridged begin(SynodControl synod, SynodClient client) {
        var keeper = new SessionKeeper(client, synod.timers(), synod.executor(), SessionSettings.of("app", TTL));
        var locks = new SessionLocks(client, keeper, synod.timers(), synod.executor());
        keeper.start();
        synod.advance(Duration.ofSeconds(1));
        return new Bridged(synod, locks, new ThreadLocks(locks, synod.timers(), synod.executor()));
    }

    /** Whether another process gets it now; it gives it back at once. */
    boolean isFree(String lock) {
        try (var theirs = synod.otherTakesLock(lock)) {
            return theirs.fencingToken() > 0;
        } catch (SynodException.Refused held) {
            return false;
        }
    }

    /** Begins something in another thread of this process. */
    static <T> Begun<T> begin(Callable<T> work) {
        var task = new FutureTask<>(work);
        var thread = new Thread(task, "another");
        thread.setDaemon(true);
        thread.start();
        return new Begun<>(task, thread);
    }

    record Begun<T>(FutureTask<T> task, Thread thread) {}

    static void await(Callable<Boolean> condition) {
        Await.until("the other thread", condition);
    }
}
