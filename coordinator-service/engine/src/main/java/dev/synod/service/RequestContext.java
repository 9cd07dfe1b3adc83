package dev.synod.service;

import dev.synod.api.Problem;
import dev.synod.api.clock.CausalContext;
import java.util.Optional;

/**
 * Everything a request carries besides its path, its query and its body.
 *
 * @param known the causal context that the caller sent; its session learns it before the command is applied
 * @param consistency the query parameter {@code consistency}, as text
 * @param topics the topics that the caller may read; needed if a request names an event instead of a topic
 * @param requester the caller; empty if the instance knows no callers, and everybody may do everything
 */
public record RequestContext(
        CausalContext known,
        Optional<String> consistency,
        RequestWaiter waiter,
        TopicAccess topics,
        Optional<Requester> requester) {

    /** Creates the context of a caller that may read every topic and reads linearizably. */
    public RequestContext(CausalContext known, RequestWaiter waiter) {
        this(known, Optional.empty(), waiter, TopicAccess.ALL, Optional.empty());
    }

    /** Returns a copy whose caller may read only these topics. */
    public RequestContext reading(TopicAccess readable) {
        return new RequestContext(known, consistency, waiter, readable, requester);
    }

    /** Returns a copy for a command that the service sends by itself, in the session of any caller. */
    RequestContext ofService() {
        return new RequestContext(CausalContext.EMPTY, consistency, waiter, topics, Optional.empty());
    }

    /** Whether the caller accepts a state that lacks the newest changes. */
    public boolean readsLocally() {
        return consistency(new RequestValidation()) == Consistency.LOCAL;
    }

    /** Decides which topics a caller may read. */
    public interface TopicAccess {

        TopicAccess ALL = topic -> Optional.empty();

        /** Returns the problem to answer with if the caller may not read this topic; empty if it may. */
        Optional<Problem> refusal(String topic);
    }

    /** How current the state must be that answers a read. */
    enum Consistency {
        /** The newest state: the president names a position, and this node answers after it has applied it. */
        LINEARIZABLE,
        /** The state that this node has applied. It asks no other node. */
        LOCAL
    }

    Consistency consistency(RequestValidation fields) {
        return consistency(fields, Consistency.LINEARIZABLE);
    }

    /** Returns how current the state must be; {@code normally} if the caller does not say it. */
    Consistency consistency(RequestValidation fields, Consistency normally) {
        return consistency
                .flatMap(text -> fields.read("consistency", text, RequestContext::parse))
                .orElse(normally);
    }

    private static Consistency parse(String text) {
        return switch (text) {
            case "linearizable" -> Consistency.LINEARIZABLE;
            case "local" -> Consistency.LOCAL;
            default -> throw new IllegalArgumentException("must be linearizable or local");
        };
    }
}
