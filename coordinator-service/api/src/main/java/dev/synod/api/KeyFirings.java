package dev.synod.api;

import java.time.Instant;
import java.util.List;

/**
 * What is stored after some reports of one method.
 *
 * @param firings one for each report whose token was the key's present one
 */
public record KeyFirings(List<KeyFiring> firings) {

    /**
     * The newest firing of a key, or the time after which its firings count.
     *
     * @param due whether an owner has begun this firing, and none has finished it
     */
    public record KeyFiring(String key, Instant firing, boolean due) {}
}
