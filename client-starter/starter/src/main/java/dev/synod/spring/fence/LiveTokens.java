package dev.synod.spring.fence;

import dev.synod.client.Lease;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import dev.synod.spring.aop.CurrentLease;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.springframework.util.ConcurrentLruCache;

/**
 * Tells a stale token from that of a lease which is only old, if the guard row that knew may have been removed.
 *
 * <p>Spec: {@code GuardRows.tla}, action {@code Confirm}.
 */
interface LiveTokens {

    /** Without a cluster, only the thread's own lease can tell. */
    LiveTokens OF_THREAD = (name, token, floor) -> has(CurrentLease.current().stream(), token);

    /** Whether the token's lock, lead or run was still held after the caller had read this floor. */
    boolean isLive(String name, long token, long floor);

    private static boolean has(Stream<Lease> leases, long token) {
        return leases.anyMatch(lease ->
                lease.isValid() && (lease.fencingToken() == token || lease.fencingTokens().containsValue(token)));
    }

    /** Asks the cluster, since the clock of a process may stand still in a pause. */
    final class OfCluster implements LiveTokens {

        /** One for each database is enough. */
        private static final int MOST_FLOORS = 1_000;

        private final SynodClient client;
        private final SynodSession session;

        /** The row of a successor is removed only under a new floor, so an answer holds until then. */
        private final ConcurrentLruCache<Question, Boolean> confirmed;

        private record Question(String session, long floor) {}

        OfCluster(SynodClient client, SynodSession session) {
            this.client = client;
            this.session = session;
            confirmed = new ConcurrentLruCache<>(MOST_FLOORS, asked -> isGranted(() -> {
                client.keepAlive(asked.session());
                return true;
            }));
        }

        @Override
        public boolean isLive(String name, long token, long floor) {
            var id = session.session(); // first: a lease that is valid after this belongs to no earlier session
            boolean isOwn = OF_THREAD.isLive(name, token, floor)
                    || has(session.tenures().stream().map(SynodSession.Tenure::lease), token);
            return (isOwn && id.filter(own -> confirmed.get(new Question(own, floor))).isPresent())
                    || isOfAnother(name, token);
        }

        /** A token that came with a request or a message, or that of a lock which outlasts its session. */
        private boolean isOfAnother(String name, long token) {
            return isGranted(() -> client.isCurrent(name, token))
                    || isGranted(() -> client.election(name, 0, Duration.ZERO).term().equals(Optional.of(token)));
        }

        private static boolean isGranted(BooleanSupplier request) {
            try {
                return request.getAsBoolean();
            } catch (SynodException.Refused refused) {
                return false;
            }
        }
    }
}
