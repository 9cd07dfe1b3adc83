package dev.synod.server.cli.lease;

import dev.synod.api.Election;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Notes what the cluster answers to a client. An application's client repeats a refused request and logs it, but a verb
 * must end with an exit code, and say why.
 */
final class LastAnswers implements InvocationHandler {

    // The names of methods of SynodClient.
    static final String OPEN = "open";
    static final String KEEP_ALIVE = "keepAlive";
    static final String CLOSE = "close";
    static final String ACQUIRE = "acquire";
    static final String RELEASE = "release";
    static final String STAND = "stand";
    static final String ELECTION = "election";
    static final String WITHDRAW = "withdraw";

    private final SynodClient client;
    private final Runnable afterEach;
    private final Map<String, SynodException> failures = new ConcurrentHashMap<>();
    private final Set<String> succeeded = ConcurrentHashMap.newKeySet();
    private final Set<Object> closed = ConcurrentHashMap.newKeySet();
    private volatile Optional<Election> election = Optional.empty();

    /** @param afterEach runs when a request has ended, in its thread */
    LastAnswers(SynodClient client, Runnable afterEach) {
        this.client = client;
        this.afterEach = afterEach;
    }

    /** A client whose answers are noted here. */
    SynodClient client() {
        var type = SynodClient.class;
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        var request = method.getName();
        try {
            var answer = method.invoke(client, arguments);
            if (answer instanceof Election now) {
                election = Optional.of(now);
            } else if (request.equals(CLOSE)) {
                closed.add(arguments[0]);
            }
            succeeded.add(request);
            failures.remove(request);
            return answer;
        } catch (InvocationTargetException thrown) {
            if (thrown.getTargetException() instanceof SynodException failure) {
                failures.merge(request, failure, (old, next) -> next instanceof SynodException.Refused ? next : old);
            }
            throw thrown.getTargetException();
        } finally {
            afterEach.run();
        }
    }

    /** Why such requests have failed since the last success: the newest refusal, else the first failure. */
    Optional<SynodException> failure(String request) {
        return Optional.ofNullable(failures.get(request));
    }

    boolean hasSucceeded(String request) {
        return succeeded.contains(request);
    }

    boolean hasClosed(String session) {
        return closed.contains(session);
    }

    /** The election as it was read last. */
    Optional<Election> election() {
        return election;
    }
}
