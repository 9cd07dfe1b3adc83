package dev.synod.spring.internal.call;

import dev.synod.spring.aop.MisusedAnnotationException;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpEntity;
import org.springframework.util.ClassUtils;
import org.springframework.web.reactive.function.server.EntityResponse;

/** Finds work in the body of an HTTP response. Spring writes that body after the method's lease has ended. */
final class ResponseBodies {

    /** By name, because the libraries may be absent, and most of these types are not public. */
    private static final String WEB = "org.springframework.web.";

    private static final boolean HAS_WEB =
            ClassUtils.isPresent("org.springframework.http.HttpEntity", ResponseBodies.class.getClassLoader());

    private static final List<String> WITH_ENTITY = List.of(WEB + "reactive.function.server.EntityResponse");
    private static final List<String> WRITTEN_LATER = List.of(
            WEB + "servlet.function.DefaultAsyncServerResponse",
            WEB + "servlet.function.SseServerResponse",
            WEB + "servlet.function.StreamingServerResponse",
            WEB + "servlet.function.DefaultEntityResponseBuilder$CompletionStageEntityResponse",
            WEB + "servlet.function.DefaultEntityResponseBuilder$PublisherEntityResponse");

    /** Such as {@code Mono.just}. */
    private static final List<String> CONSTANT = List.of("reactor.core.Fuseable$ScalarCallable");

    private static final ClassValue<Boolean> IS_WORK = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return CallEnd.isWork(type) && !CallEnd.isAny(type, CONSTANT);
        }
    };

    private ResponseBodies() {}

    /** @throws MisusedAnnotationException if the result is a response whose body is computed later */
    static void requireNoWork(Method method, @Nullable Object result) {
        if (result != null && hasWork(result)) {
            throw new MisusedAnnotationException(
                    method,
                    "returned a response whose body is computed later, when its annotation no longer applies",
                    "Compute the body first, as in work.flatMap(ServerResponse.ok()::bodyValue), or move the annotation"
                            + " to the method that returns the body.");
        }
    }

    private static boolean hasWork(Object result) {
        if (HAS_WEB && result instanceof HttpEntity<?> entity) {
            return isWork(entity.getBody());
        }
        var type = result.getClass();
        if (!type.getName().startsWith(WEB)) {
            return false;
        }
        return CallEnd.isAny(type, WITH_ENTITY)
                ? isWork(((EntityResponse<?>) result).entity())
                : CallEnd.isAny(type, WRITTEN_LATER);
    }

    private static boolean isWork(@Nullable Object body) {
        return body != null && IS_WORK.get(body.getClass());
    }
}
