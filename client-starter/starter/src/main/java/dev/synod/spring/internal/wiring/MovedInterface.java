package dev.synod.spring.internal.wiring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.FactoryBean;

/**
 * Makes a bean that implements the one abstract method of a {@link MovedType}. Spring creates the factory early, to ask
 * for its type. So its {@code @Bean} method must be static, and take other beans only as {@code ObjectProvider}.
 */
public final class MovedInterface<T> implements FactoryBean<T> {

    private final Class<T> type;
    private final Function<Object[], @Nullable Object> body;

    private MovedInterface(Class<T> type, Function<Object[], @Nullable Object> body) {
        this.type = type;
        this.body = body;
    }

    /** For a method that has no parameter. */
    public static MovedInterface<?> supplying(MovedType moved, Supplier<Object> body) {
        return new MovedInterface<>(moved.type(), none -> body.get());
    }

    /** For a method that has one parameter and no result. */
    public static <A> MovedInterface<?> accepting(MovedType moved, Class<A> parameter, Consumer<A> body) {
        return new MovedInterface<>(moved.type(), arguments -> {
            body.accept(parameter.cast(arguments[0]));
            return null;
        });
    }

    @Override
    public Class<T> getObjectType() {
        return type;
    }

    @Override
    public T getObject() {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this::call));
    }

    @SuppressWarnings("ReferenceEquality")
    private @Nullable Object call(Object bean, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "equals" -> bean == arguments[0];
            case "hashCode" -> System.identityHashCode(bean);
            case "toString" -> "Synod's " + type.getSimpleName();
            default -> method.isDefault()
                    ? InvocationHandler.invokeDefault(bean, method, arguments)
                    : body.apply(arguments);
        };
    }
}
