package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.state.LockEntry.LockPlace;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Checks that the memory which the state has counted step by step is that of all its entries together. */
record MemoryChecker(
        SessionTable sessions,
        LockTable locks,
        ElectionTable elections,
        RunTable runs,
        EventPublisher publishing,
        List<StateSection> sections) {

    void check() {
        long counted = sessions.meter().memory().used();
        long bytes = sum();
        StateChecker.check(
                counted == bytes,
                "the memory that is counted is that of all entries",
                () -> counted + ", not " + bytes);
    }

    /** Returns the memory of all entries and events. This visits each of them. */
    long sum() {
        long sum = ofSessions() + ofLocks() + ofElections() + ofRuns() + ofContexts() + publishing.topics().bytes();
        sum += sections.stream().mapToLong(StateSection::bytes).sum();
        for (var cursor : publishing.cursors().table().all()) {
            sum += cursor.size();
        }
        return sum + sessions.meter().nameBytes() + publishing.topics().creators().bytes();
    }

    private long ofSessions() {
        long bytes = sessions.ended().bytes();
        for (SessionEntry session : sessions.all()) {
            bytes += session.size();
        }
        return bytes;
    }

    private long ofLocks() {
        long bytes = 0;
        for (LockEntry lock : locks.all()) {
            bytes += EntrySizes.lock(lock.name());
            bytes += lock.holders().stream().mapToLong(MemoryChecker::size).sum();
            bytes += lock.queue().all().stream().mapToLong(MemoryChecker::size).sum();
        }
        for (MultiHoldEntry hold : locks.many().all()) {
            bytes += EntrySizes.several(hold.name(), hold.parts().size());
        }
        for (var name : locks.left().all().keySet()) {
            bytes += EntrySizes.left(name.text());
        }
        return bytes;
    }

    private static long size(LockPlace place) {
        return EntrySizes.hold(place.entry().key().hold());
    }

    private long ofElections() {
        long bytes = 0;
        for (ElectionEntry election : elections.all()) {
            bytes += EntrySizes.election(election.name());
            for (CandidateEntry candidate : election.all()) {
                bytes += elections.size(candidate);
            }
        }
        bytes += elections.idle().keySet().stream().mapToLong(EntrySizes::idle).sum();
        for (var name : elections.left().all().keySet()) {
            bytes += EntrySizes.left(name.text());
        }
        return bytes;
    }

    private long ofRuns() {
        long bytes = runs.former().bytes() + runs.pauses().bytes() + runs.creators().bytes();
        for (JobEntry job : runs.all()) {
            bytes += EntrySizes.job(job.name()) + job.all().stream().mapToLong(runs::size).sum();
        }
        return bytes;
    }

    private long ofContexts() {
        Set<CausalContext> stored = new LinkedHashSet<>();
        sessions.all().forEach(session -> stored.add(session.known()));
        locks.all().forEach(lock -> stored.addAll(lock.contexts()));
        elections.all().forEach(election -> stored.add(election.left()));
        stored.addAll(locks.left().all().values());
        stored.addAll(elections.left().all().values());
        stored.remove(CausalContext.EMPTY);
        return stored.stream().mapToLong(StateMeter::sizeOf).sum();
    }
}
