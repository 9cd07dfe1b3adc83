package dev.synod.client.internal;

import dev.synod.api.HungCallsRequest;
import dev.synod.client.Runs;
import dev.synod.client.SynodClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the cluster's list of this process's hung calls current, in each of its sessions. */
final class HungReports {

    private static final Logger LOG = LoggerFactory.getLogger(HungReports.class);
    private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    private final SynodClient client;
    private final SessionKeeper keeper;
    private final Timers timers;
    private final Executor executor;
    private final Naming naming;

    /** The oldest report first: only so many are sent. */
    private final Map<Key, Report> reports = new LinkedHashMap<>();

    /** Whether the cluster's list may differ from this one. */
    private boolean isStale;

    /** Only one request is under way, so that an older list does not replace a newer one. */
    private boolean isSending;

    private record Key(String job, long id) {}

    /** @param at as {@link Timers#nanos} */
    private record Report(Runs.HungCall call, long at) {}

    HungReports(SynodClient client, SessionKeeper keeper, Timers timers, Executor executor, Naming naming) {
        this.client = client;
        this.keeper = keeper;
        this.timers = timers;
        this.executor = executor;
        this.naming = naming;
        keeper.onOpened(this::onSession);
    }

    /** Returns what takes the report back, unless a later one has replaced it. */
    synchronized Runnable report(Runs.HungCall call) {
        var key = new Key(call.job(), call.id());
        var report = new Report(call, timers.nanos());
        reports.put(key, report);
        changed();
        return () -> withdraw(key, report);
    }

    private synchronized void withdraw(Key key, Report report) {
        if (reports.remove(key, report)) {
            changed();
        }
    }

    private synchronized void onSession() {
        if (!reports.isEmpty()) {
            changed();
        }
    }

    private void changed() {
        isStale = true;
        if (!isSending) {
            isSending = true;
            sendAfter(Duration.ZERO, 0);
        }
    }

    private void sendAfter(Duration pause, int failures) {
        timers.after(pause, () -> executor.execute(() -> send(failures)));
    }

    /** Without a session there is no list, and the next session sends it. */
    private void send(int failures) {
        try {
            for (var next = next(); next.isPresent(); next = next()) {
                var list = next.get();
                keeper.living().ifPresent(active -> client.reportHung(active.session(), list));
            }
        } catch (RuntimeException failed) {
            LOG.debug("Synod has not taken the list of hung calls: {}", failed.getMessage());
            synchronized (this) {
                isStale = true;
            }
            sendAfter(PAUSES.after(failures + 1), failures + 1);
        }
    }

    private synchronized Optional<HungCallsRequest> next() {
        isSending = isStale;
        isStale = false;
        if (!isSending) {
            return Optional.empty();
        }
        var calls = new ArrayList<HungCallsRequest.@Nullable Call>();
        reports.values().stream().limit(HungCallsRequest.MOST).forEach(report -> calls.add(inRequest(report)));
        return Optional.of(new HungCallsRequest(Optional.of(calls)));
    }

    private HungCallsRequest.Call inRequest(Report report) {
        var call = report.call();
        return new HungCallsRequest.Call(
                Optional.of(naming.job(call.job())),
                Optional.of(call.id()),
                Optional.of(SessionRuns.cut(call.what(), HungCallsRequest.LONGEST_WHAT)),
                Optional.of(Math.max(0, call.running().plusNanos(timers.nanos() - report.at()).toMillis())),
                Optional.of(call.interrupted()));
    }
}
