package dev.synod.service;

import dev.synod.api.OpenSessionRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.DeadLetterNames;
import dev.synod.api.event.DeliveryRequest;
import dev.synod.api.event.EventPage;
import dev.synod.api.event.SettledLetters;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PublishId;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.event.EventSize;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.explanation.DeadLetterFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Lists the dead letters that wait, has them delivered again, and drops them. {@link DeadLetterNames} has the layout.
 * It uses only events and cursors, so it works at feature level 12 too.
 *
 * <p>Two operators cannot both settle one letter: the marks are published with a key that names the last mark that the
 * publisher has seen, and a topic accepts each key once.
 */
final class DeadLetterService {

    private static final long BYTES_OF_PAGE = 4 << 20;

    /** How often a request may find that another operator was faster. */
    private static final int MOST_CONFLICTS = 10;

    private final NodeClient node;
    private final EventService events;
    private final SessionService sessions;

    DeadLetterService(NodeClient node, EventService events, SessionService sessions) {
        this.node = node;
        this.events = events;
        this.sessions = sessions;
    }

    private static TopicName checked(String topic) {
        var name = new TopicName(topic);
        if (DeadLetterFacts.marksOf(name).isEmpty()) {
            throw new IllegalArgumentException("is too long for a dead-letter topic");
        }
        return name;
    }

    /** Lists the letters that wait, the oldest first. */
    Result<EventPage> list(String topic, Optional<String> after, Optional<String> limit, RequestContext request) {
        var fields = new RequestValidation();
        var name = fields.read("topic", topic, DeadLetterService::checked);
        long from = fields.number("after", after, 0).orElse(0L);
        int most = PageRequest.limit(fields, limit);
        return node.show(fields, request, state -> DeadLetterFacts.of(state, name.orElseThrow()), facts -> {
            var page = new ArrayList<StampedEvent>();
            long bytes = 0;
            for (var letter : facts.waiting()) {
                if (letter.sequence() > from && page.size() < most && bytes < BYTES_OF_PAGE) {
                    page.add(letter);
                    bytes += EventSize.ofAll(List.of(letter));
                }
            }
            return new EventPage(events.mapper().events(page), page.isEmpty() ? from : page.getLast().sequence());
        });
    }

    /** Each such request also lets go of the letters that are no longer needed. */
    Result<SettledLetters> deliver(String topic, DeliveryRequest body, String by, RequestContext request) {
        Predicate<StampedEvent> isMeant = letter -> body.sequence().stream().allMatch(one -> one == letter.sequence())
                && body.listener().stream().allMatch(DeadLetterFacts.listenerOf(letter)::equals);
        return new Settlement(DeadLetterNames.DELIVERED, new OperatorReason(by, body.reason()), request)
                .of(topic, isMeant);
    }

    Result<SettledLetters> drop(String topic, String sequence, OperatorReason reason, RequestContext request) {
        var fields = new RequestValidation();
        var number = fields.number("sequence", Optional.of(sequence), 1);
        fields.check();
        return new Settlement(DeadLetterNames.DROPPED, reason, request)
                .of(topic, letter -> letter.sequence() == number.orElseThrow());
    }

    /** Ends a request at the step that has failed. */
    private static final class FailedStepException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final transient Result.Failed<?> failed;

        FailedStepException(Result.Failed<?> failed) {
            super(null, null, false, false);
            this.failed = failed;
        }
    }

    /** One request that marks letters. */
    private final class Settlement {

        private final String mark;
        private final OperatorReason reason;
        private final RequestContext request;

        /** Only a session can publish. */
        private Optional<String> session = Optional.empty();

        private Position position = Position.ZERO;

        Settlement(String mark, OperatorReason reason, RequestContext request) {
            this.mark = mark;
            this.reason = reason;
            this.request = request.ofService();
        }

        Result<SettledLetters> of(String topic, Predicate<StampedEvent> isMeant) {
            var fields = new RequestValidation();
            var name = fields.read("topic", topic, DeadLetterService::checked);
            reason.check(fields);
            fields.check();
            try {
                int letters = settle(name.orElseThrow(), isMeant);
                return new Result.Ok<>(new SettledLetters(letters), position);
            } catch (FailedStepException step) {
                return new Result.Failed<>(step.failed.problem(), step.failed.position(), CausalContext.EMPTY);
            } finally {
                session.ifPresent(id -> sessions.close(id, request)); // or else it expires
            }
        }

        private int settle(TopicName topic, Predicate<StampedEvent> isMeant) {
            var facts = read(topic);
            long through = facts.last(); // a letter that fails again meanwhile is a new one
            int settled = 0;
            for (int conflicts = 0; conflicts < MOST_CONFLICTS; facts = read(topic)) {
                // The letters go first: without its mark, a letter would wait again.
                move(DeadLetterNames.KEEPER, facts.events(), facts.passed());
                move(DeadLetterNames.KEEPER_OF_MARKS, facts.marks(), facts.marksPassed());
                var next = facts.waiting().stream()
                        .filter(isMeant.and(letter -> letter.sequence() <= through))
                        .limit(Command.MOST_DRAFTS)
                        .toList();
                if (next.isEmpty()) {
                    return settled;
                }
                if (publish(DeadLetterFacts.marksOf(topic).orElseThrow(), next, facts.lastMark())) {
                    settled += next.size();
                } else {
                    conflicts++;
                }
            }
            throw new FailedStepException((Result.Failed<?>) node.unknownOutcome());
        }

        private DeadLetterFacts read(TopicName topic) {
            return done(node.show(
                    Consistency.LINEARIZABLE, state -> DeadLetterFacts.of(state, topic), Result.Ok::new, request));
        }

        private void move(String keeper, List<StampedEvent> kept, long passed) {
            if (!kept.isEmpty() && kept.getFirst().sequence() <= passed) {
                put(kept.getFirst().topic(), keeper, new CursorRequest(Optional.of(passed)));
            }
        }

        private void put(TopicName topic, String consumer, CursorRequest cursor) {
            done(events.putCursor(
                    new EventService.CursorName(topic.text(), consumer), cursor, Optional.empty(), request));
        }

        /** Returns false if another request has published marks since {@code lastMark}. */
        private boolean publish(TopicName marks, List<StampedEvent> letters, long lastMark) {
            boolean delivers = mark.equals(DeadLetterNames.DELIVERED);
            // With the revision 0, a cursor that exists stays as it is.
            var create = new CursorRequest(
                    Optional.of(lastMark), Optional.of(true), Optional.empty(), Optional.of(0L), Optional.empty());
            put(marks, DeadLetterNames.KEEPER_OF_MARKS, create);
            letters.stream().filter(any -> delivers).map(DeadLetterFacts::listenerOf).distinct()
                    .forEach(listener -> put(marks, listener, create));

            var note = events.content(Map.of("by", reason.by(), "reason", reason.reason().orElse("")));
            var drafts = letters.stream()
                    .map(one -> new EventDraft(mark, Optional.of(DeadLetterFacts.keyOfMark(one)), note, List.of()))
                    .toList();
            var command = new Command.PublishOnce(
                    new Command.Publish(session(), marks, drafts, Optional.empty()),
                    new PublishId.KeyOfTopic("after-" + lastMark));
            return done(node.command(command, outcome -> outcome instanceof Outcome.KeyReused
                    ? Optional.of(false)
                    : Optional.of(true).filter(any -> outcome instanceof Outcome.Published), request));
        }

        private SessionId session() {
            if (session.isEmpty()) {
                var open = new OpenSessionRequest(Optional.of("dead-letters"), Optional.of("2m"), Optional.empty());
                session = Optional.of(done(sessions.open(open, Optional.empty(), request)).id());
            }
            return SessionId.parse(session.get());
        }

        private <T> T done(Result<T> step) {
            return switch (step) {
                case Result.Ok<T> ok -> {
                    position = ok.position();
                    yield ok.body();
                }
                case Result.Failed<T> failed -> throw new FailedStepException(failed);
            };
        }
    }
}
