package dev.synod.spring.internal.call;

import dev.synod.client.internal.Daemons;
import dev.synod.spring.aop.MisusedAnnotationException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Tells when the work of a method's calls is over: on return, or when what they return has ended. All annotations use
 * it. It follows stages, futures, what Spring's {@link ReactiveAdapterRegistry} knows, and Kotlin's suspending
 * functions.
 */
public final class CallEnd {

    private static final String WAIT =
            "Return a CompletionStage, a Mono or a Flux, or wait for the work in the method.";

    /** Types whose work is done by their user, who tells nobody when it is over. */
    private static final List<String> LAZY = List.of(
            "java.util.stream.BaseStream",
            "java.util.Iterator",
            "java.util.Spliterator",
            "java.util.Enumeration",
            "java.util.concurrent.Callable",
            "java.util.function.Supplier",
            "java.lang.Runnable",
            "kotlin.sequences.Sequence",
            "kotlinx.coroutines.Job",
            "org.springframework.web.context.request.async.DeferredResult",
            "org.springframework.web.context.request.async.WebAsyncTask",
            "org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter",
            "org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody");

    /** Types that only Spring's adapters can follow, which need Reactor. */
    private static final List<String> REACTIVE = List.of(
            "org.reactivestreams.Publisher",
            "java.util.concurrent.Flow$Publisher",
            "io.reactivex.rxjava3.core.Single",
            "io.reactivex.rxjava3.core.Maybe",
            "io.reactivex.rxjava3.core.Observable",
            "io.reactivex.rxjava3.core.Completable",
            "io.reactivex.rxjava3.parallel.ParallelFlowable",
            "io.reactivex.Single", // Spring has no adapters for RxJava 2, so they are refused
            "io.reactivex.Maybe",
            "io.reactivex.Observable",
            "io.reactivex.Completable",
            "io.smallrye.mutiny.Uni",
            "io.smallrye.mutiny.Multi",
            "kotlinx.coroutines.Deferred",
            "kotlinx.coroutines.flow.Flow");

    /** How deep to look into a return type. Types may contain themselves. */
    private static final int DEEPEST = 5;

    private final Class<?> type;
    private final ReturnKind returned;
    private final Optional<PublisherResults> publisher;

    private CallEnd(Class<?> type, ReturnKind returned, Optional<PublisherResults> publisher) {
        this.type = type;
        this.returned = returned;
        this.publisher = publisher;
    }

    /**
     * Reads the method's return type.
     *
     * @throws MisusedAnnotationException if nobody can tell when the work of this method is over
     */
    public static CallEnd of(Method method, Class<?> target) {
        requireNoWorkInside(method, target);
        if (KotlinDetector.isSuspendingFunction(method)) {
            if (!ClassUtils.isPresent("kotlinx.coroutines.reactor.MonoKt", CallEnd.class.getClassLoader())) {
                throw new MisusedAnnotationException(
                        method,
                        "is a suspending function, whose end can only be observed with kotlinx-coroutines-reactor",
                        "Add that library.");
            }
            return new CallEnd(
                    method.getReturnType(), ReturnKind.PUBLISHER, Optional.of(PublisherResults.ofSuspending(method)));
        }
        var type = GenericTypeResolver.resolveReturnType(method, target);
        if (CompletionStage.class.isAssignableFrom(type)) {
            return new CallEnd(type, ReturnKind.STAGE, Optional.empty());
        }
        if (Future.class.isAssignableFrom(type)) {
            return new CallEnd(type, ReturnKind.FUTURE, Optional.empty());
        }
        if (isAny(type, REACTIVE)) {
            return new CallEnd(type, ReturnKind.PUBLISHER, Optional.of(publisher(method, type)));
        }
        if (isAny(type, LAZY)) {
            throw new MisusedAnnotationException(
                    method, "returns " + type.getSimpleName() + ", and nobody can tell when its work is over", WAIT);
        }
        var kind = type == Optional.class
                ? ReturnKind.OPTIONAL
                : type.isPrimitive() && type != void.class ? ReturnKind.PRIMITIVE : ReturnKind.VALUE;
        return new CallEnd(type, kind, Optional.empty());
    }

    /** Refuses results that contain work, such as a list of futures or an answer whose body is a stream. */
    private static void requireNoWorkInside(Method method, Class<?> target) {
        var returned = ResolvableType.forMethodParameter(new MethodParameter(method, -1).withContainingClass(target));
        if (parts(returned).anyMatch(part -> containsWork(part, DEEPEST))) {
            throw new MisusedAnnotationException(
                    method,
                    "returns " + returned.toString().replaceAll("[a-z]\\w*\\.", "")
                            + ", and nobody can tell when the work in it is over",
                    WAIT);
        }
    }

    private static Stream<ResolvableType> parts(ResolvableType type) {
        return type.isArray() ? Stream.of(type.getComponentType()) : Stream.of(type.getGenerics());
    }

    private static boolean containsWork(ResolvableType type, int depth) {
        return isWork(type.resolve(Object.class))
                || (depth > 0 && parts(type).anyMatch(inner -> containsWork(inner, depth - 1)));
    }

    /** Whether values of this type stand for work that may not be over. */
    static boolean isWork(Class<?> type) {
        return Future.class.isAssignableFrom(type)
                || CompletionStage.class.isAssignableFrom(type)
                || isAny(type, REACTIVE)
                || isAny(type, LAZY);
    }

    private static PublisherResults publisher(Method method, Class<?> type) {
        var found = ReactiveAdapterRegistry.getSharedInstance().hasAdapters()
                ? PublisherResults.of(type)
                : Optional.<PublisherResults>empty();
        return found.orElseThrow(() -> new MisusedAnnotationException(
                method,
                "returns " + type.getSimpleName() + ", whose end cannot be observed",
                "Add reactor-core (for Kotlin's types also kotlinx-coroutines-reactor), and declare a type that"
                        + " Spring's ReactiveAdapterRegistry knows, such as Mono, Flux or Publisher."));
    }

    /** Whether the type or one of its supertypes has one of these names. Their libraries may be absent. */
    static boolean isAny(Class<?> type, List<String> names) {
        return names.contains(type.getName())
                || (type.getSuperclass() != null && isAny(type.getSuperclass(), names))
                || Stream.of(type.getInterfaces()).anyMatch(each -> isAny(each, names));
    }

    /** Whether no work continues after the return. */
    public boolean isOnReturn() {
        return !returned.endsLater();
    }

    /** The kind of the return type. */
    public ReturnKind returned() {
        return returned;
    }

    /** Converts the results, if they are publishers. */
    public PublisherResults publisher() {
        return publisher.orElseThrow();
    }

    /** Whether a skipped call has something to return. */
    public boolean canBeSkipped() {
        return switch (returned) {
            case PRIMITIVE -> false;
            case STAGE, FUTURE -> type.isAssignableFrom(CompletableFuture.class);
            case PUBLISHER -> publisher().canBeEmpty();
            case VALUE, OPTIONAL -> true;
        };
    }

    /** A result that tells of a failure; empty if the type has none, so that the failure must be thrown. */
    Optional<Object> failed(Throwable failure) {
        return (returned == ReturnKind.STAGE || returned == ReturnKind.FUTURE) && canBeSkipped()
                ? Optional.of(CompletableFuture.failedFuture(failure))
                : Optional.empty();
    }

    /**
     * Whether the work of a call that returned this result may continue. Looks at the result, since a method may be
     * declared to return any object.
     *
     * @throws IllegalStateException if it is a publisher, but not declared as one: nobody has subscribed yet
     */
    public boolean continuesAfter(@Nullable Object result) {
        if (result instanceof CompletionStage<?> || result instanceof Future<?>) {
            return true;
        }
        if (type == Object.class && result != null && isAny(result.getClass(), REACTIVE)) {
            throw new IllegalStateException("the method returned a " + result.getClass().getSimpleName()
                    + ", but is declared to return any object. Declare Mono, Flux or Publisher as its return type");
        }
        return false;
    }

    /** Whether the method's type is a stage that is no future, and that no future can replace. */
    boolean isStageWithoutFuture() {
        return returned == ReturnKind.STAGE && type != CompletionStage.class && !Future.class.isAssignableFrom(type);
    }

    /**
     * The result, or a future for it if nobody can cancel it: a {@code minimalCompletionStage()}, or a stage that is no
     * future.
     */
    Object completable(Object result) {
        boolean hasOwnCancel = result instanceof Future<?> && !(result instanceof CompletableFuture<?>);
        return result instanceof CompletionStage<?> stage
                        && !hasOwnCancel
                        && type.isAssignableFrom(CompletableFuture.class)
                ? futureOf(stage)
                : result;
    }

    /** Prefers the stage's own future, through which its work may learn of a cancellation. */
    private static <T> CompletableFuture<T> futureOf(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture();
        } catch (UnsupportedOperationException hasNone) {
            var copy = new CompletableFuture<T>();
            stage.whenComplete((value, failure) -> {
                if (failure == null) {
                    copy.complete(value);
                } else {
                    copy.completeExceptionally(failure);
                }
            });
            return copy;
        }
    }

    /**
     * Calls {@code over} once when the work is over, with its value or its failure. Returns what the caller gets: a
     * dependent stage if the method's type allows it, so that the caller continues after {@code over}.
     *
     * @param threads runs {@code over} when a stage completes
     */
    public Object follow(Object result, Executor threads, BiConsumer<@Nullable Object, @Nullable Throwable> over) {
        if (result instanceof CompletionStage<?> stage) {
            return returned(stage.whenCompleteAsync(over, threads), stage);
        }
        var future = (Future<?>) result;
        if (future.isDone()) {
            await(future, over);
        } else {
            // A plain future calls nobody back.
            Daemons.start("synod-awaits-future", () -> await(future, over));
        }
        return result;
    }

    /**
     * A copy of the dependent stage if the method's type allows it, or else the stage itself. If the caller could
     * complete the dependent stage, as {@code cancel} and {@code orTimeout} do, its action would never run.
     */
    public Object returned(CompletionStage<?> dependent, CompletionStage<?> stage) {
        return type.isInstance(dependent) ? dependent.thenApply(value -> value) : stage;
    }

    private static void await(Future<?> future, BiConsumer<@Nullable Object, @Nullable Throwable> over) {
        Object value;
        try {
            value = future.get();
        } catch (ExecutionException e) {
            over.accept(null, e.getCause());
            return;
        } catch (CancellationException | InterruptedException e) {
            over.accept(null, e);
            return;
        } catch (RuntimeException | Error unreadable) { // for example, if the message of its failure throws
            if (!future.isDone()) {
                throw unreadable;
            }
            over.accept(null, unreadable);
            return;
        }
        over.accept(value, null);
    }
}
