package dev.synod.spring.internal.dashboard;

import dev.synod.api.event.DeadLetterNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Hides the data of events, as Actuator hides the values of {@code env}. The cluster's own events have no data of the
 * application. Of a dead letter, the error and the names stay.
 */
record EventValues(Show shown, Set<String> roles) {

    private static final String HIDDEN = "******";

    private static final Set<String> OF_LETTERS =
            Set.of(DeadLetterNames.TYPE, DeadLetterNames.DELIVERED, DeadLetterNames.DROPPED);

    private static final Set<String> KEPT = Set.of(
            "listener", "topic", "sequence", "id", "type", "key", "attempts", "error", "dataFollows", "by", "reason");

    static EventValues of(Environment settings) {
        var prefix = "management.endpoint." + DashboardEndpoint.ID;
        var binder = Binder.get(settings);
        return new EventValues(
                binder.bind(prefix + ".show-values", Show.class).orElse(Show.NEVER),
                binder.bind(prefix + ".roles", Bindable.setOf(String.class)).orElse(Set.of()));
    }

    /** Returns an answer as this user may see it. */
    @Nullable Object in(@Nullable Object answer, SecurityContext user) {
        return shown.isShown(user, roles) ? answer : hidden(answer);
    }

    /** Whatever has a field {@code data} is an event, in any answer. */
    private static @Nullable Object hidden(@Nullable Object json) {
        if (json instanceof List<?> elements) {
            return elements.stream().<@Nullable Object>map(EventValues::hidden).toList();
        }
        if (!(json instanceof Map<?, ?> fields)) {
            return json;
        }
        var copy = new LinkedHashMap<Object, @Nullable Object>();
        fields.forEach((name, value) -> copy.put(name, "data".equals(name) ? data(fields, value) : hidden(value)));
        return copy;
    }

    private static @Nullable Object data(Map<?, ?> event, @Nullable Object data) {
        if (data == null || String.valueOf(event.get("topic")).startsWith("synod.")) {
            return data;
        }
        if (!OF_LETTERS.contains(String.valueOf(event.get("type"))) || !(data instanceof Map<?, ?> letter)) {
            return HIDDEN;
        }
        var copy = new LinkedHashMap<Object, @Nullable Object>();
        letter.forEach((name, value) -> copy.put(name, KEPT.contains(String.valueOf(name)) ? value : HIDDEN));
        return copy;
    }
}
