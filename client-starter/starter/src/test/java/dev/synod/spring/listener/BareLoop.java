package dev.synod.spring.listener;

import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.client.Events;
import dev.synod.client.Leadership;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.MachineTimers;
import dev.synod.client.internal.Naming;
import dev.synod.spring.CausalListener.From;
import dev.synod.spring.CausalListener.WhenTrimmed;
import dev.synod.spring.internal.leader.PlainElections;
import dev.synod.spring.listener.SynodListenerProperties.Place;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A reader with its own store and no cluster: it finds no cursor there, and each move succeeds. */
record BareLoop(Events events, CausalCursor store, Deliveries deliveries) {

    private static final Duration SECOND = Duration.ofSeconds(1);

    static Listener listener(String name, From from, ListenerMethod method) {
        var origin = new ListenerOrigin("", "test", "on");
        return new Listener("orders", name, origin, List.of("*"), from, WhenTrimmed.STOP, Optional.empty(), method);
    }

    void run(Listener listener, Leadership lead) {
        try (var timers = new MachineTimers()) {
            var dependencies = new ListenerDependencies(
                    (PlainElections) election -> {
                        throw new UnsupportedOperationException();
                    },
                    events,
                    fake(SynodClient.class, (self, method, arguments) -> answer(method.getName(), arguments)),
                    fake(SynodSession.class, (self, method, arguments) -> Optional.of("app@1")),
                    timers,
                    Optional::empty,
                    Naming.NONE,
                    () -> Optional.of(store),
                    Optional.empty(),
                    new SynodListenerProperties(Place.DATABASE, Duration.ZERO, SECOND, SECOND, 0),
                    deliveries,
                    false);
            var first = new FirstCursor(listener, List.of(listener), dependencies);
            new ListenerLoop(listener, lead, first, new AtomicLong(), dependencies).run();
        }
    }

    private static <T> T fake(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    private static @Nullable Object answer(String request, Object[] arguments) {
        return switch (request) {
            case "cursor" -> Optional.empty();
            case "cursors" -> List.of();
            case "putCursor" -> new Cursor(
                    "orders", "any", ((CursorRequest) arguments[2]).sequence().orElseThrow(), 0, true,
                    Optional.of(Cursor.Store.database), 1, Optional.empty(), 0, 0, 0, Optional.empty(),
                    Optional.empty());
            default -> null;
        };
    }
}
