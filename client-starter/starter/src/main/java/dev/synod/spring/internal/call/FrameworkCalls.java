package dev.synod.spring.internal.call;

import dev.synod.spring.Otherwise;
import dev.synod.spring.aop.MisusedAnnotationException;
import java.lang.reflect.Method;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Knows at the start which methods a framework calls, and whose normal return it takes for work that was done. For the
 * methods that these call, see {@link CallOrigin}. All types are named by text, because the application may not have
 * them.
 */
public final class FrameworkCalls {

    private static final List<String> OF_REQUESTS = List.of(
            "org.springframework.web.bind.annotation.RequestMapping",
            "org.springframework.web.service.annotation.HttpExchange",
            "org.springframework.graphql.data.method.annotation.SchemaMapping",
            "jakarta.ws.rs.HttpMethod");

    /** The parameter of a handler that a {@code RouterFunction} calls. */
    private static final List<String> ROUTED_REQUESTS = List.of(
            "org.springframework.web.servlet.function.ServerRequest",
            "org.springframework.web.reactive.function.server.ServerRequest");

    /** The first is on the annotations of JMS, Kafka, RabbitMQ, Pulsar and SQS. */
    private static final List<String> OF_MESSAGES = List.of(
            "org.springframework.messaging.handler.annotation.MessageMapping",
            "org.springframework.integration.annotation.ServiceActivator",
            "org.springframework.modulith.events.ApplicationModuleListener");

    private static final List<String> LISTENERS = List.of(
            "jakarta.jms.MessageListener",
            "org.springframework.jms.listener.SessionAwareMessageListener",
            "org.springframework.kafka.listener.GenericMessageListener",
            "org.springframework.amqp.core.MessageListener");

    private FrameworkCalls() {}

    /** Refuses an annotation that would guard the creation of a bean, and not its work. */
    public static void requireNoFactory(Method method) {
        if (has(method, List.of(Bean.class.getName()))) {
            throw new MisusedAnnotationException(
                    method,
                    "is a @Bean method, so its annotation would guard the creation of the bean, and not its work",
                    "Put the annotation on a method of the bean's class, such as run() of a CommandLineRunner.");
        }
    }

    /**
     * What a call does that may not run: a request fails instead of being skipped, since its sender would see a
     * success. So the method may return any type, and may be {@code @Async}.
     *
     * @param isOfLeader whether all instances but one refuse each call
     * @throws MisusedAnnotationException if messages would be lost
     */
    static Otherwise otherwise(Method method, Class<?> target, Otherwise written, boolean isOfLeader) {
        boolean isListener = isListener(method, target);
        if (isListener && (isOfLeader ? written != Otherwise.FALL_BACK : written == Otherwise.SKIP)) {
            throw new MisusedAnnotationException(
                    method,
                    "is a message listener, but its annotation refuses calls, and their messages would be lost",
                    (isOfLeader
                                    ? "Remove the annotation, turn the listener's autoStartup off, and start its"
                                            + " container in a SmartLifecycle bean with @LeaderOnly."
                                    : "Set otherwise = FAIL, so that the message is delivered again.")
                            + " If you mean to drop such messages, do it in a fallback: otherwise = FALL_BACK.");
        }
        if (written == Otherwise.AUTO && (isListener || answersRequests(method)) && !isScheduled(method)) {
            return Otherwise.FAIL;
        }
        if (written != Otherwise.SKIP || isOfLeader || !answersRequests(method)) {
            return written;
        }
        requireNoScheduledRequest(method);
        return Otherwise.FAIL;
    }

    /** A schedule's call that may not run is skipped, but a request's must fail. */
    public static void requireNoScheduledRequest(Method method) {
        if (has(method, OF_REQUESTS) && isScheduled(method)) {
            throw new MisusedAnnotationException(
                    method,
                    "answers web requests and is @Scheduled, so a request that is skipped would look like a success",
                    "Give the request a method of its own. Jobs.runNow starts a job, and says whether it ran.");
        }
    }

    private static boolean isScheduled(Method method) {
        return has(method, List.of(Scheduled.class.getName()));
    }

    private static boolean answersRequests(Method method) {
        return has(method, OF_REQUESTS)
                || (method.getParameterCount() == 1 && CallEnd.isAny(method.getParameterTypes()[0], ROUTED_REQUESTS));
    }

    private static boolean isListener(Method method, Class<?> target) {
        return has(method, OF_MESSAGES)
                || (method.getName().startsWith("onMessage") && CallEnd.isAny(target, LISTENERS));
    }

    private static boolean has(Method method, List<String> annotations) {
        var present = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
        return annotations.stream().anyMatch(present::isPresent);
    }
}
