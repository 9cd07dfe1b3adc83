package dev.synod.coordination.state;

import dev.synod.api.PartitionNames;
import dev.synod.coordination.Command.ReportKeys;
import dev.synod.coordination.KeyFiringView;
import dev.synod.coordination.KeyReport;
import dev.synod.coordination.KeyReport.Stage;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.FencingToken;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Stores one firing for each key of a group of partitions and each method with a cron schedule. Only the key's owner
 * changes it. An entry for which no owner reports any more is forgotten: its key or its method is gone.
 *
 * <p>Spec: {@code KeyFirings.tla}.
 */
final class KeyFiringTable implements StateSection {

    /** A firing further ahead is refused: it would keep all firings before it from the next owners. */
    private static final Duration MOST_AHEAD = Duration.ofMinutes(1);

    private static final Duration BETWEEN_SWEEPS = Duration.ofHours(1);

    /** How long an entry outlasts its last owner, unless memory is short. */
    private static final Duration KEPT = Duration.ofDays(7);

    /** Memory is short if events cannot get so many percent of their limit. */
    private static final int SHORT = 80;

    private static final Instant NEVER = Instant.ofEpochSecond(0);

    private final SessionTable sessions;
    private final ElectionTable elections;
    private final StateMeter meter;
    private final NavigableMap<Method, NavigableMap<String, Entry>> methods =
            new TreeMap<>(Comparator.comparing(Method::group).thenComparing(Method::name));
    private Instant sweptAt = NEVER;

    /** Whether the shared log is sealed, and no cluster continues it yet. False without an entry. */
    private boolean isSealed;

    KeyFiringTable(SessionTable sessions, ElectionTable elections) {
        this.sessions = sessions;
        this.elections = elections;
        meter = sessions.meter();
    }

    private record Method(String group, String name) {

        long size() {
            return EntrySizes.keyMethod(group, name);
        }
    }

    /** @param leftAt when a sweep first found that the last owner who has reported is gone */
    private record Entry(KeyFiringView view, Optional<Instant> leftAt) {}

    /** Takes the reports of the keys that the session owns, and leaves out the others. */
    Outcome report(ReportKeys asked, Transition transition) {
        Optional<SessionEntry> session = sessions.find(asked.session());
        if (session.isEmpty()) {
            return sessions.notOpen(asked.session());
        }
        transition.concern(session.get());
        isSealed = false;
        sweep(transition.at());
        var method = new Method(asked.group(), asked.method().text());
        List<KeyReport> owned = asked.reports().stream()
                .filter(report -> owner(method, report.key(), report.token()).equals(session))
                .toList();
        meter.work(asked.reports().size());
        long growth = growth(method, asked.schedule(), owned);
        Optional<Outcome> full = growth == 0 ? Optional.empty() : meter.refusal(growth);
        if (full.isPresent()) {
            return full.get();
        }
        owned.forEach(report -> put(method, new Entry(before(method, asked, report, transition), Optional.empty())));
        var stored = new ArrayList<KeyFiringView>();
        for (KeyReport report : owned) {
            var after = after(find(method, report.key()).orElseThrow(), report, asked, transition.at());
            put(method, new Entry(after, Optional.empty()));
            stored.add(after);
        }
        return new Outcome.KeysReported(stored);
    }

    private Optional<SessionEntry> owner(Method method, String key, FencingToken token) {
        return elections.leaderWith(PartitionNames.beforeKey(method.group()) + key, token);
    }

    private Optional<KeyFiringView> find(Method method, String key) {
        return Optional.ofNullable(methods.get(method)).map(keys -> keys.get(key)).map(Entry::view);
    }

    /** Without the causes, which give way. */
    private long growth(Method method, String schedule, List<KeyReport> reports) {
        long bytes = reports.isEmpty() || methods.containsKey(method) ? 0 : method.size();
        for (KeyReport report : reports) {
            long before = find(method, report.key()).map(EntrySizes::keyFiring).orElse(0L);
            bytes += Math.max(0, EntrySizes.keyFiring(report.key(), schedule) - before);
        }
        return bytes;
    }

    /** What a report builds on. A key that is new to this method or this schedule has no earlier firing. */
    private KeyFiringView before(Method method, ReportKeys asked, KeyReport report, Transition transition) {
        return find(method, report.key()).filter(stored -> stored.schedule().equals(asked.schedule())).orElseGet(() -> {
            Instant since = isAhead(report, transition.at()) ? transition.at()
                    : report.stage() == Stage.TAKEN ? report.firing() : report.firing().minusMillis(1);
            return new KeyFiringView(
                    report.key(), report.token(), asked.schedule(), since, false, Optional.empty(), Optional.empty());
        });
    }

    private static boolean isAhead(KeyReport report, Instant now) {
        return Duration.between(now, report.firing()).compareTo(MOST_AHEAD) > 0;
    }

    private KeyFiringView after(KeyFiringView before, KeyReport report, ReportKeys asked, Instant now) {
        Instant firing = before.firing();
        boolean isDue = before.isDue();
        Optional<String> missed = before.missed();
        Optional<String> failure = before.failure();
        if (isAhead(report, now)) {
            missed = kept(Optional.of("The clock of " + asked.session() + " is ahead: it had " + report.firing()
                    + " when the cluster had " + now + "."));
        } else if (report.stage() != Stage.TAKEN && report.firing().isAfter(firing)) {
            firing = report.firing();
            isDue = report.stage() == Stage.DUE;
            missed = kept(report.missed());
            failure = isDue ? failure : kept(report.failure());
        } else if (report.stage() != Stage.TAKEN && report.firing().equals(firing) && isDue) {
            isDue = report.stage() == Stage.DUE;
            failure = isDue && report.failure().isEmpty() ? failure : kept(report.failure());
        }
        return new KeyFiringView(before.key(), report.token(), before.schedule(), firing, isDue, missed, failure);
    }

    /** A report must not be refused for its cause: the next owner would repeat the call. */
    private Optional<String> kept(Optional<String> cause) {
        return cause.map(text -> isShort() || meter.withholds(2 * EntrySizes.cause(text)) ? "" : text);
    }

    private boolean isShort() {
        return meter.memory().percentDeniedToEvents() >= SHORT;
    }

    /** A key that moves has no owner for a moment, so the first sweep only notes that. */
    private void sweep(Instant now) {
        if (methods.isEmpty() || Duration.between(sweptAt, now).abs().compareTo(BETWEEN_SWEEPS) < 0) {
            return;
        }
        sweptAt = now;
        Instant forgottenBefore = isShort() ? now : now.minus(KEPT);
        new TreeMap<>(methods).forEach((method, keys) -> List.copyOf(keys.values()).forEach(entry -> {
            meter.work(1);
            if (entry.leftAt().filter(forgottenBefore::isAfter).isPresent()) {
                remove(method, entry);
            } else if (entry.leftAt().isEmpty() && owner(method, entry.view().key(), entry.view().token()).isEmpty()) {
                put(method, new Entry(entry.view(), Optional.of(now)));
            }
        }));
    }

    private void put(Method method, Entry entry) {
        meter.grow(EntrySizes.keyFiring(entry.view()) + (methods.containsKey(method) ? 0 : method.size()));
        Entry replaced = methods.computeIfAbsent(method, first -> new TreeMap<>()).put(entry.view().key(), entry);
        meter.shrink(replaced == null ? 0 : EntrySizes.keyFiring(replaced.view()));
    }

    private void remove(Method method, Entry entry) {
        meter.shrink(EntrySizes.keyFiring(entry.view()));
        methods.computeIfPresent(method, (same, keys) -> {
            keys.remove(entry.view().key());
            meter.shrink(keys.isEmpty() ? method.size() : 0);
            return keys.isEmpty() ? null : keys;
        });
        sweptAt = methods.isEmpty() ? NEVER : sweptAt;
    }

    void seal() {
        isSealed = !isEmpty();
    }

    /** A backup does not know what has run since, so it makes nothing up. After a sealed log, nothing has run. */
    void clusterBegins() {
        if (!isSealed) {
            meter.shrink(bytes());
            methods.clear();
            sweptAt = NEVER;
        }
        isSealed = false;
    }

    NavigableSet<String> groups() {
        var groups = new TreeSet<String>();
        methods.keySet().forEach(method -> groups.add(method.group()));
        return groups;
    }

    /** Returns the entries of a group, by method and key. */
    SortedMap<String, List<KeyFiringView>> of(String group) {
        var found = new TreeMap<String, List<KeyFiringView>>();
        methods.subMap(new Method(group, ""), new Method(group + "\0", "")).forEach((method, keys) ->
                found.put(method.name(), keys.values().stream().map(Entry::view).toList()));
        return found;
    }

    @Override
    public boolean isEmpty() {
        return methods.isEmpty();
    }

    @Override
    public long bytes() {
        return methods.keySet().stream().mapToLong(Method::size).sum()
                + methods.values().stream()
                        .flatMap(keys -> keys.values().stream())
                        .mapToLong(entry -> EntrySizes.keyFiring(entry.view()))
                        .sum();
    }

    @Override
    public void write(Writer out) {
        out.number(methods.size());
        methods.forEach((method, keys) -> out.text(method.group())
                .text(method.name())
                .number(keys.size())
                .each(List.copyOf(keys.values()), KeyFiringTable::write));
        if (!methods.isEmpty()) {
            out.instant(sweptAt).tag(isSealed ? 1 : 0);
        }
    }

    private static void write(Entry entry, Writer out) {
        KeyFiringView view = entry.view();
        out.text(view.key()).number(view.token().number()).text(view.schedule()).instant(view.firing());
        out.tag(view.isDue() ? 1 : 0).optional(view.missed(), Writer::text).optional(view.failure(), Writer::text);
        out.optional(entry.leftAt(), Writer::instant);
    }

    @Override
    public void read(Reader in) {
        for (int left = in.count(); left > 0; left--) {
            var method = new Method(in.text(), Parts.job(in).text());
            int keys = in.count();
            if (keys == 0 || methods.ceilingKey(method) != null) {
                throw Reader.malformed(method + " has no keys, or is not in the order of names");
            }
            for (; keys > 0; keys--) {
                readEntry(method, in);
            }
        }
        if (!methods.isEmpty()) {
            sweptAt = in.instant();
            isSealed = in.flag("the seal");
        }
    }

    private void readEntry(Method method, Reader in) {
        var view = new KeyFiringView(
                in.text(),
                new FencingToken(in.number()),
                in.name(),
                in.instant(),
                in.flag("a due firing"),
                in.optional(Reader::text),
                in.optional(Reader::text));
        if (Optional.ofNullable(methods.get(method)).map(keys -> keys.ceilingKey(view.key())).isPresent()) {
            throw Reader.malformed("the key " + view.key() + " of " + method + " is not in the order of names");
        }
        put(method, new Entry(view, in.optional(Reader::instant)));
    }
}
