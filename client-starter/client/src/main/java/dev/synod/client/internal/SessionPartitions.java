package dev.synod.client.internal;

import dev.synod.api.PartitionNames;
import dev.synod.client.PartitionListener;
import dev.synod.client.Partitions;
import dev.synod.client.SynodClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Makes this process a member of groups of partitions, again with each new session. */
public final class SessionPartitions implements Partitions {

    /** Leaves space for the key in the 200 characters of a name. */
    private static final Pattern GROUP = Pattern.compile("(?!synod\\.)[A-Za-z0-9][A-Za-z0-9._:-]{0,99}");

    private final Context context;
    private final Map<String, PartitionMember> members = new HashMap<>();
    private final Map<ActiveSession, Semaphore> permitsBySession = new WeakHashMap<>();

    /**
     * Each group occupies one thread of the executor with a long poll.
     *
     * @param executor runs requests and listeners, each of which may take long
     * @param asName may make a valid name from a text with a key in it. It must keep the first 112 characters if they
     *     are valid, and never give two texts the same name
     */
    public SessionPartitions(
            SynodClient client,
            SessionKeeper keeper,
            Timers timers,
            Executor executor,
            SessionNames names,
            UnaryOperator<String> asName) {
        context = new Context(client, keeper, timers, executor, names, asName, this::keyPermits);
        keeper.onOpened(this::opened);
    }

    /**
     * What all groups share.
     *
     * @param keyPermits has a permit for each further key that a session may own or await
     */
    record Context(
            SynodClient client,
            SessionKeeper keeper,
            Timers timers,
            Executor executor,
            SessionNames names,
            UnaryOperator<String> asName,
            Function<ActiveSession, Semaphore> keyPermits) {}

    /**
     * Checks the name that a group has in the cluster.
     *
     * @throws IllegalArgumentException if no group can have it
     */
    public static void requireGroup(String group) {
        if (!GROUP.matcher(group).matches() || group.contains(PartitionNames.MARK)) {
            throw new IllegalArgumentException("the name of a group of partitions must be 1 to 100 of the characters"
                    + " A-Z a-z 0-9 . _ : - and begin with a letter or digit. It must not begin with 'synod.' or"
                    + " contain '" + PartitionNames.MARK + "', but is '" + group + "'");
        }
    }

    @Override
    public Membership join(String group, Collection<String> keys, PartitionListener listener) {
        return join(group, keys, Optional.empty(), listener);
    }

    @Override
    public Membership join(String group, int count, PartitionListener listener) {
        var keys = IntStream.range(0, count).mapToObj(Integer::toString).toList();
        var rule = new KeyCount(context.client, context.names.naming().prefix() + group, count);
        return join(group, keys, Optional.of(rule), listener);
    }

    private synchronized Membership join(
            String group, Collection<String> keys, Optional<KeyCount> count, PartitionListener listener) {
        requireGroup(context.names.naming().prefix() + group);
        var before = members.get(group);
        if (before != null && !before.hasLeft()) {
            throw new IllegalStateException("this process is a member of " + group + " already");
        }
        // A member withdraws the candidates of its session that it does not know, so the one before must be done.
        var predecessor = before == null ? CompletableFuture.completedFuture(true) : before.leave();
        var member = new PartitionMember(group, count, listener, context, predecessor);
        member.offer(keys);
        members.put(group, member);
        member.begin();
        return member;
    }

    private synchronized void opened() {
        members.values().forEach(PartitionMember::begin);
    }

    private Semaphore keyPermits(ActiveSession active) {
        synchronized (permitsBySession) {
            return permitsBySession.computeIfAbsent(active, first -> new Semaphore(PartitionNames.MOST_KEYS));
        }
    }
}
