package dev.synod.spring.internal.call;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.function.BiFunction;
import org.aopalliance.intercept.MethodInterceptor;
import org.reactivestreams.Publisher;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcher;
import org.springframework.core.KotlinDetector;
import org.springframework.core.Ordered;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.BeanFactoryTransactionAttributeSourceAdvisor;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Watch the reactive {@code @Transactional} methods for their end. Need Reactor and Spring's transactions. */
public final class ReactiveTransactionAdvisors {

    private ReactiveTransactionAdvisors() {}

    /** Just outside the transaction's advisor: it sees when the transaction has ended. */
    public static DefaultPointcutAdvisor aroundTransaction() {
        return advisor(
                Ordered.LOWEST_PRECEDENCE - 1,
                (context, transaction) -> new WatchedTransaction(context).around(transaction));
    }

    /** At the same order as the transaction's advisor: define it after that one, so that it is inside. */
    public static DefaultPointcutAdvisor insideTransaction() {
        return advisor(Ordered.LOWEST_PRECEDENCE, (context, work) ->
                context.<WatchedTransaction>getOrEmpty(WatchedTransaction.class)
                        .map(transaction -> transaction.inside(context, work))
                        .orElseGet(() -> Flux.from(work)));
    }

    private static DefaultPointcutAdvisor advisor(
            int order, BiFunction<ContextView, Publisher<?>, Flux<Object>> watch) {
        MethodInterceptor advice = invocation -> {
            var result = invocation.proceed();
            var declared = invocation.getMethod().getReturnType();
            var type = result instanceof Mono ? Mono.class : result instanceof Flux ? Flux.class : declared;
            var results = PublisherResults.of(type);
            if (result == null || results.isEmpty()) {
                return result;
            }
            var work = results.get().flux(result);
            return results.get().of(Flux.deferContextual(context -> watch.apply(context, work)));
        };
        var transactional = new BeanFactoryTransactionAttributeSourceAdvisor();
        transactional.setTransactionAttributeSource(new AnnotationTransactionAttributeSource(false));
        var pointcut = new ComposablePointcut(new ReactiveMethods()).intersection(transactional.getPointcut());
        var advisor = new DefaultPointcutAdvisor(pointcut, advice);
        advisor.setOrder(order);
        return advisor;
    }

    /** The methods whose result carries Reactor's context, and may be replaced: a subclass of Flux may not. */
    private static final class ReactiveMethods extends StaticMethodMatcher {

        @Override
        public boolean matches(Method method, Class<?> target) {
            return Set.of(Mono.class, Flux.class, Publisher.class).contains(method.getReturnType())
                    || PublisherResults.isFlow(method.getReturnType())
                    || KotlinDetector.isSuspendingFunction(method);
        }
    }
}
