package dev.synod.coordination.state;

import dev.synod.coordination.Command.UseNames;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.NameUseCodec;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Stores which names the open sessions use, and refuses a second value for a name. A refused use is stored too, so that
 * operators see it, but it is in nobody's way.
 *
 * <p>Spec: {@code Names.tla}.
 */
final class NameTable implements StateSection {

    /** The refused uses come first. Among the granted uses of a name, that of the oldest session does. */
    private static final Comparator<Entry> ORDER = Comparator.comparing(Entry::isGranted)
            .thenComparing(Entry::use, NameUse.BY_NAME)
            .thenComparing(entry -> entry.session().opened());

    private static final SessionId BEFORE_ALL = new SessionId(new ProcessName("any"), Position.ZERO);

    private final SessionTable sessions;
    private final StateMeter meter;
    private final NavigableSet<Entry> entries = new TreeSet<>(ORDER);
    private final NavigableMap<Position, NavigableMap<NameUse, Entry>> bySession = new TreeMap<>();

    NameTable(SessionTable sessions) {
        this.sessions = sessions;
        this.meter = sessions.meter();
    }

    private record Entry(SessionId session, NameUse use, boolean isGranted) {

        NameUse.By seen() {
            return new NameUse.By(session, use);
        }
    }

    /** Decides each use by itself. The outcome names the first that is refused. */
    Outcome use(UseNames asked, Transition transition) {
        Optional<SessionEntry> session = sessions.find(asked.session());
        session.ifPresent(transition::concern);
        return session.isPresent() ? use(session.get().id(), asked.uses()) : sessions.notOpen(asked.session());
    }

    private Outcome use(SessionId session, List<NameUse> uses) {
        Optional<Outcome> full = refusal(session, uses);
        if (full.isPresent()) {
            return full.get();
        }
        Optional<NameUse.Conflict> first = Optional.empty();
        for (NameUse use : uses) {
            // Also if the new value is refused: two sessions that both change theirs would block each other for ever.
            Optional.ofNullable(of(session).get(use)).ifPresent(this::remove);
            Optional<NameUse.Conflict> conflict = conflict(new NameUse.By(session, use));
            put(new Entry(session, use, conflict.isEmpty()));
            first = first.or(() -> conflict);
        }
        return first.<Outcome>map(Outcome.NameInUse::new).orElseGet(Outcome.Done::new);
    }

    private Optional<Outcome> refusal(SessionId session, List<NameUse> uses) {
        var before = of(session);
        int count = before.size();
        long bytes = 0;
        for (NameUse use : uses) {
            Entry earlier = before.get(use);
            count += earlier == null ? 1 : 0;
            bytes += earlier == null && use.declaredJob().isPresent()
                    ? EntrySizes.schedule(use.name(), Optional.of(use.value()))
                    : 0;
            bytes += Math.max(0, EntrySizes.use(use) - (earlier == null ? 0 : EntrySizes.use(earlier.use())));
        }
        if (count > NameUse.MOST) {
            return Optional.of(new Outcome.QuotaReached("limit reached: " + NameUse.MOST + " names of session "
                    + session + ". Put no ids into the names of jobs and elections."));
        }
        return bytes == 0 ? Optional.empty() : meter.refusal(bytes);
    }

    private Optional<NameUse.Conflict> conflict(NameUse.By wanted) {
        return Optional.ofNullable(entries.ceiling(new Entry(BEFORE_ALL, wanted.use(), true)))
                .filter(first -> NameUse.BY_NAME.compare(first.use(), wanted.use()) == 0)
                .filter(first -> !first.use().value().equals(wanted.use().value()))
                .map(first -> new NameUse.Conflict(wanted, first.seen()));
    }

    /** Returns those of the first {@code limit} refused uses that would still be refused, by name. */
    List<NameUse.Conflict> conflicts(int limit) {
        return entries.stream()
                .takeWhile(entry -> !entry.isGranted())
                .limit(limit)
                .flatMap(entry -> conflict(entry.seen()).stream())
                .toList();
    }

    /** Returns the jobs that the session had declared. */
    List<JobName> sessionEnded(SessionId session) {
        if (!bySession.containsKey(session.opened())) {
            return List.of();
        }
        var left = new ArrayList<>(of(session).values());
        left.forEach(this::remove);
        return left.stream().flatMap(entry -> entry.use().declaredJob().stream()).toList();
    }

    /** Returns who has declared a job: with the schedule in force, with a refused one, with none; the oldest first. */
    Stream<NameUse.By> usesOf(JobName job) {
        var scheduled = new NameUse(NameUse.Kind.SCHEDULE, job.text(), "");
        var unscheduled = new NameUse(NameUse.Kind.UNSCHEDULED, job.text(), "");
        return Stream.concat(Stream.concat(like(scheduled, true), like(scheduled, false)), like(unscheduled, true));
    }

    boolean isCumulative(JobName job) {
        return like(new NameUse(NameUse.Kind.CUMULATIVE, job.text(), ""), true).findAny().isPresent();
    }

    private Stream<NameUse.By> like(NameUse use, boolean isGranted) {
        return Stream.iterate(entries.ceiling(new Entry(BEFORE_ALL, use, isGranted)), Objects::nonNull, entries::higher)
                .takeWhile(entry -> entry.isGranted() == isGranted && NameUse.BY_NAME.compare(entry.use(), use) == 0)
                .map(Entry::seen);
    }

    List<NameUse.By> granted(NameUse.Kind kind) {
        var first = new NameUse(kind, "0", ""); // no name comes before this one
        return entries.tailSet(new Entry(BEFORE_ALL, first, true)).stream()
                .takeWhile(entry -> entry.use().kind() == kind)
                .filter(Entry::isGranted)
                .map(Entry::seen)
                .toList();
    }

    /** Returns what the session means by the name of this use, unless it was refused. */
    Optional<String> granted(SessionId session, NameUse like) {
        return Optional.ofNullable(of(session).get(like)).filter(Entry::isGranted).map(entry -> entry.use().value());
    }

    /** Returns the granted uses of a kind whose names begin with the name of this one. */
    List<NameUse.By> beginningLike(NameUse use) {
        return Stream.iterate(entries.ceiling(new Entry(BEFORE_ALL, use, true)), Objects::nonNull, entries::higher)
                .takeWhile(entry -> entry.use().kind() == use.kind() && entry.use().name().startsWith(use.name()))
                .map(Entry::seen)
                .toList();
    }

    /** Returns what the session means by the name of this use, also if it was refused. */
    Optional<String> wanted(SessionId session, NameUse like) {
        return Optional.ofNullable(of(session).get(like)).map(entry -> entry.use().value());
    }

    SessionEntry session(NameUse.By use) {
        return sessions.find(use.session()).orElseThrow();
    }

    /** Returns whether sessions use names, and each of them would have sent a keep-alive in so much time. */
    boolean haveAllMissedKeepAlive(Duration silence) {
        return !bySession.isEmpty()
                && bySession.values().stream()
                        .map(uses -> session(uses.firstEntry().getValue().seen()).ttl())
                        .allMatch(ttl -> silence.compareTo(ttl.dividedBy(2)) > 0);
    }

    private NavigableMap<NameUse, Entry> of(SessionId session) {
        return bySession.getOrDefault(session.opened(), newUses());
    }

    private static NavigableMap<NameUse, Entry> newUses() {
        return new TreeMap<>(NameUse.BY_NAME);
    }

    private void put(Entry entry) {
        entries.add(entry);
        bySession.computeIfAbsent(entry.session().opened(), session -> newUses()).put(entry.use(), entry);
        meter.grow(EntrySizes.use(entry.use()));
        meter.work(1);
    }

    private void remove(Entry entry) {
        entries.remove(entry);
        bySession.computeIfPresent(entry.session().opened(), (session, uses) -> {
            uses.remove(entry.use());
            return uses.isEmpty() ? null : uses;
        });
        meter.shrink(EntrySizes.use(entry.use()));
        meter.work(1);
    }

    @Override
    public boolean isEmpty() {
        return entries.isEmpty();
    }

    @Override
    public long bytes() {
        return entries.stream().mapToLong(entry -> EntrySizes.use(entry.use())).sum();
    }

    void check() {
        for (Entry entry : entries) {
            StateChecker.check(
                    sessions.find(entry.session()).isPresent(), "only open sessions use names", entry::toString);
            StateChecker.check(
                    !entry.isGranted() || conflict(entry.seen()).isEmpty(),
                    "ONE_VALUE: all sessions that use a name mean the same by it",
                    entry::toString);
        }
    }

    @Override
    public void write(Writer out) {
        out.number(entries.size());
        for (Entry entry : entries) {
            Parts.write(entry.session(), out);
            NameUseCodec.write(entry.use(), out).tag(entry.isGranted() ? 1 : 0);
        }
    }

    @Override
    public void read(Reader in) {
        int count = in.count();
        for (int i = 0; i < count; i++) {
            SessionEntry session = sessions.find(Parts.session(in))
                    .orElseThrow(() -> Reader.malformed("a name is used by a session that is not open"));
            var entry = new Entry(session.id(), NameUseCodec.read(in), switch (in.tag()) {
                case 0 -> false;
                case 1 -> true;
                default -> throw Reader.malformed("a tag for the use of a name that is not 0 or 1");
            });
            if (entries.ceiling(entry) != null || of(session.id()).containsKey(entry.use())) {
                throw Reader.malformed(entry + " is not in the order of names, or comes twice");
            }
            put(entry);
        }
    }
}
