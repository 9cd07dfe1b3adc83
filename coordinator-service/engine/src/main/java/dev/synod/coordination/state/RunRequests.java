package dev.synod.coordination.state;

import dev.synod.coordination.JobHistory.Attempts;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.RequestCodec;
import dev.synod.coordination.codec.RunCodec;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.state.RunTable.RunKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Stores the requests for runs that wait, and for each stored run the attempts before it. {@link RunTable} decides.
 *
 * <p>Spec: {@code RepeatedRuns.tla}, {@code waiting}.
 */
final class RunRequests implements StateSection {

    /** How many attempts before a stored run are kept. */
    static final int MOST_EARLIER = 10;

    private final StateMeter meter;
    private final NavigableMap<RunKey, RequestView> waiting = new TreeMap<>();
    private final NavigableMap<RunKey, Attempts> attempts = new TreeMap<>();
    private long counted;

    RunRequests(StateMeter meter) {
        this.meter = meter;
    }

    private static <T> NavigableMap<RunKey, T> of(JobName job, NavigableMap<RunKey, T> all) {
        return all.subMap(new RunKey(job, Instant.MIN), true, new RunKey(job, Instant.MAX), true);
    }

    Optional<RequestView> waiting(JobName job, Instant firing) {
        return Optional.ofNullable(waiting.get(new RunKey(job, firing)));
    }

    /** Returns the oldest firing first. */
    List<RequestView> waiting(JobName job) {
        return List.copyOf(of(job, waiting).values());
    }

    /** Returns the job of each request that waits. */
    List<JobName> jobs() {
        return waiting.keySet().stream().map(RunKey::job).toList();
    }

    Optional<Attempts> attempts(JobName job, Instant firing) {
        return Optional.ofNullable(attempts.get(new RunKey(job, firing)));
    }

    /** Returns the attempts of these runs of a job, which must be neighbours, the newest first. */
    List<Attempts> attempts(List<RunView> runs) {
        return runs.isEmpty()
                ? List.of()
                : List.copyOf(attempts.subMap(RunKey.of(runs.getLast()), true, RunKey.of(runs.getFirst()), true)
                        .values());
    }

    /** Returns the request that was made with this idempotency key, if it waits or its run is the stored one. */
    Optional<RequestView> withKey(JobName job, String key) {
        return Stream.concat(
                        of(job, waiting).values().stream(),
                        of(job, attempts).values().stream().flatMap(run -> run.begunFor().stream()))
                .filter(request -> request.asked().flatMap(RequestView.Asked::key).equals(Optional.of(key)))
                .findFirst();
    }

    /** Replaces the request that waits for the same firing. */
    void put(RequestView request) {
        take(request.job(), request.firing());
        waiting.put(new RunKey(request.job(), request.firing()), request);
        grow(EntrySizes.request(request));
    }

    Optional<RequestView> take(JobName job, Instant firing) {
        Optional<RequestView> taken = Optional.ofNullable(waiting.remove(new RunKey(job, firing)));
        taken.ifPresent(request -> grow(-EntrySizes.request(request)));
        return taken;
    }

    /**
     * Notes that an attempt has begun.
     *
     * @param request empty if it takes over an abandoned attempt, whose retries it keeps
     * @param replaced the attempt before it
     */
    void begun(RunKey run, Optional<RequestView> request, Optional<RunView> replaced) {
        Optional<Attempts> before = forget(run);
        var earlier = new ArrayList<>(before.map(Attempts::earlier).orElse(List.of()));
        replaced.ifPresent(earlier::add);
        var kept = List.copyOf(earlier.subList(Math.max(0, earlier.size() - MOST_EARLIER), earlier.size()));
        put(run, new Attempts(run.firing(), request.or(() -> before.flatMap(Attempts::begunFor)), kept));
    }

    private void put(RunKey run, Attempts known) {
        attempts.put(run, known);
        grow(EntrySizes.attempts(known));
    }

    Optional<Attempts> forget(RunKey run) {
        Optional<Attempts> known = Optional.ofNullable(attempts.remove(run));
        known.ifPresent(gone -> grow(-EntrySizes.attempts(gone)));
        return known;
    }

    void forget(JobName job) {
        cancel(job);
        List.copyOf(of(job, attempts).keySet()).forEach(this::forget);
    }

    void cancel(JobName job) {
        waiting(job).forEach(request -> take(job, request.firing()));
    }

    void cancelAll() {
        List.copyOf(waiting.keySet()).forEach(run -> take(run.job(), run.firing()));
    }

    private void grow(long more) {
        counted += more;
        meter.grow(more);
        meter.work(1);
    }

    /** As {@link #bytes}, at once. */
    long counted() {
        return counted;
    }

    void check(RunTable runs) {
        attempts.keySet().forEach(run -> StateChecker.check(
                runs.find(run.job(), run.firing()).isPresent(), "only a stored run has attempts", run::toString));
        waiting.keySet().forEach(run -> StateChecker.check(
                runs.find(run.job(), run.firing()).filter(JobEntry::isClaimed).isEmpty(),
                "no request waits for a firing that is claimed",
                run::toString));
    }

    @Override
    public boolean isEmpty() {
        return waiting.isEmpty() && attempts.isEmpty();
    }

    @Override
    public long bytes() {
        return waiting.values().stream().mapToLong(EntrySizes::request).sum()
                + attempts.values().stream().mapToLong(EntrySizes::attempts).sum();
    }

    @Override
    public void write(Writer out) {
        out.number(waiting.size()).each(List.copyOf(waiting.values()), RequestCodec::write).number(attempts.size());
        attempts.forEach((run, known) -> out.text(run.job().text())
                .instant(run.firing())
                .optional(known.begunFor(), (to, request) -> RequestCodec.write(request, to))
                .number(known.earlier().size())
                .each(known.earlier(), RunCodec::write));
    }

    @Override
    public void read(Reader in) {
        for (int left = in.count(); left > 0; left--) {
            RequestView request = RequestCodec.read(in);
            requireLast(new RunKey(request.job(), request.firing()), waiting);
            put(request);
        }
        for (int left = in.count(); left > 0; left--) {
            var run = new RunKey(Parts.job(in), in.instant());
            requireLast(run, attempts);
            Optional<RequestView> begunFor = in.optional(RequestCodec::read);
            var earlier = new ArrayList<RunView>();
            for (int more = in.count(); more > 0; more--) {
                earlier.add(RunCodec.read(run.job(), in));
            }
            put(run, new Attempts(run.firing(), begunFor, List.copyOf(earlier)));
        }
    }

    private static void requireLast(RunKey run, NavigableMap<RunKey, ?> read) {
        if (read.ceilingKey(run) != null) {
            throw Reader.malformed(run + " is not in the order of jobs and firings");
        }
    }
}
