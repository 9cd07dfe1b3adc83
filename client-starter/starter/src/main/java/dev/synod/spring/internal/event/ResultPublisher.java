package dev.synod.spring.internal.event;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.spring.internal.call.NameTemplate;
import dev.synod.spring.internal.transaction.TransactionEnd;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.DirectFieldAccessor;

/**
 * Publishes the results of one method as events.
 *
 * @param topic uses the arguments
 * @param key uses the arguments and the result
 */
record ResultPublisher(
        Supplier<Events> events, OutboxPort outbox, NameTemplate topic, String type, Optional<NameTemplate> key) {

    private static final Logger LOG = LoggerFactory.getLogger(ResultPublisher.class);

    /**
     * Begins a call with these arguments.
     *
     * @throws IllegalArgumentException if they produce no valid topic
     */
    Call begin(@Nullable Object[] arguments) {
        return new Call(this, topic.of(arguments), key.map(template -> template.ofResults(arguments.clone())));
    }

    /** One call of the method. */
    static final class Call {

        private final ResultPublisher how;
        private final String topic;
        private final Optional<Function<Object, String>> keys;

        private Call(ResultPublisher how, String topic, Optional<Function<Object, String>> keys) {
            this.how = how;
            this.topic = topic;
            this.keys = keys;
        }

        /** Call this before the work. Throws if the thread's transaction could commit without its event. */
        void requireOutbox() {
            if (TransactionEnd.isWriting() && !how.outbox().isInTransaction()) {
                requireLossAccepted();
            }
        }

        /** The same for a transaction that is known to have no outbox. */
        void requireLossAccepted() {
            if (!how.outbox().acceptsLoss()) {
                throw new IllegalStateException("the event " + this + " belongs to a transaction without an outbox, so"
                        + " it would be lost if the instance dies or Synod is away after the commit. Use a JDBC or JPA"
                        + " transaction that is not JTA's, or accept that loss with " + OutboxPort.ENABLED + "=false");
            }
        }

        /** Publishes the result, after the commit if there is a transaction. Ignores null and empty Optionals. */
        void tell(@Nullable Object result) {
            publication(result).ifPresent(this::publishAfterCommit);
        }

        /** Throws if the result gives no valid event. Call it before the commit, so that the work is rolled back. */
        private Optional<Publication> publication(@Nullable Object result) {
            var value = result == null ? null : valueOf(result);
            if (value == null) {
                return Optional.empty();
            }
            var key = keys.map(ofResult -> ofResult.apply(value)).filter(text -> !text.isEmpty());
            return Optional.of(new Publication(how.type(), key, value));
        }

        /** Kotlin's types are known by name, because they may not be on the class path. */
        private static @Nullable Object valueOf(Object result) {
            if (result instanceof Optional<?> optional) {
                return optional.orElse(null);
            }
            var value = result.getClass().getName().equals("kotlin.Result")
                    ? new DirectFieldAccessor(result).getPropertyValue("value")
                    : result;
            return value == null || value.getClass().getName().equals("kotlin.Result$Failure") ? null : value;
        }

        private void publishAfterCommit(Publication publication) {
            if (how.outbox().add(topic, publication)) {
                return;
            }
            var known = CausalContextHolder.current(); // a listener's context ends before its transaction
            TransactionEnd.afterCommit(new Runnable() {
                @Override
                public void run() {
                    CausalContextHolder.learn(known);
                    publish(publication);
                }

                @Override
                public String toString() {
                    return Call.this.toString();
                }
            });
        }

        /** The work is done, so its event is due even in an interrupted thread, whose connection would close. */
        private void publish(Publication publication) {
            boolean wasInterrupted = Thread.interrupted();
            try {
                if (!how.outbox().publish(topic, publication)) {
                    how.events().get().publish(topic, publication);
                }
            } finally {
                if (wasInterrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        @Override
        public String toString() {
            return how.type() + " in " + topic;
        }

        /**
         * Makes the event now, and returns a task that publishes it as {@link #tell} does. The task may run in another
         * thread than the call's: {@code known} is the call's causal context.
         */
        Runnable prepare(CausalContext known, @Nullable Object result) {
            Optional<Publication> publication;
            try {
                publication = publication(result);
            } catch (RuntimeException e) { // it fails a stage, which the caller may ignore
                LOG.error("the event {} is not published: {}", this, e.getMessage());
                throw e;
            }
            return () -> CausalContextHolder.runWith(
                    known.merge(CausalContextHolder.current()), () -> publication.ifPresent(this::publishAfterCommit));
        }
    }
}
