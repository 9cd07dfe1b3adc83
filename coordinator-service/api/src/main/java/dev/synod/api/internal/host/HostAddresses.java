package dev.synod.api.internal.host;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Looks up host names without blocking. If the name service fails or is slow, its last answer counts for a while
 * (compare RFC 8767). A failover needs new connections, and the machine that failed may have had the name service too.
 */
public final class HostAddresses {

    /** Asks Java, which has a cache of its own. */
    public static final HostAddresses OF_THIS_PROCESS = new HostAddresses(HostAddresses::askJava, System::nanoTime);

    private static final Pattern IP_ADDRESS = Pattern.compile("([0-9]{1,3}\\.){3}[0-9]{1,3}|\\[.+]");

    /** An older answer is not used: its address may belong to another server by now. */
    private static final long USABLE_NANOS = Duration.ofMinutes(2).toNanos();

    private static final long FRESH_NANOS = Duration.ofSeconds(20).toNanos();

    /** How long a caller waits for a new answer if the last one is usable. */
    private static final long WAIT_MILLIS = 100;

    private record Answer(List<InetAddress> addresses, long at) {}

    private final Function<String, List<InetAddress>> nameService;
    private final LongSupplier nanos;
    private final Map<String, Answer> answers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, CompletableFuture<List<InetAddress>>> running = new HashMap<>();

    HostAddresses(Function<String, List<InetAddress>> nameService, LongSupplier nanos) {
        this.nameService = nameService;
        this.nanos = nanos;
    }

    private static List<InetAddress> askJava(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException | RuntimeException unknown) {
            return List.of();
        }
    }

    /** Returns the addresses of a host; none if it is unknown. Without a usable answer, that can take any time. */
    public CompletableFuture<List<InetAddress>> find(String host) {
        if (IP_ADDRESS.matcher(host).matches()) {
            return CompletableFuture.completedFuture(nameService.apply(host));
        }
        var last = lastAnswer(host, USABLE_NANOS);
        var found = lookUp(host).thenApply(addresses -> addresses.isEmpty() ? last : addresses);
        return last.isEmpty() ? found : found.completeOnTimeout(last, WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Keeps an answer usable for a host that may be needed later. Call this every few seconds.
     *
     * <p>It asks in upper case, which is the same name for a name service, but not for Java's cache. Otherwise {@link
     * #find} would get this answer for 30 s, also if the host has moved meanwhile.
     */
    public void refresh(String host) {
        boolean isFixed = host.equals("localhost") || IP_ADDRESS.matcher(host).matches();
        if (!isFixed && lastAnswer(host, FRESH_NANOS).isEmpty()) {
            var unused = lookUp(host.toUpperCase(Locale.ROOT));
        }
    }

    private synchronized List<InetAddress> lastAnswer(String host, long age) {
        var answer = answers.get(host);
        return answer != null && nanos.getAsLong() - answer.at() < age ? answer.addresses() : List.of();
    }

    /** All callers share one lookup of a host. It goes on if they give up, so that the next ones have its answer. */
    private synchronized CompletableFuture<List<InetAddress>> lookUp(String host) {
        return running.computeIfAbsent(host, name -> CompletableFuture.supplyAsync(() -> ask(name), work -> {
            var thread = new Thread(work, "synod-lookup");
            thread.setDaemon(true);
            thread.start();
        }));
    }

    private List<InetAddress> ask(String host) {
        List<InetAddress> addresses = List.of();
        try {
            addresses = nameService.apply(host);
            return addresses;
        } finally {
            answered(host, addresses);
        }
    }

    private synchronized void answered(String host, List<InetAddress> addresses) {
        long now = nanos.getAsLong();
        running.remove(host);
        answers.values().removeIf(old -> now - old.at() >= USABLE_NANOS);
        if (!addresses.isEmpty()) {
            answers.put(host, new Answer(addresses, now));
        }
    }
}
