package dev.synod.coordination.event;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.VectorClock;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateInvariant;
import dev.synod.coordination.event.ProcessTable.PublisherEntry;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.invariant.InvariantViolation;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Checks all events and clocks for contradictions.
 *
 * @param isOpen whether the process with this name in vector clocks is an open session
 */
public record TopicsChecker(TopicTable topics, Predicate<String> isOpen) {

    /** No counter reaches this: it would take too long. */
    private static final long LARGEST = 1L << 56;

    public void check() {
        ProcessTable processes = topics.processes();
        check(processes.highest() <= LARGEST && processes.floor() <= processes.highest(),
                "Lamport times are below " + LARGEST, () -> processes.floor() + " and " + processes.highest());
        check(topics.missed() <= LARGEST, "events can be counted", () -> topics.missed() + " missed");
        check(topics.window().events() > 0 && topics.window().bytes() > 0, "a window is open", topics::window);
        long inTopics = 0;
        for (TopicEntry entry : topics.all()) {
            check(entry);
            inTopics += entry.events().size();
        }
        long ofProcesses = 0;
        for (PublisherEntry publisher : processes.all()) {
            check(publisher);
            ofProcesses += publisher.kept().size();
        }
        check(
                topics.spare().isRight(topics.all(), topics.archived().isPresent()),
                "the events that can make room are known",
                () -> topics.spare().bytes() + " bytes");
        check(topics.unread().isRight(topics.all()), "the unread events are known", topics.unread()::counted);
        check(topics.withoutCursor().isRight(topics.all()), "the topics without a cursor are known",
                topics::bytesWithoutCursor);
        check(inTopics == ofProcesses, "the events of topics and of processes are the same", () -> "");
    }

    private void check(TopicEntry entry) {
        check(entry.last() <= LARGEST, "events can be counted", entry::toString);
        long sequence = entry.last() - entry.events().size();
        Position before = Position.ZERO;
        long floor = 0;
        for (StampedEvent event : entry.events()) {
            sequence++;
            long expected = sequence;
            StateInvariant.SEQUENCE_GAPLESS.check(
                    event.sequence() == expected, () -> event.id() + " as " + event.sequence() + ", not " + expected);
            Position earlier = before;
            check(!earlier.isAfter(event.position()), "events stand in the order of decrees", event::id);
            before = event.position();
            long covered = floor;
            StateInvariant.CLOCK_CONDITION.check(
                    event.stamp().lamport().time() > covered,
                    () -> event.id() + " with " + event.stamp().lamport() + " after a floor of " + covered);
            floor = Math.max(floor, event.stamp().vector().floor());
            check(event);
        }
    }

    /** Checks an event against all stored events that happened before it. */
    private void check(StampedEvent event) {
        ProcessTable processes = topics.processes();
        checkKnown(event.stamp().context(), () -> event.id().toString());
        check(
                processes.find(event.id()).equals(Optional.of(event)),
                "an event of a topic is one of its process",
                event::id);
        event.stamp().vector().forEach((process, count) -> processes.publisher(process)
                .flatMap(publisher -> publisher.kept()
                        .lastThrough(event.id().process().equals(process) ? count - 1 : count))
                .ifPresent(known -> StateInvariant.CLOCK_CONDITION.check(
                        known.stamp().lamport().compareTo(event.stamp().lamport()) < 0
                                && !known.position().isAfter(event.position()),
                        () -> event.id() + " with " + event.stamp().lamport() + " knows " + known.id() + " with "
                                + known.stamp().lamport())));
    }

    private void check(PublisherEntry publisher) {
        String process = publisher.process();
        var newest = publisher.kept().lastThrough(Long.MAX_VALUE);
        check(
                publisher.published() > 0 && publisher.published() <= LARGEST,
                "who has published is remembered",
                () -> process);
        check(
                newest.map(event -> event.id().number() <= publisher.published()
                                && event.stamp().lamport().time() <= publisher.newestLamport())
                        .orElse(true),
                "the newest event of a process is its last",
                () -> process);
        check(publisher.newestLamport() <= topics.processes().highest(), "no Lamport time is higher", () -> process);
        boolean mayPublish = process.equals(EventId.SYNOD) || isOpen.test(process);
        check(mayPublish != publisher.hasEnded(), "who has ended publishes no more", () -> process);
        check(!publisher.isToRetire(), "who has ended and cannot be seen is retired", () -> process);
    }

    /** Returns how many events a process has published; 0 if it is retired. */
    public long published(String process) {
        return topics.processes().publisher(process).map(PublisherEntry::published).orElse(0L);
    }

    /** Returns the Lamport time of a process's newest event; 0 if it is retired. */
    public long newestLamport(String process) {
        return topics.processes().publisher(process).map(PublisherEntry::newestLamport).orElse(0L);
    }

    /** Checks that a context includes no future event, and is not behind the Lamport time of any that it includes. */
    public void checkKnown(CausalContext context, Supplier<Object> whose) {
        check(context.lamport().time() <= topics.processes().highest(), "no Lamport time is higher", whose);
        check(context.vector().floor() <= context.lamport().time(), "a floor is no later than its context", whose);
        check(topics.processes().shortened(context, "").equals(context), "a stored context is short", whose);
        context.vector().forEach((process, count) -> {
            boolean isBelow = topics.processes().publisher(process)
                    .flatMap(publisher -> publisher.kept().lastThrough(count))
                    .filter(known -> known.stamp().lamport().compareTo(context.lamport()) > 0)
                    .isPresent();
            check(!isBelow, "who knows of an event knows its Lamport time", whose);
            boolean isLive = topics.processes().publisher(process).isPresent() || isOpen.test(process);
            check(!isLive || count <= published(process), "nobody knows what is still to come", whose);
        });
    }

    /** Checks that nothing is later than the last decree. */
    public void checkPast(Position applied) {
        topics.archived().ifPresent(archived -> checkPast(archived, applied, () -> "the archive"));
        for (TopicEntry entry : topics.all()) {
            for (StampedEvent event : entry.events()) {
                checkPast(event.position(), applied, event::id);
                checkPast(event.stamp().context(), applied);
            }
        }
        topics.processes().all().forEach(publisher -> checkPast(publisher.process(), applied));
    }

    /** Checks that a context has no component of a session that is not opened yet. */
    public void checkPast(CausalContext context, Position applied) {
        context.vector().without(VectorClock.FLOOR).forEach((process, count) -> checkPast(process, applied));
    }

    private static void checkPast(String process, Position applied) {
        if (!process.equals(EventId.SYNOD)) {
            checkPast(SessionId.parse(process).opened(), applied, () -> process);
        }
    }

    private static void checkPast(Position position, Position applied, Supplier<Object> what) {
        check(
                !position.isAfter(applied),
                "nothing is later than the last command",
                () -> what.get() + " at " + position + " after " + applied);
    }

    private static void check(boolean holds, String statement, Supplier<?> seen) {
        if (!holds) {
            throw new InvariantViolation(statement + "; seen: " + seen.get());
        }
    }
}
