package dev.synod.spring.aop;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import org.aopalliance.intercept.MethodInterceptor;
import org.reactivestreams.Publisher;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcher;
import org.springframework.core.KotlinDetector;
import org.springframework.core.Ordered;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.BeanFactoryTransactionAttributeSourceAdvisor;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * The reactive transactions inside a subscription whose work is done, but which have not ended. Spring goes on with a
 * commit if the subscriber cancels, so the subscription must keep its lease until then. Needs Reactor.
 */
public final class InnerCommits {

    private final Optional<InnerCommits> outer;
    private final Queue<CompletableFuture<Void>> pending = new ConcurrentLinkedQueue<>();

    /** @param context the subscriber's, which may belong to another subscription with a lease */
    InnerCommits(ContextView context) {
        outer = context.getOrEmpty(InnerCommits.class);
    }

    /** Completes when the transactions that are about to commit now have ended. */
    Mono<Void> ended() {
        return Mono.defer(() -> Mono.fromFuture(
                CompletableFuture.allOf(pending.toArray(CompletableFuture<?>[]::new)), true));
    }

    void add(CompletableFuture<Void> end) {
        pending.add(end);
        var unused = end.thenRun(() -> pending.removeIf(CompletableFuture::isDone));
        outer.ifPresent(around -> around.add(end));
    }

    /** Tell subscriptions of the {@code @Transactional} methods inside them. Need Spring's transactions too. */
    public static final class Advisors {

        private Advisors() {}

        /** Just outside the transaction's advisor: it sees when the transaction has ended. */
        public static DefaultPointcutAdvisor aroundTransaction() {
            return advisor(Ordered.LOWEST_PRECEDENCE - 1, (context, transaction) ->
                    new WatchedTransaction(context.get(InnerCommits.class)).around(transaction));
        }

        /** At the same order as the transaction's advisor: define it after that one, so that it is inside. */
        public static DefaultPointcutAdvisor insideTransaction() {
            return advisor(Ordered.LOWEST_PRECEDENCE, (context, work) ->
                    context.<WatchedTransaction>getOrEmpty(WatchedTransaction.class)
                            .map(transaction -> transaction.inside(work))
                            .orElseGet(() -> Flux.from(work)));
        }

        /** Its advice does nothing in a subscription that has no lease. */
        private static DefaultPointcutAdvisor advisor(
                int order, BiFunction<ContextView, Publisher<?>, Flux<Object>> watch) {
            MethodInterceptor advice = invocation -> {
                var result = invocation.proceed();
                if (result instanceof Mono<?> one) {
                    return Mono.deferContextual(context ->
                            context.hasKey(InnerCommits.class) ? watch.apply(context, one).singleOrEmpty() : one);
                }
                var type = result instanceof Flux ? Flux.class : invocation.getMethod().getReturnType();
                var adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(type);
                if (result == null || adapter == null) {
                    return result;
                }
                Publisher<Object> many = adapter.toPublisher(result);
                return adapter.fromPublisher(Flux.deferContextual(
                        context -> context.hasKey(InnerCommits.class) ? watch.apply(context, many) : many));
            };
            var transactional = new BeanFactoryTransactionAttributeSourceAdvisor();
            transactional.setTransactionAttributeSource(new AnnotationTransactionAttributeSource(false));
            var pointcut = new ComposablePointcut(new ReactiveMethods()).intersection(transactional.getPointcut());
            var advisor = new DefaultPointcutAdvisor(pointcut, advice);
            advisor.setOrder(order);
            return advisor;
        }
    }

    /** The methods whose result carries Reactor's context, and may be replaced: a subclass of Flux may not. */
    private static final class ReactiveMethods extends StaticMethodMatcher {

        @Override
        public boolean matches(Method method, Class<?> target) {
            return Set.of(Mono.class, Flux.class, Publisher.class).contains(method.getReturnType())
                    || method.getReturnType().getName().equals("kotlinx.coroutines.flow.Flow")
                    || KotlinDetector.isSuspendingFunction(method);
        }
    }
}
