package dev.synod.client.rest;

import dev.synod.client.Elections;
import dev.synod.client.Locks;
import dev.synod.client.Partitions;
import dev.synod.client.SessionSettings;
import dev.synod.client.StartPolicy;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.DaemonExecutor;
import dev.synod.client.internal.MachineTimers;
import dev.synod.client.internal.Naming;
import dev.synod.client.internal.SessionElections;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.SessionLocks;
import dev.synod.client.internal.SessionNames;
import dev.synod.client.internal.SessionPartitions;
import java.net.URI;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Synod for a program without Spring: one session, which is kept alive and replaced if it ends, with its locks and
 * elections. All threads of a program share one.
 *
 * <pre>
 * try (var synod = Synod.connect("billing", "http://localhost:7171");
 *         var ledger = synod.locks().acquire("ledger", Duration.ofSeconds(5))) {
 *     post(ledger.fencingToken());
 * }
 * </pre>
 */
public final class Synod implements AutoCloseable {

    private static final Duration TTL = Duration.ofSeconds(10);

    private final MachineTimers timers = new MachineTimers();
    private final DaemonExecutor threads = new DaemonExecutor(timers);
    private final RestSynodClient client;
    private final SessionKeeper keeper;
    private final Locks locks;
    private final Elections elections;
    private final Partitions partitions;

    private Synod(RestSettings rest, SessionSettings session) {
        client = new RestSynodClient(rest);
        keeper = new SessionKeeper(client, timers, threads, session);
        locks = new SessionLocks(client, keeper, timers, threads);
        elections = new SessionElections(client, keeper, timers, threads, session.process());
        var names = new SessionNames(client, keeper, Naming.NONE);
        partitions = new SessionPartitions(client, keeper, timers, threads, names, name -> name);
    }

    /**
     * Opens a session with a TTL of 10 s, without a token.
     *
     * @param process what others see of this program, as a holder or as the leader
     * @param endpoints nodes of one cluster, such as {@code http://localhost:7171}
     * @throws SynodException.Unavailable if there is no session within 10 s
     */
    public static Synod connect(String process, String... endpoints) {
        var session = SessionSettings.of(process, TTL);
        return connect(
                RestSettings.of(Stream.of(endpoints).map(URI::create).toList()),
                session.starting(StartPolicy.REQUIRED, session.patience()));
    }

    /**
     * Opens a session, and waits for it as its start policy says.
     *
     * @throws SynodException.Unavailable if the policy is {@code REQUIRED} and there is no session in time
     */
    public static Synod connect(RestSettings rest, SessionSettings session) {
        var synod = new Synod(rest, session);
        try {
            synod.keeper.start();
        } catch (RuntimeException failed) {
            synod.close();
            throw failed;
        }
        return synod;
    }

    /** They are not reentrant: a second request for a lock waits for the first, also in the same thread. */
    public Locks locks() {
        return locks;
    }

    public Elections elections() {
        return elections;
    }

    /** Their keys must be valid in a name. Leave each group before {@link #close}, to hand its keys on in order. */
    public Partitions partitions() {
        return partitions;
    }

    public SynodSession session() {
        return keeper;
    }

    /** The single requests of the API, such as those for events. */
    public SynodClient client() {
        return client;
    }

    /**
     * Ends the session, so that all its leases are lost. Others get its leads at once, and each lock when it is closed
     * or this process has ended.
     */
    @Override
    public void close() {
        keeper.close();
        keeper.afterWork(() -> { // a lock that is still open needs keep-alives
            threads.close();
            timers.close();
            client.close();
        });
    }
}
