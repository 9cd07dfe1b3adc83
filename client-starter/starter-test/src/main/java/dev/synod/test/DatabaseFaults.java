package dev.synod.test;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.util.Set;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.util.ClassUtils;

/** Simulates failures of the application's databases with a proxy around each {@code DataSource}. */
final class DatabaseFaults {

    /** Methods of a connection that work even if the database is gone. */
    private static final Set<String> ALWAYS = Set.of("close", "isClosed", "toString", "hashCode");

    private volatile Fault fault = Fault.NONE;

    /** The kinds of failures. */
    enum Fault {
        NONE,
        /** New connections fail, and existing ones are broken. */
        GONE,
        /** Commits fail, as if the connection ended at that moment. Nothing is written. */
        COMMITS_LOST
    }

    void befall(Fault now) {
        fault = now;
    }

    /** Wraps a {@code DataSource}. Keeps its class if possible, since some code looks up a pool by its class. */
    Object before(DataSource real) {
        var proxy = new ProxyFactory();
        proxy.setTarget(real);
        if (Modifier.isFinal(real.getClass().getModifiers()) || Proxy.isProxyClass(real.getClass())) {
            proxy.setInterfaces(ClassUtils.getAllInterfaces(real));
        } else {
            proxy.setProxyTargetClass(true);
        }
        MethodInterceptor connecting = this::connect;
        proxy.addAdvice(connecting);
        return proxy.getProxy(real.getClass().getClassLoader());
    }

    private @Nullable Object connect(MethodInvocation call) throws Throwable {
        if (!call.getMethod().getName().equals("getConnection")) {
            return call.proceed();
        }
        if (fault == Fault.GONE) {
            throw gone();
        }
        return call.proceed() instanceof Connection real ? watched(real) : null;
    }

    @SuppressWarnings("ReferenceEquality") // this is the equals of the proxy
    private Connection watched(Connection real) {
        return (Connection) Proxy.newProxyInstance(
                DatabaseFaults.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> method.getName().equals("equals")
                        ? proxy == arguments[0]
                        : asked(real, method, arguments));
    }

    private @Nullable Object asked(Connection real, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        var now = fault;
        if (now == Fault.GONE && method.getName().equals("isValid")) {
            return false;
        }
        if (now == Fault.GONE && !ALWAYS.contains(method.getName())) {
            throw gone();
        }
        if (now == Fault.COMMITS_LOST && method.getName().equals("commit")) {
            real.rollback();
            throw new SQLRecoverableException("SynodControl: the connection ended at the commit", "08007");
        }
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private static SQLException gone() {
        return new SQLRecoverableException("SynodControl: the database is gone", "08006");
    }
}
