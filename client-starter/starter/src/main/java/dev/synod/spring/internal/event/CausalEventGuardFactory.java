package dev.synod.spring.internal.event;

import dev.synod.client.CausalContextHolder;
import dev.synod.client.Events;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.CallEnd;
import dev.synod.spring.internal.call.MethodGuard;
import dev.synod.spring.internal.call.MethodGuardFactory;
import dev.synod.spring.internal.call.ReturnKind;
import dev.synod.spring.internal.transaction.CommitQueue;
import dev.synod.spring.internal.transaction.TransactionEnd;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Creates the guards of methods with {@link CausalEvent}. */
public final class CausalEventGuardFactory implements MethodGuardFactory {

    private static final int LONGEST_TYPE = 200;

    private final Supplier<Events> events;
    private final Supplier<OutboxPort> outbox;
    private final Executor threads;
    private final AnnotationTexts texts;

    public CausalEventGuardFactory(
            Supplier<Events> events, Supplier<OutboxPort> outbox, Executor threads, AnnotationTexts texts) {
        this.events = events;
        this.outbox = outbox;
        this.threads = threads;
        this.texts = texts;
    }

    @Override
    public MethodGuard of(Method method, Class<?> target) {
        var annotation = AnnotatedElementUtils.findMergedAnnotation(method, CausalEvent.class);
        if (annotation == null) {
            throw new IllegalArgumentException("not @CausalEvent: " + method);
        }
        var end = CallEnd.of(method, target);
        requireResult(method, end);
        var type = texts.constant(annotation.type(), method);
        if (type.length() > LONGEST_TYPE) {
            throw new MisusedAnnotationException(
                    method,
                    "is @CausalEvent with a type of " + type.length() + " characters",
                    "Use at most " + LONGEST_TYPE + " characters.");
        }
        if (type.chars().anyMatch(Character::isISOControl)) {
            throw new MisusedAnnotationException(
                    method,
                    "is @CausalEvent with a type that has a control character, such as a line break",
                    "Remove it from the annotation, or from the setting that the type reads.");
        }
        var topic = texts.name(annotation.topic(), method);
        AnnotationTexts.requireNotReserved(topic.toString(), method);
        var used = outbox.get();
        used.use();
        var publishing = new ResultPublisher(
                events,
                used,
                topic,
                type.isEmpty() ? method.getName() : type,
                annotation.key().isEmpty()
                        ? Optional.empty()
                        : Optional.of(texts.key(annotation.key(), method)));
        return new CausalEventGuard(publishing, end, threads);
    }

    private static void requireResult(Method method, CallEnd end) {
        var returned = new MethodParameter(method, -1); // knows what a suspending function returns
        var parts = ResolvableType.forMethodParameter(returned).resolveGenerics(Object.class);
        boolean endsEmpty = !end.isOnReturn() && !KotlinDetector.isSuspendingFunction(method)
                && List.of(parts).equals(List.of(Void.class));
        boolean hasNoValue = end.returned() == ReturnKind.PUBLISHER && end.publisher().isNoValue();
        if (returned.getParameterType() == void.class || endsEmpty || hasNoValue) {
            throw new MisusedAnnotationException(
                    method,
                    "is @CausalEvent but returns nothing, so there is nothing to publish",
                    "Return the event's data, or publish it with the bean dev.synod.spring.outbox.EventOutbox."
                            + " The bean dev.synod.client.Events publishes at once, without waiting for a commit.");
        }
    }

    /** Publishes the results of one method. */
    record CausalEventGuard(ResultPublisher publishing, CallEnd end, Executor threads) implements MethodGuard {

        @Override
        public @Nullable Object call(MethodInvocation invocation) throws Throwable {
            // An invalid topic fails here, before the method has done anything.
            var call = publishing.begin(invocation.getArguments());
            if (end.returned() != ReturnKind.PUBLISHER) { // the transaction of a publisher is that of its subscriber
                call.requireOutbox();
            }
            var result = invocation.proceed();
            if (result == null) {
                return null;
            }
            if (end.returned() == ReturnKind.PUBLISHER) {
                return ReactorEvents.published(end.publisher(), result, call);
            }
            if (!end.continuesAfter(result)) {
                call.tell(result);
                return result;
            }
            return result instanceof CompletionStage<?> stage && !TransactionEnd.isPending()
                    ? published(stage, call)
                    : publishedLater(result, call);
        }

        /** Publishes in another thread: the one that completes the stage may have other work to do. */
        private Object published(CompletionStage<?> stage, ResultPublisher.Call call) {
            var known = CausalContextHolder.current();
            var published = stage.thenApplyAsync(
                    value -> {
                        call.prepare(known, value).run();
                        return value;
                    },
                    threads);
            return end.returned(published, stage);
        }

        /**
         * Publishes the result when it is complete and the caller's transaction has committed. What is returned does
         * not wait for that: the caller may wait for it in the transaction, and nobody can wait behind a plain future.
         * But after the commit, a stage waits for its event. Otherwise the next holder of its lock could publish first.
         */
        private Object publishedLater(Object begun, ResultPublisher.Call call) {
            var known = CausalContextHolder.current();
            var commit = CommitQueue.ofThread(call);
            if (begun instanceof CompletionStage<?> stage) {
                var published = stage.thenCompose(value -> {
                    var publish = call.prepare(known, value);
                    return commit.defer(publish)
                            ? CompletableFuture.completedFuture(value)
                            : CompletableFuture.runAsync(publish, threads).thenApply(done -> value);
                });
                return end.returned(published, stage);
            }
            return end.follow(begun, Runnable::run, (value, failure) -> {
                if (failure == null) {
                    commit.add(call.prepare(known, value));
                }
            });
        }
    }
}
