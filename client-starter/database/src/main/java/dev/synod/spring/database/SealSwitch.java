package dev.synod.spring.database;

import dev.synod.client.SynodClient;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;

/**
 * Sends requests to the log in the database until that is sealed, and then to the cluster that continues it. That
 * cluster begins at a higher position, so its first answer ends the session, as after any restore.
 */
record SealSwitch(SynodClient database, SynodClient cluster, BooleanSupplier isSealed) implements InvocationHandler {

    SynodClient client() {
        return (SynodClient)
                Proxy.newProxyInstance(SynodClient.class.getClassLoader(), new Class<?>[] {SynodClient.class}, this);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments) throws Throwable {
        if (method.getName().equals("equals")) {
            return arguments[0] instanceof SynodClient other
                    && Proxy.isProxyClass(other.getClass())
                    && equals(Proxy.getInvocationHandler(other));
        }
        if (method.getDeclaringClass() == Object.class) {
            return method.invoke(this);
        }
        if (method.getName().equals("onFirstPositions")) {
            method.invoke(cluster, arguments);
            return method.invoke(database, arguments);
        }
        return AopUtils.invokeJoinpointUsingReflection(isSealed.getAsBoolean() ? cluster : database, method, arguments);
    }
}
