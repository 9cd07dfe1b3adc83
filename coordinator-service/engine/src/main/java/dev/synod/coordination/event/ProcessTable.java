package dev.synod.coordination.event;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateInvariant;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.EventId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Stores the processes that have published, as long as they may publish again or one of their events is stored. All
 * others are retired: no clock, context or new stamp has a component for them, so vectors do not grow without limit.
 * The order of two stored events never depends on a retired process.
 *
 * <p>Clocks that are not in use keep the components of retired processes until {@link #live} removes them. That happens
 * at the same command on every node.
 *
 * <p>A stored context has a limited length. If it is longer, its oldest components give way to a floor: all events up
 * to that Lamport time count as known. Order is never lost, but concurrency may be.
 *
 * <p>Spec: {@code CausalClocks.tla}, actions Publish, Change, Hear, Retire; {@code Short}, {@code Cover}.
 */
public final class ProcessTable {

    /**
     * The largest Lamport time that is accepted from a caller, who may also count events outside the cluster. A JSON
     * number can represent it exactly, and it is far below the largest {@code long}.
     */
    private static final long MOST_TOLD = (1L << 53) - 1;

    /** The memory of a process, without its events. */
    private static final long PUBLISHER = 250;

    private final int longest;
    private final Map<String, PublisherEntry> publishers = new LinkedHashMap<>();
    /** The largest Lamport time of any retired process, and the largest floor. New stamps get larger ones. */
    private long floor;
    /** The largest Lamport time of all stamps so far, and of all contexts that sessions have learned. */
    private long highest;
    /** How many publishers have ended, and are stored only for their events. */
    private int endedPublishers;

    /** A vector with only the component of {@code synod}, for the stamps of the cluster's own events. */
    private VectorClock synod = VectorClock.EMPTY;

    /** @param longest how many characters the components of a stored context may take, without its floor */
    public ProcessTable(int longest) {
        this.longest = longest;
    }

    Optional<StampedEvent> find(EventId id) {
        return Optional.ofNullable(publishers.get(id.process()))
                .flatMap(publisher -> publisher.kept().find(id.number()));
    }

    Iterable<PublisherEntry> all() {
        return publishers.values();
    }

    Optional<PublisherEntry> publisher(String process) {
        return Optional.ofNullable(publishers.get(process));
    }

    /** Returns about how many bytes the processes take, without their events. */
    public long bytes() {
        return PUBLISHER * publishers.size();
    }

    /** Returns the part of {@link #bytes} that ended processes take. Each is removed with its last event. */
    long bytesOfEnded() {
        return PUBLISHER * endedPublishers;
    }

    /** Returns the context without processes that are retired or have never published. */
    public CausalContext live(CausalContext context) {
        if (context.vector().isEmpty()) {
            return context;
        }
        VectorClock vector = context.vector()
                .retain(process -> publishers.containsKey(process) || process.equals(VectorClock.FLOOR));
        return vector.size() == context.vector().size() ? context : new CausalContext(context.lamport(), vector);
    }

    /**
     * Checks a causal context that a caller sent. Returns why it cannot exist; empty if it can. Processes that are
     * retired or unknown are not checked.
     *
     * @param isOpen whether a process is an open session
     */
    public Optional<String> objection(CausalContext told, Predicate<String> isOpen) {
        long time = Math.max(told.lamport().time(), told.vector().floor());
        if (time > MOST_TOLD) {
            return Optional.of("has the Lamport time " + time + "; the largest allowed is " + MOST_TOLD);
        }
        return objection(told.vector(), isOpen);
    }

    /** As {@link #objection(CausalContext, Predicate)}, but without the Lamport time. */
    public Optional<String> objection(VectorClock told, Predicate<String> isOpen) {
        var objection = new StringBuilder();
        told.forEach((process, count) -> {
            PublisherEntry publisher = publishers.get(process);
            long published = publisher == null ? 0 : publisher.published();
            if (objection.isEmpty() && count > published && (publisher != null || isOpen.test(process))) {
                objection.append("knows of event ").append(count).append(" of ").append(process)
                        .append(", which has published ").append(published);
            }
        });
        return objection.isEmpty() ? Optional.empty() : Optional.of(objection.toString());
    }

    /** Returns the highest Lamport time so far, or the highest that is accepted from a caller if that is lower. */
    public long highestTold() {
        return Math.min(highest, MOST_TOLD);
    }

    /**
     * Returns what a clock learns from a context that a client sent. A client may have left out the Lamport time, so
     * the result has one that no included event exceeds.
     */
    public CausalContext learned(CausalContext told) {
        CausalContext known = live(told);
        long[] latest = {Math.max(known.lamport().time(), known.vector().floor())};
        known.vector().forEach((process, count) -> latest[0] = Math.max(latest[0], cover(process, count, known)));
        highest = Math.max(highest, latest[0]);
        var timed = new CausalContext(new LamportClock(latest[0]), known.vector());
        return withSameNames(merge(timed, CausalContext.EMPTY, ""));
    }

    /**
     * Returns what one knows who knows both contexts, short enough to be stored.
     *
     * @param own the process whose clock this becomes, which always keeps its own component; empty if there is none
     */
    public CausalContext merge(CausalContext one, CausalContext other, String own) {
        return merge(one, other, own, longest);
    }

    /** As {@link #merge}, but all processes except {@code own} give way to a floor. Spec: {@code Shed}. */
    public CausalContext mergeToFloor(CausalContext one, CausalContext other, String own) {
        return merge(one, other, own, 0);
    }

    private CausalContext merge(CausalContext one, CausalContext other, String own, int room) {
        CausalContext both = live(one).union(live(other));
        CausalContext known = shortened(both, own, room);
        floor = Math.max(floor, known.vector().floor());
        if (known.equals(one)) {
            return one;
        }
        return known.equals(other) ? other : withSameNames(known);
    }

    /** Returns an equal context that has no copies of the processes' names. */
    private CausalContext withSameNames(CausalContext known) {
        return new CausalContext(known.lamport(), known.vector().withNames(this::sameName));
    }

    /**
     * Returns a context that is not too long. Its oldest components give way to a floor that covers them, together with
     * all others that this floor covers.
     */
    public CausalContext shortened(CausalContext known, String own) {
        return shortened(known, own, longest);
    }

    /** @param room how many characters the components may take. That of {@code own} is kept in any case */
    private CausalContext shortened(CausalContext known, String own, int room) {
        int length = known.vector().length();
        if (length <= room) {
            return known;
        }
        var components = new ArrayList<Component>();
        known.vector().forEach((process, count) -> {
            int characters = VectorClock.length(process, count);
            if (characters > 0 && !process.equals(own)) {
                components.add(new Component(process, characters, cover(process, count, known)));
            }
        });
        components.sort(Comparator.comparingLong(Component::cover));
        Set<String> covered = new LinkedHashSet<>();
        long lowest = known.vector().floor();
        for (Component oldest : components) {
            if (length <= room && oldest.cover > lowest) {
                break;
            }
            lowest = Math.max(lowest, oldest.cover);
            length -= oldest.characters;
            covered.add(oldest.process);
        }
        return new CausalContext(
                known.lamport().receive(new LamportClock(lowest)),
                known.vector().retain(process -> !covered.contains(process)).withFloor(lowest));
    }

    /**
     * A component of a context.
     *
     * @param cover a Lamport time that no event counted by it exceeds
     */
    private record Component(String process, int characters, long cover) {}

    /**
     * Returns a Lamport time that none of the first {@code count} events of a process exceeds: that of the last of
     * them, or if it is no longer stored, that of the next one that is.
     */
    private long cover(String process, long count, CausalContext known) {
        PublisherEntry publisher = publishers.get(process);
        if (publisher == null || publisher.published() < count) {
            return known.lamport().time(); // a reader knows more than this node has applied
        }
        int next = count == publisher.published() ? publisher.kept().size() : publisher.kept().firstFrom(count);
        return next == publisher.kept().size()
                ? publisher.newestLamport()
                : publisher.kept().get(next).stamp().lamport().time();
    }

    /** Returns whether one who knows this context knows an event that is no longer stored. */
    public boolean knows(CausalContext known, EventId event) {
        PublisherEntry publisher = publishers.get(event.process());
        return known.vector().of(event.process()) >= event.number()
                || (publisher != null
                        && publisher.published() >= event.number()
                        && cover(event.process(), event.number(), known) <= known.vector().floor());
    }

    /** Returns the instance of a process's name that its entry has. */
    private String sameName(String process) {
        PublisherEntry publisher = publishers.get(process);
        return publisher == null ? process : publisher.process();
    }

    /** Returns the stamp for the next event of a process with this causal context. */
    public CausalStamp stamp(String process, CausalContext known) {
        CausalContext next = shortened(new CausalContext(known.lamport(), known.vector().tick(process)), process);
        floor = Math.max(floor, next.vector().floor());
        var lamport = new LamportClock(Math.max(next.lamport().time(), floor)).tick();
        return new CausalStamp(process, lamport, next.vector());
    }

    /** Returns the stamp for the next event of the cluster itself. The session that caused it knows {@code known}. */
    CausalStamp stampOfSynod(CausalContext known) {
        synod = synod.tick(EventId.SYNOD);
        PublisherEntry before = publishers.get(EventId.SYNOD);
        long own = before == null ? 0 : before.newestLamport();
        var lamport = new LamportClock(Math.max(known.lamport().time(), Math.max(floor, own))).tick();
        VectorClock vector = known.vector().isEmpty() ? synod : known.vector().merge(synod);
        return new CausalStamp(EventId.SYNOD, lamport, vector);
    }

    void add(StampedEvent event) {
        PublisherEntry publisher = publishers.computeIfAbsent(event.id().process(), PublisherEntry::new);
        long lamport = event.stamp().lamport().time();
        StateInvariant.CLOCK_CONDITION.check(
                lamport > publisher.newestLamport() && lamport > floor,
                () -> event.id() + " with " + event.stamp().lamport() + " after " + publisher.newestLamport());
        publisher.publishes(event);
        highest = Math.max(highest, lamport);
    }

    /** Removes an event that is no longer stored. */
    void forget(StampedEvent event) {
        PublisherEntry publisher = publishers.get(event.id().process());
        if (publisher != null) {
            publisher.forget(event);
            retire(publisher);
        }
    }

    /** Notes that a session has ended and will not publish again. */
    public void ended(String process) {
        PublisherEntry publisher = publishers.get(process);
        if (publisher != null) {
            end(publisher);
            retire(publisher);
        }
    }

    private void end(PublisherEntry publisher) {
        endedPublishers += publisher.hasEnded() ? 0 : 1;
        publisher.end();
    }

    private void retire(PublisherEntry publisher) {
        if (publisher.isToRetire()) {
            endedPublishers--;
            publishers.remove(publisher.process());
            floor = Math.max(floor, publisher.newestLamport());
        }
    }

    void write(Writer out) {
        out.number(floor).number(highest).number(publishers.size());
        for (PublisherEntry publisher : publishers.values()) {
            out.text(publisher.process()).number(publisher.published()).number(publisher.newestLamport());
            out.tag(publisher.hasEnded() ? 1 : 0);
        }
    }

    /** Reads the processes. Their events are read afterwards. */
    void read(Reader in) {
        floor = in.number();
        highest = in.number();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            var publisher = new PublisherEntry(in.name());
            publisher.restore(in.number(), in.number());
            int ended = in.tag();
            if (ended > 1 || publishers.put(publisher.process(), publisher) != null) {
                throw Reader.malformed("process " + publisher.process() + " twice, or its end is not 0 or 1");
            }
            if (ended == 1) {
                end(publisher);
            }
        }
        long changes = Optional.ofNullable(publishers.get(EventId.SYNOD)).map(PublisherEntry::published).orElse(0L);
        synod = changes == 0 ? VectorClock.EMPTY : VectorClock.from(Map.of(EventId.SYNOD, changes));
    }

    /** Adds an event that was read. After the last one, call {@link #restored}. */
    void restore(StampedEvent event) {
        PublisherEntry publisher = publishers.get(event.id().process());
        if (publisher == null) {
            throw Reader.malformed("event " + event.id() + " of an unknown process");
        }
        publisher.kept().add(event);
    }

    void restored() {
        for (PublisherEntry publisher : publishers.values()) {
            ProcessEvents kept = publisher.kept();
            kept.sort(); // they were read by topics
            for (int i = 1; i < kept.size(); i++) {
                if (kept.get(i).id().number() == kept.get(i - 1).id().number()) {
                    throw Reader.malformed("event " + kept.get(i).id() + " twice");
                }
            }
        }
    }

    long floor() {
        return floor;
    }

    /** Returns the largest Lamport time so far. */
    public long highest() {
        return highest;
    }

    /** A process that has published, with its stored events. */
    static final class PublisherEntry {

        private final String process;
        private final ProcessEvents kept = new ProcessEvents();
        private long published;
        private long newestLamport;
        private boolean hasEnded;

        PublisherEntry(String process) {
            this.process = process;
        }

        String process() {
            return process;
        }

        /** Returns how many events it has ever published. */
        long published() {
            return published;
        }

        long newestLamport() {
            return newestLamport;
        }

        ProcessEvents kept() {
            return kept;
        }

        boolean hasEnded() {
            return hasEnded;
        }

        /** Returns whether it has ended and none of its events is stored. */
        boolean isToRetire() {
            return hasEnded && kept.isEmpty();
        }

        void end() {
            hasEnded = true;
        }

        void publishes(StampedEvent event) {
            published = event.id().number();
            newestLamport = event.stamp().lamport().time();
            kept.add(event);
        }

        void forget(StampedEvent event) {
            kept.forget(event.id().number());
        }

        /** Sets what its stored events do not show. */
        void restore(long count, long lamport) {
            published = count;
            newestLamport = lamport;
        }
    }
}
