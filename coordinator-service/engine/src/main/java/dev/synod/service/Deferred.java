package dev.synod.service;

import dev.synod.node.port.Answer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A value for which a request may still have to wait. A thread that may block calls {@link #await}. An event loop goes
 * from one {@link Step} to the next instead, so that a frequent request needs no thread of its own.
 *
 * <p>Either way it must be taken to its end, and only once: a step may give back what an earlier one has taken.
 */
public sealed interface Deferred<T> {

    /** Nothing is left to do. */
    record Ready<T>(T value) implements Deferred<T> {}

    /**
     * What is left to do.
     *
     * @param answer what the request waits for
     * @param isShort whether the answer is there, and {@code next} would now take only microseconds
     * @param next goes on; it may block unless {@code isShort}
     */
    record Step<T>(CompletableFuture<?> answer, BooleanSupplier isShort, Supplier<Deferred<T>> next)
            implements Deferred<T> {}

    /**
     * Goes on when the node has answered.
     *
     * @param isShort whether {@code next} is short if that is the node's answer. After a failure it never is
     */
    static <A, T> Deferred<T> after(
            CompletableFuture<Answer<A>> answer, Predicate<A> isShort, Supplier<Deferred<T>> next) {
        return new Step<>(
                answer,
                () -> answer.state() == Future.State.SUCCESS
                        && answer.resultNow() instanceof Answer.Done<A> done
                        && isShort.test(done.value()),
                next);
    }

    /** Leaves all the work to a thread that may block. */
    static <T> Deferred<T> blocking(Supplier<T> work) {
        return new Step<>(CompletableFuture.completedFuture(work), () -> false, () -> new Ready<>(work.get()));
    }

    /** Takes all steps in this thread. */
    default T await() {
        var left = this;
        while (left instanceof Step<T> step) {
            left = step.next().get();
        }
        return ((Ready<T>) left).value();
    }

    /** Goes on with the value. {@code rest} is a part of the last step, so it must be short whenever that is. */
    default <R> Deferred<R> then(Function<T, Deferred<R>> rest) {
        return switch (this) {
            case Ready<T>(var value) -> rest.apply(value);
            case Step<T> step -> new Step<>(step.answer(), step.isShort(), () -> step.next().get().then(rest));
        };
    }

    /** As {@link #then}, with no further step. */
    default <R> Deferred<R> map(Function<T, R> mapper) {
        return then(value -> new Ready<>(mapper.apply(value)));
    }
}
