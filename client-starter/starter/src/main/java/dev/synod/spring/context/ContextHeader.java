package dev.synod.spring.context;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes and reads the header {@code Synod-Context}. A header that is invalid is ignored, and logged once. The request
 * does not fail, but its events are then not known to come after the sender's.
 *
 * <p>Source: Lamport (1978), section "Logical Clocks", rule IR2.
 */
public final class ContextHeader {

    public static final String NAME = CausalContext.HEADER;

    private static final Logger LOG = LoggerFactory.getLogger(ContextHeader.class);

    private final TrustedHosts hosts;
    private final AtomicBoolean saidUnread = new AtomicBoolean();

    /** @param hosts the only hosts to exchange the header with, as in {@code synod.client.context.hosts} */
    public ContextHeader(List<String> hosts) {
        this.hosts = new TrustedHosts(hosts);
    }

    /** The current thread's context; empty if there is none. */
    Optional<String> current() {
        return of(CausalContextHolder.current());
    }

    /** The text of a context; empty if there is none. */
    static Optional<String> of(CausalContext known) {
        return known.isEmpty() ? Optional.empty() : Optional.of(known.toString());
    }

    boolean hasHosts() {
        return !hosts.isEmpty();
    }

    /** Whether requests to this host carry the header, and its responses are accepted. */
    boolean tells(@Nullable String host) {
        return hosts.include(host);
    }

    /** Whether the header is accepted from this address, and returned to it. */
    boolean believes(@Nullable String address) {
        return hosts.includeAddress(address);
    }

    /** The header's value for a request to this host. Also of an empty context: without one, none comes back. */
    Optional<String> to(@Nullable String host) {
        return tells(host) ? Optional.of(CausalContextHolder.current().toString()) : Optional.empty();
    }

    /** Parses a received header; empty if it is invalid. */
    CausalContext read(@Nullable String text) {
        if (text == null) {
            return CausalContext.EMPTY;
        }
        try {
            return CausalContext.parse(text);
        } catch (IllegalArgumentException unread) {
            if (saidUnread.compareAndSet(false, true)) {
                LOG.warn("ignoring an invalid header {}; further ones are not logged: {}", NAME, unread.getMessage());
            }
            return CausalContext.EMPTY;
        }
    }
}
