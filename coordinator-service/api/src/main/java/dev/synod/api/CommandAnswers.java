package dev.synod.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The answers to a {@link CommandsRequest}, in the order of its commands. */
public record CommandAnswers(List<Item> answers) {

    /**
     * What a command would have got as a request of its own.
     *
     * @param position its header {@code Synod-Position}
     * @param context its header {@code Synod-Context}
     * @param retryAfter its header {@code Retry-After}, in seconds
     * @param body a problem if the status is 400 or more; absent with 204
     */
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    public record Item(
            int status,
            Optional<Long> position,
            Optional<String> context,
            Optional<Integer> retryAfter,
            @Nullable Object body) {}
}
