package dev.synod.client.internal;

import dev.synod.client.Elections;
import dev.synod.client.Elections.Candidacy;
import dev.synod.client.SynodClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Enters this process in elections, again with each new session. */
public final class SessionElections implements Elections {

    private final PersistentCandidacy.Context context;
    private final Map<String, Candidacy> candidacies = new TreeMap<>();
    private final List<Consumer<Candidacy>> listeners = new ArrayList<>();

    /** Creates elections whose names are as written, and are not compared with those of other applications. */
    public SessionElections(SynodClient client, SessionKeeper keeper, Timers timers, Executor executor, String value) {
        this(client, keeper, timers, executor, value, new SessionNames(client, keeper, Naming.NONE));
    }

    /**
     * Each candidacy occupies one thread of the executor with a long poll.
     *
     * @param executor runs requests and listeners, each of which may take long
     * @param value what other processes see of this one if it leads, at most 1,024 characters
     */
    public SessionElections(
            SynodClient client,
            SessionKeeper keeper,
            Timers timers,
            Executor executor,
            String value,
            SessionNames names) {
        this(new PersistentCandidacy.Context(client, keeper, timers, executor, value, names, LongWait.ONE_WAIT));
    }

    private SessionElections(PersistentCandidacy.Context context) {
        this.context = context;
    }

    /**
     * Returns new elections that wait at most this long in one request, if that is below the usual 30 s. At a node that
     * lets no more requests wait, a candidate learns of a change only so often.
     */
    public SessionElections pollingEvery(Duration poll) {
        return new SessionElections(new PersistentCandidacy.Context(
                context.client(),
                context.keeper(),
                context.timers(),
                context.executor(),
                context.value(),
                context.names(),
                poll.compareTo(context.poll()) < 0 ? poll : context.poll()));
    }

    @Override
    public Candidacy stand(String election) {
        return stand(election, Optional.empty());
    }

    @Override
    public Candidacy standBack(String election) {
        return stand(election, Optional.of(-1));
    }

    private synchronized Candidacy stand(String election, Optional<Integer> priority) {
        var before = candidacies.get(election);
        if (before != null) {
            return before;
        }
        var candidacy = new PersistentCandidacy(election, priority, context);
        candidacies.put(election, candidacy);
        candidacy.begin();
        listeners.forEach(listener -> listener.accept(candidacy));
        return candidacy;
    }

    @Override
    public synchronized void onCandidacy(Consumer<Candidacy> listener) {
        listeners.add(listener);
        candidacies.values().forEach(listener);
    }
}
