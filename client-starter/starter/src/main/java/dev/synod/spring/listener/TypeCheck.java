package dev.synod.spring.listener;

import dev.synod.api.ProblemType;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.SynodException;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a listener without {@code types} from taking one type's data for another's. A mapper ignores unknown fields and
 * leaves missing ones null, so a method for cancellations would be called for each order.
 *
 * <p>Such a listener gets one type: the one that is named like its parameter's class, or else the first whose data has
 * exactly the fields of the class. Two types may have the same fields, so that guess is logged.
 */
final class TypeCheck {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLoop.class);

    private final Listener listener;
    private final Events events;
    private Optional<String> taken = Optional.empty();

    TypeCheck(Listener listener, Events events) {
        this.listener = listener;
        this.events = events;
    }

    /** @throws DeliveryException if the event may be of another type than the parameter is meant for */
    void require(Event event) {
        var parameter = listener.method().dataClass();
        if (!listener.types().isEmpty() || parameter.isEmpty() || taken.equals(Optional.of(event.type()))) {
            return;
        }
        if (event.data() == null && listener.method().takesEvent()) {
            return; // there is nothing to mistake, and the method sees the type
        }
        var name = parameter.get().getSimpleName();
        if (isNamed(event, name)) {
            taken = Optional.of(event.type());
            return;
        }
        // The event before stands for what an earlier reader has taken.
        var other = taken.or(() -> before(event)
                .filter(last -> last.data() != null)
                .filter(last -> isNamed(last, name) || listener.method().misfit(last).isEmpty())
                .map(Event::type));
        if (other.isPresent() && !other.get().equals(event.type())) {
            throw refusal(event, name, "it has taken the type " + other.get() + " for that", Optional.empty());
        }
        var misfit = listener.method().misfit(event);
        if (misfit.isPresent()) {
            throw refusal(event, name, "its data does not fit", misfit);
        }
        taken = Optional.of(event.type());
        LOG.warn("listener {} names no types, and takes events of the type {} for {} because their fields fit. To"
                        + " confirm that, set types = \"{}\" at {}",
                listener.name(), event.type(), name, event.type(), listener.method());
    }

    /** As {@code order.placed} and {@code OrderPlaced}. */
    private static boolean isNamed(Event event, String name) {
        return letters(event.type()).equals(letters(name));
    }

    private static String letters(String text) {
        return text.replaceAll("[^\\p{L}\\p{N}]", "").toLowerCase(Locale.ROOT);
    }

    private Optional<Event> before(Event event) {
        try {
            return event.sequence() > 1 ? events.firstAfter(event.topic(), event.sequence() - 2) : Optional.empty();
        } catch (SynodException.Refused refused) {
            if (refused.type() != ProblemType.TRIMMED) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    private DeliveryException refusal(Event event, String name, String why, Optional<RuntimeException> cause) {
        return new DeliveryException(
                listener.method() + " does not take an event of the type " + event.type() + " for " + name + ": " + why
                        + ". Name the types that it wants: @CausalListener(types = ...)",
                cause.orElse(null));
    }
}
