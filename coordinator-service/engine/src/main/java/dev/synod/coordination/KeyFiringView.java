package dev.synod.coordination;

import dev.synod.coordination.name.FencingToken;
import java.time.Instant;
import java.util.Optional;

/**
 * What is stored for one key of a group of partitions and one scheduled method.
 *
 * @param token of the last owner that has reported
 * @param firing the newest one, or the time after which the firings of a new key count
 * @param isDue whether an owner has begun this firing, and none has finished it
 * @param missed which firings just before this one, or with it, got no call; an empty text if there was no room for it
 * @param failure why the last call has failed; an empty text if there was no room for it
 */
public record KeyFiringView(
        String key,
        FencingToken token,
        String schedule,
        Instant firing,
        boolean isDue,
        Optional<String> missed,
        Optional<String> failure) {}
