package dev.synod.client.rest;

import dev.synod.api.ProblemType;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An HTTP answer.
 *
 * @param position the header {@code Synod-Position}, which each success of Synod has
 * @param firstPositions the header {@code Synod-First-Position}
 * @param context the causal context in its header
 * @param retryAfter in seconds
 * @param parsed the body as plain JSON, if this answers one of many commands. A success then has no text
 * @param commands the answers in it, if it answers many commands
 */
record HttpAnswer(
        int status,
        String body,
        OptionalLong position,
        Optional<String> firstPositions,
        Optional<String> context,
        Optional<String> retryAfter,
        Optional<Object> parsed,
        List<HttpAnswer> commands) {

    /** An answer as it came. */
    HttpAnswer(
            int status,
            String body,
            OptionalLong position,
            Optional<String> firstPositions,
            Optional<String> context,
            Optional<String> retryAfter) {
        this(status, body, position, firstPositions, context, retryAfter, Optional.empty(), List.of());
    }

    HttpAnswer with(List<HttpAnswer> answers) {
        return new HttpAnswer(status, body, position, firstPositions, context, retryAfter, parsed, answers);
    }

    boolean isOfCommand() {
        return parsed.isPresent();
    }

    /** The answer that says most about the node: this one, or that of a command which the node could not serve. */
    HttpAnswer worst() {
        return commands.stream().filter(HttpAnswer::isUnavailable).findFirst().orElse(this);
    }

    /** Whether Synod itself says that the request succeeded. A proxy may answer 200 too, without asking Synod. */
    boolean isSuccess() {
        return status >= 200 && status < 300 && position.isPresent();
    }

    /** Whether the node says that it answers no requests, for example because its disk is full. */
    boolean isNotServing() {
        return status == ProblemType.NOT_SERVING.status() && body.contains(ProblemType.NOT_SERVING.urn());
    }

    /** Whether the node, or a proxy before it, cannot serve the request although another node may. */
    boolean isUnavailable() {
        return status >= 502 && status <= 504;
    }

    boolean isOverloaded() {
        return status == ProblemType.OVERLOADED.status() && body.contains(ProblemType.OVERLOADED.urn());
    }

    /** Empty if the header is missing or is not a number. */
    static OptionalLong parsePosition(Optional<String> header) {
        try {
            return header.isPresent() ? OptionalLong.of(Long.parseLong(header.get())) : OptionalLong.empty();
        } catch (NumberFormatException foreign) {
            return OptionalLong.empty();
        }
    }
}
