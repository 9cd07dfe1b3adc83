package dev.synod.spring.internal.call;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * For whom the current thread works. The innermost known method on its stack decides: a request that a test sends with
 * MockMvc is a request, and a runner of an application that a test starts is no test.
 *
 * <p>Each constant lists how the names of its classes begin, and after a {@code #} those of their methods. They are
 * texts, because the application may not have these classes.
 */
public enum CallOrigin {

    /**
     * A web request, a broker's message or an event of a {@code @CausalListener}, which counts as done if the call
     * returns. A request of WebFlux changes its thread, so this is also a key of its Reactor context.
     */
    REQUEST_OR_MESSAGE(
            "jakarta.servlet.http.HttpServlet#service",
            "org.springframework.web.filter.",
            "org.springframework.web.context.request.async.WebAsyncManager",
            "org.springframework.web.reactive.result.",
            "org.springframework.web.reactive.function.server.",
            "org.springframework.web.server.",
            "reactor.netty.http.server.",
            "org.springframework.graphql.data.method.",
            // The annotated listeners of all brokers. Their containers also publish events, which are no messages.
            "org.springframework.messaging.handler.invocation.",
            "org.springframework.kafka.listener.KafkaMessageListenerContainer#invoke",
            "org.springframework.jms.listener.AbstractMessageListenerContainer#doInvokeListener",
            "org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer#doInvokeListener",
            "org.springframework.pulsar.listener.adapter.",
            "io.awspring.cloud.sqs.listener.",
            "org.springframework.integration.handler.",
            "org.springframework.modulith.events.support.CompletionRegisteringAdvisor",
            "dev.synod.spring.listener.ListenerLoop#deliver"),

    /** A test method, or one that runs before or after it. */
    TEST("org.junit.", "org.testng.", "org.spockframework.", "io.kotest.", "dev.synod.test.SynodControl#knowing"),

    /** Anybody else, such as a scheduler, or a context that starts or stops. */
    OTHER(
            "org.springframework.scheduling.",
            "org.springframework.boot.SpringApplication",
            "org.springframework.beans.factory.support.AbstractAutowireCapableBeanFactory",
            "org.springframework.context.support.AbstractApplicationContext#refresh",
            "org.springframework.context.support.AbstractApplicationContext#start",
            "org.springframework.context.support.AbstractApplicationContext#restart",
            "org.springframework.context.support.AbstractApplicationContext#doClose",
            "org.springframework.context.support.DefaultLifecycleProcessor");

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** Most classes have none, and the names of their methods, which are slow to get, are then not needed. */
    private static final ClassValue<List<Sign>> SIGNS = new ClassValue<>() {
        @Override
        protected List<Sign> computeValue(Class<?> type) {
            return Stream.of(values())
                    .flatMap(caller -> caller.signs.stream().map(text -> Sign.of(caller, text)))
                    .filter(sign -> type.getName().startsWith(sign.type()))
                    .toList();
        }
    };

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> signs;

    CallOrigin(String... signs) {
        this.signs = List.of(signs);
    }

    /** Reads the stack, which takes some microseconds. */
    public static CallOrigin current() {
        return STACK.walk(frames -> frames.map(CallOrigin::of)
                        .filter(Optional::isPresent)
                        .map(Optional::get)
                        .findFirst())
                .orElse(OTHER);
    }

    private static Optional<CallOrigin> of(StackFrame frame) {
        for (var sign : SIGNS.get(frame.getDeclaringClass())) {
            if (frame.getMethodName().startsWith(sign.method())) {
                return Optional.of(sign.caller());
            }
        }
        return Optional.empty();
    }

    private record Sign(CallOrigin caller, String type, String method) {

        static Sign of(CallOrigin caller, String text) {
            var parts = text.split("#", 2);
            return new Sign(caller, parts[0], parts.length == 2 ? parts[1] : "");
        }
    }
}
