package dev.synod.coordination;

import dev.synod.api.KeyFiringsRequest;
import dev.synod.coordination.name.FencingToken;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the owner of a key says of one firing.
 *
 * @param key the end of the name of its election
 * @param missed which firings up to this one got no call, and why
 * @param failure why the call has failed
 */
public record KeyReport(
        String key,
        FencingToken token,
        Instant firing,
        Stage stage,
        Optional<String> missed,
        Optional<String> failure) {

    public KeyReport {
        Texts.check("a key", key);
        Stream.concat(missed.stream(), failure.stream()).forEach(cause -> {
            Texts.check("a cause", cause);
            if (cause.codePointCount(0, cause.length()) > KeyFiringsRequest.LONGEST_CAUSE) {
                throw new IllegalArgumentException("a cause must be at most " + KeyFiringsRequest.LONGEST_CAUSE
                        + " characters, not " + cause.length());
            }
        });
    }

    /** How far the owner is. */
    public enum Stage {
        /** It has got the key. If nothing is stored, the firings after this time count. */
        TAKEN,
        /** It is about to call the method. */
        DUE,
        /** Nobody should call the method for this firing any more. */
        DONE
    }
}
