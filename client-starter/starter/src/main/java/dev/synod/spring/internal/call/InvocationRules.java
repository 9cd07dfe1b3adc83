package dev.synod.spring.internal.call;

import dev.synod.client.Leadership;
import dev.synod.client.Lease;
import dev.synod.spring.Otherwise;
import dev.synod.spring.WhenLost;
import dev.synod.spring.aop.MisusedAnnotationException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Checks that an annotation's attributes fit each other and the method. */
public record InvocationRules(Otherwise otherwise, String fallback, WhenLost whenLost, Class<? extends Lease> lease) {

    public LeaseInvocation guard(Method method, Class<?> target, LeaseSource source) {
        var end = CallEnd.of(method, target);
        var refused = FrameworkCalls.otherwise(method, target, otherwise, lease == Leadership.class);
        if ((refused == Otherwise.SKIP || refused == Otherwise.AUTO) && !end.canBeSkipped()) {
            throw new MisusedAnnotationException(
                    method,
                    "returns " + method.getReturnType().getSimpleName()
                            + ", but a skipped call has no value to return",
                    "Return " + skippable(end, method) + ", or set otherwise = FAIL or FALL_BACK.");
        }
        if (whenLost == WhenLost.CANCEL && end.isOnReturn()) {
            throw new MisusedAnnotationException(
                    method,
                    "has whenLost = CANCEL, but returns nothing that can be cancelled",
                    "Return a CompletionStage, a Mono or a Flux, or set whenLost = INTERRUPT.");
        }
        if (whenLost == WhenLost.CANCEL && end.isStageWithoutFuture()) {
            throw new MisusedAnnotationException(
                    method,
                    "has whenLost = CANCEL, but returns " + method.getReturnType().getSimpleName()
                            + ", which is no Future and cannot be cancelled",
                    "Declare CompletionStage as its return type.");
        }
        if (whenLost == WhenLost.INTERRUPT && !end.isOnReturn()) {
            throw new MisusedAnnotationException(
                    method,
                    "has whenLost = INTERRUPT, but its work continues in other threads",
                    "Set whenLost = CANCEL.");
        }
        return new LeaseInvocation(
                method,
                source,
                end,
                refused,
                fallbackOf(method, target),
                whenLost,
                parameterOf(method, lease),
                OuterLeases.isOuter(lease, method));
    }

    private static String skippable(CallEnd end, Method method) {
        return switch (end.returned()) {
            case STAGE, FUTURE -> "a CompletableFuture";
            case PUBLISHER -> "a Mono";
            case VALUE, PRIMITIVE, OPTIONAL ->
                ClassUtils.resolvePrimitiveIfNecessary(method.getReturnType()).getSimpleName() + " or an Optional";
        };
    }

    private Optional<Method> fallbackOf(Method method, Class<?> target) {
        if ((otherwise == Otherwise.FALL_BACK) == fallback.isEmpty()) {
            throw new MisusedAnnotationException(
                    method,
                    fallback.isEmpty() ? "has otherwise = FALL_BACK, but no fallback"
                            : "has a fallback, but not otherwise = FALL_BACK",
                    "Set both, otherwise = FALL_BACK and fallback = \"method\", or neither.");
        }
        if (fallback.isEmpty()) {
            return Optional.empty();
        }
        var found = ReflectionUtils.findMethod(target, fallback, method.getParameterTypes());
        if (found == null || !ClassUtils.isAssignable(method.getReturnType(), found.getReturnType())) {
            throw new MisusedAnnotationException(
                    method,
                    "has the fallback " + fallback + "(), but its class has no such method with the same parameters and"
                            + " return type",
                    "Add " + method.getReturnType().getSimpleName() + " " + fallback + " with the parameters "
                            + Arrays.toString(method.getParameterTypes()) + ".");
        }
        ReflectionUtils.makeAccessible(found);
        return Optional.of(found);
    }

    static OptionalInt parameterOf(Method method, Class<? extends Lease> lease) {
        var types = method.getParameterTypes();
        for (int parameter = 0; parameter < types.length; parameter++) {
            if (types[parameter] == lease) {
                return OptionalInt.of(parameter);
            }
        }
        return OptionalInt.empty();
    }
}
