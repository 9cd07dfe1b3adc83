package dev.synod.service;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.node.port.WatchKey;
import dev.synod.service.EventSelection.Found;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.RequestWaiter.Waited;
import java.time.Duration;
import java.util.Optional;

/** Reads topics from the replicated state, and older events from the archive. */
final class EventReader {

    private static final int MOST_SEARCHES = 8;

    private final NodeClient node;
    private final Optional<EventArchive> archive;

    EventReader(NodeClient node, Optional<EventArchive> archive) {
        this.node = node;
        this.archive = archive;
    }

    /** Returns the events that exist; if there are none, waits for the next ones until {@code waitEnds}. */
    Result<EventBatch> read(EventSelection wanted, Consistency consistency, long waitEnds, RequestContext request) {
        var now = look(wanted, consistency, request);
        long left = waitEnds - request.waiter().nanos();
        if (left <= 0
                || !(now instanceof Answer.Done<Found> done && done.value() instanceof Found.Some some)
                || !some.events().isEmpty()) {
            return result(now, request);
        }
        if (!request.waiter().enter()) {
            return node.overloaded();
        }
        try {
            var watch = new Watch(wanted.from(some.looked()));
            if (await(watch, Duration.ofNanos(left), request) instanceof Waited.Answered(var answer)) {
                return node.result(answer, request, (news, position) -> news.filter(Found.Some.class::isInstance)
                        .map(found -> result(found, position))
                        .orElseGet(() -> readRest(wanted, watch, request)));
            }
            return readRest(wanted, watch, request);
        } finally {
            request.waiter().leave();
        }
    }

    /** Reads what the watch has not seen. If nothing matches, {@code next} must be the reader's {@code after}. */
    private Result<EventBatch> readRest(EventSelection wanted, Watch watch, RequestContext request) {
        return result(look(watch.unseen, Consistency.LOCAL, request), request).map(batch ->
                batch.events().isEmpty() ? new EventBatch(batch.events(), wanted.after().orElse(batch.next())) : batch);
    }

    /** Waits for the next events of a stream, as {@link EventService#next} describes. */
    Waited<Optional<EventBatch>> next(EventSelection wanted, Duration within, RequestContext request) {
        return switch (await(new Watch(wanted), within, request)) {
            case Waited.Answered<Answer<Optional<Found>>>(Answer.Done<Optional<Found>> done) -> {
                if (done.value().isEmpty()) {
                    yield node.noNews(request);
                }
                var found = older(wanted, new Answer.Done<>(done.value().get(), done.position()), request);
                // Else the stream is too slow: its next event is gone. The client learns that when it reconnects.
                yield found instanceof Answer.Done<Found> more && more.value() instanceof Found.Some some
                        ? new Waited.Answered<>(Optional.of(new EventBatch(some.events(), some.next())))
                        : new Waited.Closing<>();
            }
            case Waited.ClientGone<Answer<Optional<Found>>> gone -> new Waited.ClientGone<>();
            case Waited.Answered<Answer<Optional<Found>>> refused -> new Waited.Closing<>();
            case Waited.Closing<Answer<Optional<Found>>> closing -> new Waited.Closing<>();
        };
    }

    private Waited<Answer<Optional<Found>>> await(Watch watch, Duration within, RequestContext request) {
        var limit = request.waiter().limit(within);
        return request.waiter().await(node.await(new WatchKey.OfTopic(watch.unseen.topic()), watch::news, limit));
    }

    Answer<Found> look(EventSelection wanted, Consistency consistency, RequestContext request) {
        var newest = switch (consistency) {
            case LINEARIZABLE -> node.read(consistency, wanted::inNewest, request);
            // This node may be behind the reader, so the reader's context is not checked.
            case LOCAL -> node.read(consistency, wanted::in, request);
        };
        return older(wanted, newest, request);
    }

    /** Returns the state's answer, or reads the archive if the state no longer stores the events. */
    private Answer<Found> older(EventSelection wanted, Answer<Found> newest, RequestContext request) {
        if (archive.isEmpty() || !isTrimmed(newest)) {
            return newest;
        }
        try {
            return search(archive.get(), wanted, request);
        } catch (ArchiveUnavailableException unavailable) {
            return node.read(Consistency.LOCAL, state -> new Found.ArchiveUnavailable(), request);
        }
    }

    /** During a long search, more events may move from the state to the archive. These are searched next. */
    private Answer<Found> search(EventArchive kept, EventSelection wanted, RequestContext request) {
        long searched = wanted.after().orElseThrow();
        for (int round = 0; round < MOST_SEARCHES; round++) {
            var old = kept.page(wanted.topic(), searched, wanted.filter(), wanted.limit());
            var answer = node.read(Consistency.LOCAL, state -> wanted.behind(old, state), request);
            if (!isTrimmed(answer) || old.next().isPresent() || old.through() == searched) {
                return answer;
            }
            searched = old.through();
        }
        throw new ArchiveUnavailableException("the topic grows faster than the archive can be searched");
    }

    private static boolean isTrimmed(Answer<Found> answer) {
        return answer instanceof Answer.Done<Found> done && done.value() instanceof Found.Trimmed;
    }

    Result<EventBatch> result(Answer<Found> answer, RequestContext request) {
        return node.result(answer, request, EventReader::result);
    }

    private static Result<EventBatch> result(Found found, Position position) {
        return switch (found) {
            case Found.Some some ->
                    new Result.Ok<>(new EventBatch(some.events(), some.next()), position, some.known());
            case Found.Trimmed(long first) -> new Result.Failed<>(Problems.trimmed(first), position);
            case Found.ArchiveUnavailable unavailable ->
                    new Result.Failed<>(Problems.archiveUnavailable(), position);
            case Found.ImpossibleContext(var why) ->
                    new Result.Failed<>(Problems.invalid(CausalContext.HEADER, why), position);
        };
    }

    /**
     * Moves past the events that do not match while a reader waits. So the node's loop filters each event only once,
     * and the topic may trim it afterwards.
     */
    private static final class Watch {
        /** Only the node's loop changes it. */
        private volatile EventSelection unseen;

        Watch(EventSelection wanted) {
            unseen = wanted;
        }

        /** Returns the new events, or why they cannot be read; empty while there are none. */
        Optional<Found> news(CoordinationState state) {
            Found found = unseen.scan(state);
            if (found instanceof Found.Some some && some.events().isEmpty()) {
                unseen = unseen.from(some.looked());
                return Optional.empty();
            }
            return Optional.of(unseen.withContext(found, state));
        }
    }
}
