package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.CausalStamp;
import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PublishId;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.event.TopicTable;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The rules of events and clocks once more, around {@link NaiveCoordination}, without a thought of speed. How many
 * bytes an event takes is no rule of theirs: whether the archive is too far behind is taken from the real topics.
 */
final class NaiveEvents {

    private final Quotas quotas;
    private final NaiveCoordination naive;
    final NaiveClocks clocks;
    private final NaiveNews news;
    /** Since the last command that could change it. */
    private NaiveNews.Picture standing;
    private final Map<TopicName, Long> last = new LinkedHashMap<>();
    private final Map<TopicName, Optional<String>> creators = new LinkedHashMap<>();
    private final NaiveCursors cursors;

    /** By the session or topic, and the key. No walk lasts for the hour after which they are forgotten. */
    private final Map<List<Object>, AnAnswer> answers = new LinkedHashMap<>();

    private final Map<Object, Long> largestForgotten = new LinkedHashMap<>();

    /** By the session and the lane. */
    private final Map<List<Object>, AnAnswer> lanes = new LinkedHashMap<>();

    private Optional<Position> archived = Optional.empty();
    private int window;
    private boolean isBehind;
    private CausalContext told = CausalContext.EMPTY;
    private CausalContext context = CausalContext.EMPTY;
    private Position now = Position.ZERO;
    private Instant wall = Instant.EPOCH;

    private record AnAnswer(long number, TopicName topic, List<EventDraft> drafts, List<StampedEvent> events) {}

    NaiveEvents(Quotas quotas) {
        this.quotas = quotas;
        cursors = new NaiveCursors(quotas.events().cursors());
        naive = new NaiveCoordination(quotas);
        clocks = new NaiveClocks(naive::isOpen);
        news = new NaiveNews(naive, clocks);
        standing = news.picture();
        window = quotas.events().windowEvents();
    }

    NaiveCoordination naive() {
        return naive;
    }

    Outcome apply(Position position, Instant at, Command command) {
        now = position;
        wall = at;
        told = CausalContext.EMPTY;
        context = CausalContext.EMPTY;
        return decide(command);
    }

    /** The clock of the session that the last command named. */
    CausalContext context() {
        return context;
    }

    /** What was left behind at a lock, or in an election. */
    CausalContext left(Object lockOrElection) {
        return news.left(lockOrElection);
    }

    /** What had been left behind at its lock when this hold was granted. */
    CausalContext leftTo(HoldKey holder) {
        return news.leftTo(holder);
    }

    long last(TopicName topic) {
        return last.getOrDefault(topic, 0L);
    }

    Optional<Long> cursor(Object topic, Object consumer) {
        return cursors.find(topic, consumer);
    }

    /** Compares what the cluster has told of the last command. */
    void compare(TopicTable real, Supplier<String> where) {
        news.compare(real, where);
        real.seen().forEach((name, topic) -> last.put(topic.name(), topic.last()));
        isBehind = real.backlog().isPresent();
    }

    private Outcome decide(Command command) {
        return switch (command) {
            case Command.WithContext(var claimed, var known) -> know(claimed, known);
            case Command.Forced forced -> {
                news.force(forced.by(), forced.reason());
                yield decide(forced.command());
            }
            case Command.ByCaller asked -> {
                Optional<SessionId> others = ofAnother(asked);
                Optional<Outcome> refusal = refusal(asked, others);
                if (refusal.isPresent()) {
                    yield refusal.get();
                }
                if (asked.reason().isPresent() || (others.isPresent() && others.equals(asked.permitted()))) {
                    news.force(asked.caller(), asked.reason());
                }
                naive.caller = Optional.of(asked.caller());
                Outcome outcome = decide(asked.command());
                naive.caller = Optional.empty();
                yield outcome;
            }
            case Command.Publish publish -> publish(publish, Optional.empty());
            case Command.PublishOnce(var publish, var id) -> publish(publish, Optional.of(id));
            case Command.PutCursor put -> decide(new Command.SetCursor(put));
            case Command.SetCursor set -> {
                Outcome outcome = cursors.set(set, last(set.put().topic()), now, wall);
                RandomEvents.TOPICS.forEach(this::trim);
                yield outcome;
            }
            case Command.ForgetCursor(var topic, var consumer) -> {
                cursors.forget(topic, consumer);
                RandomEvents.TOPICS.forEach(this::trim);
                yield new Outcome.Done();
            }
            case Command.ArchiveReached(var through) -> {
                archived = through.map(reached -> reached.isAfter(now) ? now : reached);
                RandomEvents.TOPICS.forEach(this::trim);
                yield new Outcome.Done();
            }
            case Command.DeleteTopic(var topic) -> {
                clocks.kept.remove(topic);
                cursors.deleted(topic, last(topic), now);
                yield new Outcome.Done();
            }
            case Command.KeepEvents keep -> {
                window = keep.events();
                RandomEvents.TOPICS.forEach(this::trim);
                yield new Outcome.Done();
            }
            case Command other -> coordinate(other);
        };
    }

    private Optional<SessionId> ofAnother(Command.ByCaller asked) {
        if (asked.command() instanceof Command.WithSession) {
            return Optional.empty(); // a key finds only the caller's own sessions
        }
        return named(asked.command()).filter(id -> naive.sessions.stream()
                .noneMatch(session -> session.id.equals(id) && session.caller.equals(Optional.of(asked.caller()))));
    }

    private Optional<Outcome> refusal(Command.ByCaller asked, Optional<SessionId> others) {
        Optional<Owner> owner = switch (asked.command()) {
            case Command.Acquire acquire -> Optional.of(acquire.owner());
            case Command.AcquireMany acquire -> Optional.of(acquire.owner());
            case Command.EnterElection enter -> Optional.of(enter.owner());
            case Command.ClaimRun claim -> Optional.of(new Owner.InSession(claim.session()));
            case Command.UseNames use -> Optional.of(new Owner.InSession(use.session()));
            case Command.Publish publish -> Optional.of(new Owner.InSession(publish.session()));
            case Command.PublishOnce once -> Optional.of(new Owner.InSession(once.publish().session()));
            case Command other -> Optional.empty();
        };
        if (owner.isPresent() && owner.get() instanceof Owner.OwnSession) {
            return others.map(session -> new Outcome.Conflict(""));
        }
        Optional<String> opener = others.flatMap(naive::session).flatMap(session -> session.caller);
        boolean isAllowed = asked.permitted().equals(others) || (owner.isPresent() && opener.isEmpty());
        return others.filter(session -> !isAllowed).map(session -> new Outcome.NotOwner(session, opener));
    }

    private Outcome know(CausalContext claimed, Command command) {
        if (clocks.isObjectionable(claimed)) {
            return new Outcome.InvalidContext("");
        }
        if (command instanceof Command.ByCaller asked) {
            Optional<Outcome> refusal = refusal(asked, ofAnother(asked));
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        CausalContext learned = clocks.learned(claimed);
        Optional<SessionId> named = named(command);
        CausalContext known = named.map(clocks::clock).orElse(CausalContext.EMPTY).merge(learned);
        named.ifPresent(session -> clocks.clocks.put(session, known));
        told = learned;
        return decide(command);
    }

    private Outcome coordinate(Command command) {
        Optional<SessionId> named = named(command);
        var before = standing;
        news.begin(command);
        Outcome outcome = naive.apply(now, wall, command);
        standing = news.picture();
        news.changed(before, standing, command, told);
        var opened = standing.sessions().stream()
                .filter(session -> session.id().opened().equals(now))
                .map(session -> session.id())
                .findFirst();
        var again = outcome instanceof Outcome.SessionOpened(var session)
                ? Optional.of(session.id())
                : Optional.<SessionId>empty();
        context = named.or(() -> opened).or(() -> again).map(clocks::clock).orElse(CausalContext.EMPTY);
        return outcome;
    }

    /** The open session that a command names. */
    private Optional<SessionId> named(Command command) {
        Optional<SessionId> named = switch (command) {
            case Command.ByCaller(var by, var reason, var permitted, Command.WithSession opening) ->
                naive.opened(opening.open(), Optional.of(by)).map(session -> session.id);
            case Command.ByCaller asked -> named(asked.command());
            case Command.WithSession opening ->
                naive.opened(opening.open(), naive.caller).map(session -> session.id);
            case Command.CloseSession(var session) -> Optional.of(session);
            case Command.ExpireSession(var session) -> Optional.of(session);
            case Command.Publish publish -> Optional.of(publish.session());
            case Command.PublishOnce once -> Optional.of(once.publish().session());
            case Command.Acquire ask -> ask.owner() instanceof Owner.InSession(var session)
                    ? Optional.of(session)
                    : holder(ask.lock(), ask.hold()).filter(hold -> naive.ownsSession(ask.lock(), ask.hold()))
                            .map(HoldView::session);
            case Command.Release release -> holder(release.lock(), release.hold()).map(HoldView::session);
            case Command.EnterElection enter -> enter.owner() instanceof Owner.InSession(var session)
                    ? Optional.of(session)
                    : naive.elections.election(enter.election()).candidates().stream()
                            .filter(candidate -> candidate.candidate().equals(enter.candidate()))
                            .filter(candidate -> naive.elections.isOwn(enter.election(), candidate.candidate()))
                            .map(candidate -> candidate.session())
                            .findFirst();
            case Command.AcquireMany ask -> ask.owner() instanceof Owner.InSession(var session)
                    ? Optional.of(session)
                    : naive.many.hold(ask.hold()).filter(hold -> naive.many.ownsSession(ask.hold()))
                            .map(hold -> hold.session());
            case Command.ReleaseMany release -> naive.many.hold(release.hold()).map(hold -> hold.session());
            case Command.ClaimRun claim -> Optional.of(claim.session());
            case Command.UseNames use -> Optional.of(use.session());
            case Command.ReportKeys report -> Optional.of(report.session());
            case Command.OfRequest again -> Optional.empty();
            case Command.AbandonRun abandon -> naive.runs.run(abandon.job(), abandon.firing())
                    .filter(run -> run.state() instanceof RunView.State.Claimed && run.token().equals(abandon.token()))
                    .map(RunView::session);
            case Command.FinishRun finish -> naive.runs.run(finish.job(), finish.firing())
                    .filter(run -> run.state() instanceof RunView.State.Claimed && run.token().equals(finish.token()))
                    .map(RunView::session);
            case Command.Withdraw withdraw -> naive.elections.election(withdraw.election()).candidates().stream()
                    .filter(candidate -> candidate.candidate().equals(withdraw.candidate()))
                    .map(candidate -> candidate.session())
                    .findFirst();
            case Command other -> Optional.empty();
        };
        return named.filter(id -> naive.sessions().stream().anyMatch(session -> session.id().equals(id)));
    }

    private Optional<HoldView> holder(LockName lock, Object name) {
        var holds = new ArrayList<>(naive.lock(lock).holders());
        holds.addAll(naive.lock(lock).waiting());
        return holds.stream()
                .filter(hold -> hold.hold().equals(name) && !naive.many.isPart(lock, hold.hold()))
                .findFirst();
    }

    private Outcome publish(Command.Publish asked, Optional<PublishId> id) {
        Optional<SessionId> session = named(asked);
        if (session.isEmpty()) {
            return naive.apply(now, wall, new Command.EnterElection(
                    RandomCommands.ELECTIONS.get(0),
                    RandomCommands.CANDIDATES.get(0),
                    new Owner.InSession(asked.session()),
                    "",
                    0)); // refused as everything is that names it
        }
        Outcome outcome = id.map(its -> once(asked, its)).orElseGet(() -> asked.keys().isEmpty()
                ? asked.key().flatMap(key -> again(asked, asked.session(), key)).orElseGet(() -> publishNew(asked))
                : each(asked));
        context = clocks.clock(asked.session());
        return outcome;
    }

    private Outcome once(Command.Publish asked, PublishId id) {
        return switch (id) {
            case PublishId.InLane(int lane, long number) -> {
                List<Object> place = List.of(asked.session(), lane);
                AnAnswer before = lanes.get(place);
                if (before == null || before.number() < number) {
                    yield publishNew(asked, events -> lanes.put(place, answer(number, asked, events)));
                }
                yield before.number() > number
                        ? new Outcome.NumberPassed(number, before.number())
                        : repeat(before, asked, new Outcome.NumberReused(number));
            }
            case PublishId.KeyOfTopic(var key) -> {
                Optional<Outcome> before = again(asked, asked.topic(), key);
                if (before.isPresent() && before.get() instanceof Outcome.Published(var events)) {
                    var known = clocks.clock(asked.session()).merge(events.getLast().stamp().context());
                    clocks.clocks.put(asked.session(), known);
                }
                yield before.orElseGet(() -> publishNew(
                        asked, events -> answers.put(List.of(asked.topic(), key), answer(0, asked, events))));
            }
            case PublishId.OfSource batch -> throw new IllegalArgumentException("this model has no floors: " + batch);
        };
    }

    private static AnAnswer answer(long number, Command.Publish asked, List<StampedEvent> events) {
        return new AnAnswer(number, asked.topic(), asked.drafts(), List.copyOf(events));
    }

    private Outcome publishNew(Command.Publish asked, Consumer<List<StampedEvent>> remember) {
        Outcome outcome = publishNew(asked);
        if (outcome instanceof Outcome.Published(var events)) {
            remember.accept(events);
        }
        return outcome;
    }

    private Optional<Outcome> again(Command.Publish asked, Object scope, String key) {
        boolean isForgotten = isNumber(key) && Long.parseLong(key) <= largestForgotten.getOrDefault(scope, 0L);
        return Optional.ofNullable(answers.get(List.of(scope, key)))
                .map(answer -> repeat(answer, asked, new Outcome.KeyReused(key)))
                .or(() -> isForgotten ? Optional.of(new Outcome.KeyForgotten(key)) : Optional.empty());
    }

    private static boolean isNumber(Object key) {
        return key.toString().matches("[1-9][0-9]*");
    }

    private Outcome repeat(AnAnswer answer, Command.Publish asked, Outcome ifOther) {
        if (!answer.topic().equals(asked.topic()) || !answer.drafts().equals(asked.drafts())) {
            return ifOther;
        }
        return clocks.visible().containsAll(answer.events())
                ? new Outcome.Published(answer.events())
                : new Outcome.PublishedBefore(answer.events().getFirst().sequence());
    }

    /** One after the other, each as if it were asked for alone; unless one of them is refused. */
    private Outcome each(Command.Publish asked) {
        var fresh = new ArrayList<EventDraft>();
        var keys = new ArrayList<String>();
        var before = new LinkedHashMap<String, StampedEvent>();
        for (int i = 0; i < asked.drafts().size(); i++) {
            EventDraft draft = asked.drafts().get(i);
            String key = asked.keys().get(i);
            Optional<Outcome> again = again(alone(asked, draft, key), asked.session(), key);
            if (keys.contains(key)) {
                if (!fresh.get(keys.indexOf(key)).equals(draft)) {
                    return new Outcome.KeyReused(key);
                }
            } else if (again.isEmpty()) {
                fresh.add(draft);
                keys.add(key);
            } else if (again.get() instanceof Outcome.Published(var events)) {
                before.put(key, events.get(0));
            } else {
                return again.get() instanceof Outcome.PublishedBefore ? new Outcome.KeyForgotten(key) : again.get();
            }
        }
        if (!fresh.isEmpty()) {
            Outcome outcome = publishNew(new Command.Publish(asked.session(), asked.topic(), fresh, Optional.empty()));
            if (!(outcome instanceof Outcome.Published(var events))) {
                return outcome;
            }
            for (int i = 0; i < keys.size(); i++) {
                before.put(keys.get(i), events.get(i));
                remember(alone(asked, fresh.get(i), keys.get(i)), keys.get(i), List.of(events.get(i)));
            }
        }
        return new Outcome.Published(asked.keys().stream().map(before::get).toList());
    }

    private static Command.Publish alone(Command.Publish asked, EventDraft draft, String key) {
        return new Command.Publish(asked.session(), asked.topic(), List.of(draft), Optional.of(key));
    }

    private Outcome publishNew(Command.Publish asked) {
        long topics = clocks.kept.values().stream().filter(events -> !events.isEmpty()).count();
        boolean isNew = clocks.kept.getOrDefault(asked.topic(), List.of()).isEmpty();
        Optional<String> caller = naive.session(asked.session()).flatMap(session -> session.caller);
        long free = quotas.events().topics() - topics;
        if (isNew && free <= 0 && (!deleteOneOf(caller) || free < 0)) {
            return new Outcome.QuotaReached("");
        }
        if (isBehind) {
            return new Outcome.BacklogFull("");
        }
        CausalContext known = clocks.clock(asked.session());
        for (EventDraft draft : asked.drafts()) {
            for (EventId cause : draft.causes()) {
                Optional<StampedEvent> event = clocks.find(cause);
                if (event.isEmpty() && known.vector().of(cause.process()) < cause.number()) {
                    return new Outcome.NoSuchEvent(cause);
                }
            }
            known = known.merge(clocks.live(causes(draft)));
        }
        List<CausalContext> causes = asked.drafts().stream().map(this::causes).toList();
        if (isNew) {
            creators.put(asked.topic(), caller);
        }
        var events = new ArrayList<StampedEvent>();
        for (EventDraft draft : asked.drafts()) {
            events.add(publish(asked, draft, clocks.next(asked.session(), causes.get(events.size()))));
        }
        asked.key().ifPresent(key -> remember(asked, key, events));
        return new Outcome.Published(events);
    }

    private boolean deleteOneOf(Optional<String> caller) {
        var oldest = clocks.kept.values().stream()
                .filter(events -> !events.isEmpty())
                .map(List::getLast)
                .filter(newest -> caller.equals(creators.get(newest.topic())) && !cursors.hasAny(newest.topic()))
                .filter(newest -> archived.map(reached -> !newest.position().isAfter(reached)).orElse(true))
                .min(Comparator.comparing(StampedEvent::position));
        oldest.ifPresent(newest -> clocks.kept.remove(newest.topic()));
        return oldest.isPresent();
    }

    private CausalContext causes(EventDraft draft) {
        CausalContext known = CausalContext.EMPTY;
        for (EventId cause : draft.causes()) {
            known = clocks.find(cause).map(event -> event.stamp().context()).orElse(CausalContext.EMPTY).merge(known);
        }
        return known;
    }

    private StampedEvent publish(Command.Publish asked, EventDraft draft, CausalStamp stamp) {
        var event = new StampedEvent(
                new EventId(asked.session().toString(), stamp.own()),
                asked.topic(),
                last.merge(asked.topic(), 1L, Long::sum),
                draft.type(),
                draft.key(),
                draft.data(),
                now,
                draft.causes(),
                stamp,
                wall);
        clocks.kept.computeIfAbsent(asked.topic(), topic -> new ArrayList<>()).add(event);
        trim(asked.topic());
        return event;
    }

    private void trim(TopicName topic) {
        List<StampedEvent> events = clocks.kept.getOrDefault(topic, List.of());
        while (events.size() > Math.max(1, window)
                && !cursors.holds(events.get(0))
                && archived.map(reached -> !events.get(0).position().isAfter(reached)).orElse(true)) {
            events.remove(0);
        }
    }

    private void remember(Command.Publish asked, String key, List<StampedEvent> events) {
        answers.put(List.of(asked.session(), key), answer(0, asked, events));
        var numbers = answers.keySet().stream()
                .filter(its -> its.getFirst().equals(asked.session()) && isNumber(its.getLast()))
                .toList();
        if (numbers.size() > quotas.events().keys()) {
            answers.remove(numbers.getFirst());
            largestForgotten.merge(asked.session(), Long.parseLong(numbers.getFirst().getLast().toString()), Math::max);
        }
    }
}
