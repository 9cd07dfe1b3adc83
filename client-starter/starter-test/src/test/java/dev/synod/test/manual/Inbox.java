package dev.synod.test.manual;

import dev.synod.client.Elections;
import dev.synod.client.SynodSession;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.boot.SessionStateEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class Inbox {

    private final Elections elections;
    private final WorkLog workLog;

    Inbox(Elections elections, WorkLog workLog) {
        this.elections = elections;
        this.workLog = workLog;
    }

    @Scheduled(fixedDelay = 1_000)
    @LeaderOnly("inbox")
    public void poll() {
        importNewFiles();
    }

    public Elections.Candidacy watch() {
        Elections.Candidacy candidacy = elections.stand("watcher");
        candidacy.onGranted(lead -> {
            startWatching(lead.fencingToken());
            lead.onLost(this::stopWatching);
        });
        return candidacy;
    }

    @EventListener
    public void on(SessionStateEvent event) {
        if (event.state() == SynodSession.State.EXPIRED) {
            dropCaches();
        }
    }

    private void importNewFiles() {
        workLog.note("polled");
    }

    private void startWatching(long fencingToken) {
        workLog.note(fencingToken > 0 ? "watches" : "has no token");
    }

    private void stopWatching() {
        workLog.note("stopped watching");
    }

    private void dropCaches() {
        workLog.note("dropped caches");
    }
}
