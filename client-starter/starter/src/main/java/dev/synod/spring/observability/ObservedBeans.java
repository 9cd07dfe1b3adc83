package dev.synod.spring.observability;

import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.internal.SessionEvents;
import dev.synod.client.internal.SessionLocks;
import dev.synod.client.internal.SessionRuns;
import dev.synod.spring.internal.transaction.TransactionalLocks;
import dev.synod.spring.listener.CausalCursor;
import dev.synod.spring.listener.Deliveries;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Wraps the starter's own beans in observed ones. The application's beans are left unchanged. */
record ObservedBeans(Observations observations) implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof TransactionalLocks locks) {
            return locks.behind(
                    behind -> behind instanceof SessionLocks own ? new ObservedLocks(own, observations) : behind);
        }
        if (bean instanceof SessionRuns runs) {
            return new ObservedRuns(runs, observations);
        }
        return bean instanceof SessionEvents events ? new ObservedEvents(events, observations) : bean;
    }

    /** Observes each call of a listener's method. */
    record ObservedDeliveries(Observations observations) implements Deliveries {

        @Override
        public void deliver(CausalCursor.Reader reader, Event event, Runnable call) {
            var about = observations.of(SynodObservation.DELIVERY)
                    .with(SynodKey.LISTENER, reader.name())
                    .with(SynodKey.NAME, event.topic())
                    .with(SynodKey.EVENT, event.id())
                    .with(SynodKey.FENCING_TOKEN, reader.fencingToken());
            observations.observe(about, context -> {
                call.run();
                return context.with(SynodOutcome.DELIVERED);
            });
        }
    }

    /** Observes publishing. Reading is not observed: it mostly waits for other processes. */
    record ObservedEvents(Events events, Observations observations) implements Events {

        @Override
        public Event publish(String topic, Publication publication) {
            return observed(topic, publication, () -> events.publish(topic, publication));
        }

        @Override
        public Event publish(String topic, Publication publication, String idempotencyKey) {
            return observed(topic, publication, () -> events.publish(topic, publication, idempotencyKey));
        }

        private Event observed(String topic, Publication publication, Supplier<Event> publishing) {
            var about = observations.of(SynodObservation.PUBLICATION)
                    .with(SynodKey.TYPE, publication.type())
                    .with(SynodKey.NAME, topic);
            return observations.observe(about, context -> {
                var published = publishing.get();
                context.with(SynodKey.EVENT, published.id()).with(SynodOutcome.PUBLISHED);
                return published;
            });
        }

        @Override
        public Optional<Event> firstAfter(String topic, long sequence) {
            return events.firstAfter(topic, sequence);
        }

        @Override
        public List<Event> after(String topic, long sequence, Duration wait) {
            return events.after(topic, sequence, wait);
        }
    }
}
