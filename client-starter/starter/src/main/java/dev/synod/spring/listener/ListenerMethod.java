package dev.synod.spring.listener;

import dev.synod.api.clock.CausalStamp;
import dev.synod.api.event.Event;
import dev.synod.client.Leadership;
import dev.synod.client.Lease;
import dev.synod.client.internal.json.PlainJson;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.FencingAdvice;
import dev.synod.spring.internal.call.OuterLeases;
import dev.synod.spring.json.ApplicationJson;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.core.JacksonException;

/** A bean's method that is called with events. */
final class ListenerMethod {

    private final Object bean;
    private final Method method;
    private final List<Argument> arguments;
    private final Optional<ConvertedArgument> data;
    private final Optional<Class<?>> dataClass;
    private final List<FencingAdvice> fencing;
    private final Class<?> target;
    private final Method declared;
    private final boolean hasInnerLease;

    private ListenerMethod(Object bean, Method method, List<Argument> arguments, List<FencingAdvice> fencing) {
        this.bean = bean;
        this.method = method;
        this.arguments = arguments;
        this.fencing = fencing;
        data = arguments.stream()
                .filter(ConvertedArgument.class::isInstance)
                .map(ConvertedArgument.class::cast)
                .findAny();
        dataClass = data.<Class<?>>map(argument -> ResolvableType.forType(argument.type()).toClass())
                .filter(ListenerMethod::isForOneType);
        target = AopUtils.getTargetClass(bean);
        declared = AopUtils.getMostSpecificMethod(method, target);
        hasInnerLease = OuterLeases.isOuter(Leadership.class, declared);
    }

    private interface Argument {
        @Nullable Object of(Event event, Leadership lead);
    }

    /**
     * Finds the method on the bean's proxy, and checks its parameters.
     *
     * @throws MisusedAnnotationException if an event cannot provide one of them
     */
    static ListenerMethod of(Object bean, Method method, Class<?> target, ApplicationJson json) {
        var arguments = new ArrayList<Argument>();
        int ofData = 0;
        for (int parameter = 0; parameter < method.getParameterCount(); parameter++) {
            var type = method.getParameterTypes()[parameter];
            if (type == Event.class) {
                arguments.add((event, lead) -> event);
            } else if (type == CausalStamp.class) {
                arguments.add((event, lead) -> event.stamp());
            } else if (type == Leadership.class) {
                arguments.add((event, lead) -> lead);
            } else if (Lease.class.isAssignableFrom(type)) {
                throw new MisusedAnnotationException(
                        method, "has a parameter of type " + type.getSimpleName(), "Use Leadership instead.");
            } else {
                ofData++;
                var resolved = ResolvableType.forMethodParameter(method, parameter, target).getType();
                arguments.add(new ConvertedArgument(resolved, json));
            }
        }
        if (ofData > 1) {
            throw new MisusedAnnotationException(
                    method,
                    "has " + ofData + " parameters for the event's data",
                    "Keep one, of a type that Jackson can read. An Event, a CausalStamp and a Leadership are allowed"
                            + " besides it.");
        }
        return new ListenerMethod(bean, callable(method, bean), List.copyOf(arguments), fencing(method, bean));
    }

    /** Empty unless the method is fenced with the token of the lead. The token of a lock is known only in the call. */
    private static List<FencingAdvice> fencing(Method method, Object bean) {
        if (!(bean instanceof Advised advised)
                || !AnnotatedElementUtils.hasAnnotation(method, Fenced.class)
                || AnnotatedElementUtils.hasAnnotation(method, DistributedLock.class)) {
            return List.of();
        }
        return Stream.of(advised.getAdvisors())
                .map(Advisor::getAdvice)
                .filter(FencingAdvice.class::isInstance)
                .map(FencingAdvice.class::cast)
                .toList();
    }

    private static Method callable(Method method, Object bean) {
        try {
            var callable = AopUtils.selectInvocableMethod(method, bean.getClass());
            ReflectionUtils.makeAccessible(callable);
            return callable;
        } catch (IllegalStateException inNoInterface) {
            throw new MisusedAnnotationException(
                    method,
                    "is in no interface of its bean, but the bean's proxy has only interface methods",
                    "Declare it in an interface, or set spring.aop.proxy-target-class=true.");
        }
    }

    private record ConvertedArgument(Type type, ApplicationJson json) implements Argument {

        @Override
        public @Nullable Object of(Event event, Leadership lead) {
            try {
                return json.convert(event.data(), type);
            } catch (IllegalArgumentException unlike) {
                throw new DeliveryException(
                        "the data of " + event.id() + " cannot be converted to " + type.getTypeName(), unlike);
            }
        }

        /** @throws IllegalArgumentException if the data has other fields than the type */
        void requireFit(@Nullable Object given) {
            var value = json.convertStrictly(given, type);
            if (value != null && given instanceof Map<?, ?> fields) {
                for (var field : written(value).entrySet()) {
                    if (field.getValue() == null && !fields.containsKey(field.getKey())) {
                        throw new IllegalArgumentException("it has no field " + field.getKey());
                    }
                }
            }
        }

        /** As a publisher would write it: a mapper that leaves out nulls misses no field. */
        private Map<?, ?> written(Object value) {
            try {
                return PlainJson.read(json.write(value)) instanceof Map<?, ?> fields ? fields : Map.of();
            } catch (IllegalArgumentException | JacksonException onlyForReading) {
                return Map.of();
            }
        }
    }

    /** The class of the parameter for the data; empty if there is none, or if it is made for data of several types. */
    Optional<Class<?>> dataClass() {
        return dataClass;
    }

    /** A mapper can create an abstract class only if the data names a subclass. */
    private static boolean isForOneType(Class<?> type) {
        boolean isAbstract = Modifier.isAbstract(type.getModifiers()) && !type.isPrimitive() && !type.isArray();
        return type != Object.class
                && !Map.class.isAssignableFrom(type)
                && !type.getName().contains(".jackson.databind.")
                && (!isAbstract || Iterable.class.isAssignableFrom(type));
    }

    /** Why the event's data is not exactly what the parameter takes; empty if it is. */
    Optional<RuntimeException> misfit(Event event) {
        try {
            data.ifPresent(argument -> argument.requireFit(event.data()));
            return Optional.empty();
        } catch (IllegalArgumentException unlike) {
            return Optional.of(unlike);
        }
    }

    boolean takesEvent() {
        return List.of(method.getParameterTypes()).contains(Event.class);
    }

    /** The method in the bean's own class, which has the annotations. */
    Method declared() {
        return declared;
    }

    Class<?> target() {
        return target;
    }

    private @Nullable Object[] arguments(Event event, Leadership lead) {
        return arguments.stream().map(argument -> argument.of(event, lead)).toArray();
    }

    /** Stores the token of the lead in the guard row that the call with this event will check, if there is one. */
    void raiseFence(Event event, Leadership lead) {
        if (!fencing.isEmpty()) {
            var given = arguments(event, lead);
            fencing.forEach(advice -> advice.raise(declared, target, given, lead));
        }
    }

    /**
     * Calls the method with the event, under the lead.
     *
     * @throws DeliveryException with the method's exception
     */
    void call(Event event, Leadership lead) {
        var given = arguments(event, lead);
        if (hasInnerLease) {
            OuterLeases.NONE.passOn(lead);
        }
        try {
            CurrentLease.<@Nullable Object, Exception>with(lead, () -> method.invoke(bean, given));
        } catch (InvocationTargetException thrown) {
            throw new DeliveryException(this + " failed with " + event.id(), thrown.getTargetException());
        } catch (Exception uncalled) {
            throw new DeliveryException(this + " could not be called with " + event.id(), uncalled);
        } finally {
            OuterLeases.take();
        }
    }

    @Override
    public String toString() {
        return MisusedAnnotationException.named(method);
    }
}
