package dev.synod.spring.aop;

import dev.synod.spring.transaction.ReactiveTransactionEnd;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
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

/**
 * The reactive transactions inside a subscription whose work is done, but which have not ended. Spring goes on with a
 * commit if the subscriber cancels, so the subscription must keep its lease until then. Needs Reactor.
 */
public final class InnerCommits {

    private final Optional<InnerCommits> outer;
    private final Set<CompletableFuture<Void>> pending = ConcurrentHashMap.newKeySet();

    /** @param context the subscriber's, which may belong to another subscription with a lease */
    InnerCommits(ContextView context) {
        outer = context.getOrEmpty(InnerCommits.class);
    }

    /** Completes when the transactions that are about to commit now have ended. */
    Mono<Void> ended() {
        return Mono.defer(() -> Mono.fromFuture(
                CompletableFuture.allOf(pending.toArray(CompletableFuture<?>[]::new)), true));
    }

    private void add(CompletableFuture<Void> end) {
        pending.add(end);
        var unused = end.thenRun(() -> pending.remove(end));
        outer.ifPresent(around -> around.add(end));
    }

    /** Adds the transaction of the work when the work is done. If it is cancelled before, Spring rolls it back. */
    private Flux<Object> watch(Publisher<?> work) {
        var end = new CompletableFuture<Void>();
        var added = ReactiveTransactionEnd.afterCompletion(status -> Mono.fromRunnable(() -> end.complete(null)))
                .doFirst(() -> add(end))
                .then(Mono.empty());
        return Flux.<Object>from(work)
                .onErrorResume(failure -> added.then(Mono.error(failure))) // some exceptions let it commit
                .concatWith(added)
                .doOnCancel(() -> end.complete(null));
    }

    /** Tells subscriptions of the {@code @Transactional} methods inside them. Needs Spring's transactions too. */
    public static final class Advice implements MethodInterceptor {

        private Advice() {}

        /** At the same order as the transaction's advisor: define it after that one, so that it is inside. */
        public static DefaultPointcutAdvisor advisor() {
            var transactional = new BeanFactoryTransactionAttributeSourceAdvisor();
            transactional.setTransactionAttributeSource(new AnnotationTransactionAttributeSource(false));
            var pointcut = new ComposablePointcut(new ReactiveMethods()).intersection(transactional.getPointcut());
            var advisor = new DefaultPointcutAdvisor(pointcut, new Advice());
            advisor.setOrder(Ordered.LOWEST_PRECEDENCE);
            return advisor;
        }

        @Override
        public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
            var result = invocation.proceed();
            if (result instanceof Mono<?> work) {
                return Mono.deferContextual(context -> watched(context, work).map(Flux::singleOrEmpty)
                        .orElseGet(() -> Mono.from(work)));
            }
            return result instanceof Flux<?> work
                    ? Flux.deferContextual(context -> watched(context, work).orElseGet(() -> Flux.from(work)))
                    : result;
        }

        private static Optional<Flux<Object>> watched(ContextView context, Publisher<?> work) {
            return context.<InnerCommits>getOrEmpty(InnerCommits.class).map(commits -> commits.watch(work));
        }
    }

    private static final class ReactiveMethods extends StaticMethodMatcher {

        @Override
        public boolean matches(Method method, Class<?> target) {
            return Publisher.class.isAssignableFrom(method.getReturnType())
                    || KotlinDetector.isSuspendingFunction(method);
        }
    }
}
