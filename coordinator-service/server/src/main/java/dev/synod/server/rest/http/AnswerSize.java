package dev.synod.server.rest.http;

import dev.synod.api.Election;
import dev.synod.api.ElectionPage;
import dev.synod.api.Lock;
import dev.synod.api.LockPage;
import dev.synod.api.PartitionGroup;
import dev.synod.service.Result;
import org.jspecify.annotations.Nullable;

/** Estimates how many bytes a large answer keeps in memory once the state has changed; 0 for any other answer. */
public final class AnswerSize {

    /** The most that a candidate takes, with its value. */
    private static final long CANDIDATE = 4_700;

    /** The most that a hold takes, with its names but without its causal context. */
    private static final long HOLD = 700;

    private AnswerSize() {}

    static long of(Reply reply) {
        return switch (reply) {
            case Reply.Formatted formatted -> formatted.bytes();
            case Reply.File file -> file.bytes().length;
            case Reply.Plain(Result.Ok<?> ok) -> ofBody(ok.body());
            case Reply.Plain _, Reply.Created _, Reply.Streamed _ -> 0;
        };
    }

    public static long ofBody(@Nullable Object body) {
        return switch (body) {
            case Election election -> CANDIDATE * election.candidates().size();
            case Lock lock -> HOLD * (lock.holders().size() + lock.waiting().size());
            case ElectionPage page -> page.elections().stream().mapToLong(AnswerSize::ofBody).sum();
            case LockPage page -> page.locks().stream().mapToLong(AnswerSize::ofBody).sum();
            case PartitionGroup group ->
                HOLD * group.instances().stream().mapToLong(instance -> instance.claims().size()).sum();
            case null, default -> 0;
        };
    }
}
