package dev.synod.coordination.state;

import dev.synod.coordination.JobMarks;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Rules;
import dev.synod.coordination.ScheduleView;
import dev.synod.coordination.ScheduleView.Cause;
import dev.synod.coordination.ScheduleView.Gap;
import dev.synod.coordination.ScheduleView.Work;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.JobName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Stores the schedule of each job, also when no session uses it any more, and the times in which the job could not run.
 * Which firings were missed follows from these and from the runs, so nothing is written when a firing passes.
 */
final class JobSchedules implements StateSection {

    /** How many gaps of each cause are stored, for each job and for the whole cluster. */
    static final int MOST_GAPS = 10;

    /** A claim outlasts a shorter time without a president. */
    private static final Duration SHORTEST_OUTAGE = Duration.ofSeconds(1);

    /** The tag of a cause is its index. */
    private static final List<Cause> CAUSES = List.of(Cause.PAUSED, Cause.NO_INSTANCE, Cause.NO_MAJORITY);

    private final int limit;
    private final NameTable names;
    private final StateMeter meter;
    private final NavigableMap<String, ScheduleView> byJob = new TreeMap<>();

    /** The gaps of all jobs. There are none without a schedule. */
    private List<Gap> outages = List.of();

    /** With a database in the place of Paxos: the time of the newest row. Empty without a schedule. */
    private Optional<Instant> lastRow = Optional.empty();

    /** Whether that log is sealed, and no cluster continues it yet. False without a schedule. */
    private boolean isSealed;

    JobSchedules(int limit, NameTable names, StateMeter meter) {
        this.limit = limit;
        this.names = names;
        this.meter = meter;
    }

    NavigableMap<String, ScheduleView> all() {
        return byJob;
    }

    boolean has(JobName job) {
        return byJob.containsKey(job.text());
    }

    /** Returns the schedule with the gaps of all jobs too. */
    Optional<ScheduleView> find(JobName job) {
        return Optional.ofNullable(byJob.get(job.text()))
                .map(known -> with(known, Stream.concat(known.gaps().stream(), outages.stream()).toList()));
    }

    /** Returns whether each open session with a schedule of the job claims a rate's firings at their times. */
    boolean isPunctual(JobName job) {
        return names.usesOf(job)
                .filter(by -> by.use().kind() == NameUse.Kind.SCHEDULE)
                .allMatch(by -> names.granted(by.session(), JobMarks.punctual(job)).isPresent());
    }

    int instances(JobName job) {
        return (int) names.usesOf(job).count();
    }

    /** Takes over what the open sessions have declared of a job. Returns the job that has lost its place for it. */
    Optional<JobName> follow(JobName job, Transition transition) {
        Optional<NameUse> use = names.usesOf(job).findFirst().map(NameUse.By::use);
        if (use.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> text = use.filter(first -> first.kind() == NameUse.Kind.SCHEDULE).map(NameUse::value);
        ScheduleView known = byJob.get(job.text());
        Work work = names.isCumulative(job) ? Work.ALL_THAT_IS_LEFT : Work.OF_ITS_FIRING;
        // One kind of instance may have the schedule disabled while another has it.
        if (known != null && (text.isEmpty() || text.equals(known.text()))) {
            if (text.equals(known.text())) {
                var gaps = known.gaps().stream().map(gap -> ended(gap, transition.at())).toList();
                put(job, new ScheduleView(text, known.position(), known.since(), gaps, work));
            }
            return Optional.empty();
        }
        if (known != null && known.text().isPresent() && meter.rules().includes(Rules.LEVEL_13)) {
            keepEarlier(job, known, transition.at());
        }
        boolean isFull = known == null && byJob.size() >= limit;
        Optional<JobName> unused = isFull ? longestUnused() : Optional.empty();
        if (!isFull || unused.isPresent()) {
            put(job, new ScheduleView(text, transition.position(), transition.at(), List.of(), work));
            unused.ifPresent(this::remove);
        }
        return unused;
    }

    /**
     * Keeps a schedule that is replaced, or the firings that it has missed would vanish. It has had no instance from
     * now on, so it gives way to the schedule of a new job.
     */
    private void keepEarlier(JobName job, ScheduleView replaced, Instant now) {
        JobName name = JobMarks.earlier(job);
        if (has(name) || byJob.size() < limit) {
            var gaps = replaced.gaps().stream().map(gap -> ended(gap, now));
            var unused = new Gap(Cause.NO_INSTANCE, now, Instant.MAX);
            put(name, with(replaced, Stream.concat(gaps, Stream.of(unused)).toList()));
        }
    }

    private static Gap ended(Gap gap, Instant now) {
        return gap.lasts() ? new Gap(gap.cause(), gap.from(), now) : gap;
    }

    private Optional<JobName> longestUnused() {
        meter.work(byJob.size());
        return byJob.entrySet().stream()
                .flatMap(job -> job.getValue().gaps().stream()
                        .filter(Gap::lasts)
                        .map(gap -> Map.entry(job.getKey(), gap.from())))
                .filter(job -> names.usesOf(new JobName(job.getKey())).findAny().isEmpty())
                .min(Comparator.comparing(Map.Entry::getValue))
                .map(job -> new JobName(job.getKey()));
    }

    /**
     * Notes that an instance of a job is gone. Its successor may have opened a session before this one expired, so the
     * gap can be over already.
     *
     * @param since when the instance was last heard of
     */
    void instanceLeft(JobName job, Instant since) {
        ScheduleView known = byJob.get(job.text());
        if (known == null || known.gaps().stream().anyMatch(Gap::lasts)) {
            return;
        }
        Instant until = names.usesOf(job)
                .findFirst()
                .filter(first -> known.text().isEmpty() || first.use().kind() == NameUse.Kind.SCHEDULE)
                .map(first -> names.session(first).openedAt())
                .orElse(Instant.MAX);
        if (until.isAfter(since)) {
            add(job, new Gap(Cause.NO_INSTANCE, since, until));
        }
    }

    void add(JobName job, Gap gap) {
        Optional.ofNullable(byJob.get(job.text())).ifPresent(known -> put(job, with(known, plus(known.gaps(), gap))));
    }

    /** Notes that no president is known of from one time until a presidency opened. */
    void presidencyOpens(Instant since, Instant now) {
        if (!isEmpty() && Duration.between(since, now).compareTo(SHORTEST_OUTAGE) >= 0) {
            outages = plus(outages, new Gap(Cause.NO_MAJORITY, since, now));
        }
    }

    /** Without an instance nobody writes to a shared log, not even the expiry of the last sessions. */
    void rowWritten(Instant now) {
        if (!isEmpty()) {
            lastRow.filter(last -> names.haveAllMissedKeepAlive(Duration.between(last, now)))
                    .ifPresent(last -> outages = plus(outages, new Gap(Cause.NO_INSTANCE, last, now)));
            lastRow = Optional.of(now);
        }
    }

    void seal() {
        isSealed = !isEmpty();
    }

    /** Returns whether the log was sealed. */
    boolean unseal() {
        boolean wasSealed = isSealed;
        isSealed = false;
        return wasSealed;
    }

    private static List<Gap> plus(List<Gap> gaps, Gap newest) {
        var all = new ArrayList<>(gaps);
        var alike = gaps.stream().filter(gap -> gap.cause() == newest.cause()).toList();
        if (alike.size() >= MOST_GAPS) {
            all.remove(alike.getFirst());
        }
        all.add(newest);
        return List.copyOf(all);
    }

    private static ScheduleView with(ScheduleView known, List<Gap> gaps) {
        return new ScheduleView(known.text(), known.position(), known.since(), gaps, known.work());
    }

    private void put(JobName job, ScheduleView schedule) {
        ScheduleView before = byJob.put(job.text(), schedule);
        meter.grow(EntrySizes.schedule(job.text(), schedule.text())
                - (before == null ? 0 : EntrySizes.schedule(job.text(), before.text())));
        meter.work(1);
    }

    void remove(JobName job) {
        for (JobName name : List.of(job, JobMarks.earlier(job))) {
            Optional.ofNullable(byJob.remove(name.text()))
                    .ifPresent(known -> meter.shrink(EntrySizes.schedule(name.text(), known.text())));
        }
        if (isEmpty()) {
            outages = List.of();
            lastRow = Optional.empty();
        }
    }

    void clear() {
        List.copyOf(byJob.keySet()).forEach(job -> remove(new JobName(job)));
    }

    @Override
    public boolean isEmpty() {
        return byJob.isEmpty();
    }

    @Override
    public long bytes() {
        return byJob.entrySet().stream()
                .mapToLong(job -> EntrySizes.schedule(job.getKey(), job.getValue().text()))
                .sum();
    }

    @Override
    public void write(Writer out) {
        out.number(byJob.size());
        byJob.forEach((job, schedule) -> out.text(job)
                .optional(schedule.text(), Writer::text)
                .number(schedule.position().number())
                .instant(schedule.since())
                .number(schedule.gaps().size())
                .each(schedule.gaps(), JobSchedules::write)
                .tag(schedule.work() == Work.ALL_THAT_IS_LEFT ? 1 : 0));
        if (!isEmpty()) {
            out.number(outages.size()).each(outages, JobSchedules::write).optional(lastRow, Writer::instant);
            out.tag(isSealed ? 1 : 0);
        }
    }

    private static void write(Gap gap, Writer out) {
        out.tag(CAUSES.indexOf(gap.cause())).instant(gap.from());
        out.optional(gap.lasts() ? Optional.<Instant>empty() : Optional.of(gap.until()), Writer::instant);
    }

    @Override
    public void read(Reader in) {
        int count = in.count();
        for (int i = 0; i < count; i++) {
            JobName job = Parts.job(in);
            if (!isEmpty() && byJob.lastKey().compareTo(job.text()) >= 0) {
                throw Reader.malformed("the schedule of " + job + " is not in the order of names");
            }
            put(job, new ScheduleView(
                    in.optional(Reader::text),
                    Parts.position(in),
                    in.instant(),
                    gaps(in),
                    in.flag("a cumulative job") ? Work.ALL_THAT_IS_LEFT : Work.OF_ITS_FIRING));
        }
        if (!isEmpty()) {
            outages = gaps(in);
            lastRow = in.optional(Reader::instant);
            isSealed = in.flag("the seal");
        }
    }

    private static List<Gap> gaps(Reader in) {
        int count = in.count();
        var gaps = new ArrayList<Gap>();
        for (int i = 0; i < count; i++) {
            int cause = in.tag();
            if (cause < 0 || cause >= CAUSES.size()) {
                throw Reader.malformed("no cause of a gap has the number " + cause);
            }
            gaps.add(new Gap(CAUSES.get(cause), in.instant(), in.optional(Reader::instant).orElse(Instant.MAX)));
        }
        return List.copyOf(gaps);
    }
}
