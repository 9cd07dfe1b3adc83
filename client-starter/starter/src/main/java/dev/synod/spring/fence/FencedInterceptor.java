package dev.synod.spring.fence;

import dev.synod.client.Lease;
import dev.synod.spring.Fenced;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.fence.FenceGuard.Beginning;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.FencingAdvice;
import dev.synod.spring.internal.call.NameTemplate;
import dev.synod.spring.internal.call.RefreshAdvisor;
import dev.synod.spring.internal.lease.ThreadLeases;
import dev.synod.spring.internal.transaction.CallerScope;
import dev.synod.spring.internal.transaction.EarlierReads;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Intercepts methods with {@link Fenced}: one interceptor is outside the transaction, one inside.
 *
 * @hidden
 */
public sealed interface FencedInterceptor extends FencingAdvice {

    /** Updates the guard row before the transaction begins. If the call joins one, the inner interceptor does it. */
    static FencedInterceptor outside(FenceGuards guards, AnnotationTexts texts) {
        return new Outside(guards, new FencedNames(texts));
    }

    /**
     * Checks the token in the transaction, and again before its commit.
     *
     * @param inNamespace gives the name that a job or an election has in the cluster
     * @param ttl gives that of the session; empty if the application has none
     */
    static FencedInterceptor inside(
            FenceGuards guards,
            AnnotationTexts texts,
            UnaryOperator<String> inNamespace,
            Supplier<Optional<Duration>> ttl) {
        return new Inside(guards, new FencedNames(texts), new RowUsers(texts, inNamespace), ttl);
    }

    private static Method method(MethodInvocation call) {
        return AopUtils.getMostSpecificMethod(call.getMethod(), type(call));
    }

    private static Class<?> type(MethodInvocation call) {
        var target = call.getThis();
        return target == null ? call.getMethod().getDeclaringClass() : AopUtils.getTargetClass(target);
    }

    private static Lease lease(MethodInvocation call) {
        return CurrentLease.current().orElseThrow(() -> new IllegalStateException("@Fenced on "
                + call.getMethod().getDeclaringClass().getName() + "." + call.getMethod().getName()
                + "() has no fencing token: put @DistributedLock, @LeaderOnly or"
                + " @OncePerCluster on the method or on its caller, or call it in CurrentLease.with(lease, ...)."
                + " A reactive or suspending caller needs the latter, since its work changes threads"));
    }

    /** If the first check rejects a valid lease, each call under it fails. So the exception names the remedies. */
    private static void explained(Lease lease, Runnable firstCheck) {
        try {
            firstCheck.run();
        } catch (StaleFencingTokenException stale) {
            throw lease.isValid() ? stale.ofValidHolder() : stale;
        }
    }

    /** Only the JDBC transaction is rolled back, even if both write to one database. */
    private static void requireNoR2dbc(Method method, Class<?> target) {
        ReflectionUtils.doWithFields(target, field -> {
            if (isOfR2dbc(field.getType())) {
                throw new MisusedAnnotationException(
                        method,
                        "is @Fenced, but its bean uses R2DBC, in the field " + field.getName() + ". R2DBC's writes"
                                + " would commit with a stale token",
                        "Move the method to a bean that writes with JDBC or JPA alone.");
            }
        });
    }

    private static boolean isOfR2dbc(Class<?> type) {
        return type.getName().matches("(io|org\\.springframework(\\.data)?)\\.r2dbc\\..+")
                || Stream.of(type.getInterfaces()).anyMatch(FencedInterceptor::isOfR2dbc);
    }

    /** The interceptor outside the transaction. */
    record Outside(FenceGuards guards, FencedNames names) implements FencedInterceptor {

        /** Under this key, a call carries its {@link Beginning} to the inner interceptor. */
        private static final String ENTRY = Outside.class.getName();

        @Override
        public @Nullable Object invoke(MethodInvocation call) throws Throwable {
            var lease = lease(call);
            lease.requireValid();
            ThreadLeases.requireEnclosingValid();
            var method = method(call);
            var guard = guards.of(method, type(call));
            var entry = new Beginning(guard.boundConnection(), new HashMap<>());
            ((ProxyMethodInvocation) call).setUserAttribute(ENTRY, entry);
            guards.suspendingAsMethod(method, type(call), () -> {
                if (!guard.hasTransaction()) {
                    explained(lease, () -> raise(call, method, lease, entry));
                }
            });
            return call.proceed();
        }

        private void raise(MethodInvocation call, Method method, Lease lease, Beginning entry) {
            if (guards.sync(method, type(call)) == Raise.Sync.AT_ONCE) {
                raise(method, type(call), call.getArguments(), lease);
                return;
            }
            var guard = guards.of(method, type(call));
            CallerScope.outside(() -> names.tokens(method, call.getArguments(), lease)
                    .forEach((name, token) -> guard.raise(name, token, Raise.Sync.WITH_THE_WORK)
                            .ifPresent(left -> entry.unsynced().put(name, left))));
        }

        @Override
        public void raise(Method method, Class<?> target, @Nullable Object[] arguments, Lease lease) {
            // The names too: a query for one must not keep its connection in the caller's scope.
            CallerScope.outside(() -> names.tokens(method, arguments, lease).forEach(guards.of(method, target)::raise));
        }
    }

    /** The interceptor inside the transaction. */
    record Inside(FenceGuards guards, FencedNames names, RowUsers rows, Supplier<Optional<Duration>> ttl)
            implements FencedInterceptor {

        @Override
        public void check(Method method, Class<?> target) {
            requireNoR2dbc(method, target);
            rows.add(method, names.template(method), guards.of(method, target));
            guards.check(method, target);
            guards.of(method, target).firings().check(method);
        }

        @Override
        public @Nullable Object invoke(MethodInvocation call) throws Throwable {
            var lease = lease(call);
            var method = method(call);
            var tokens = names.tokens(method, call.getArguments(), lease);
            var guard = guards.of(method, type(call));
            var entry = ((ProxyMethodInvocation) call).getUserAttribute(Outside.ENTRY) instanceof Beginning given
                    ? given
                    : new Beginning(null, Map.of());
            var limit = ttl.get().map(IdleLimit::new);
            explained(lease, () -> tokens.forEach((name, token) -> guard.guard(name, token, entry, limit)));
            if (names.refreshes(method)) {
                EarlierReads.refresh(tokens);
            }
            ThreadLeases.requireEnclosingValid(); // the connection and the row may have taken long
            return guard.firings().proceed(call, method);
        }
    }

    /** The names of the guard rows: those of the lease, or as {@link Fenced#value} says. */
    static final class FencedNames {

        private final AnnotationTexts texts;
        private final Map<Method, Optional<NameTemplate>> templates = new ConcurrentHashMap<>();
        private final Map<Method, Boolean> refreshing = new ConcurrentHashMap<>();

        FencedNames(AnnotationTexts texts) {
            this.texts = texts;
        }

        /** The token for each row. All processes lock the rows in this order. */
        Map<String, Long> tokens(Method method, @Nullable Object[] arguments, Lease lease) {
            var template = templates.computeIfAbsent(method, this::template);
            return template.isEmpty()
                    ? lease.fencingTokens()
                    : Map.of(template.get().of(arguments), lease.fencingToken());
        }

        boolean refreshes(Method method) {
            return refreshing.computeIfAbsent(method, RefreshAdvisor::isWanted);
        }

        Optional<NameTemplate> template(Method method) {
            var fenced = AnnotatedElementUtils.findMergedAnnotation(method, Fenced.class);
            return fenced == null || fenced.value().isEmpty()
                    ? Optional.empty()
                    : Optional.of(texts.name(fenced.value(), method));
        }
    }
}
