package dev.synod.client.rest;

import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.clock.CausalContext;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Writes the request for a lock and reads its answer, without Jackson's data binding. That is so much code that an
 * application's JVM needs many seconds of load to compile it.
 */
final class HoldJson {

    /** A time as Synod writes it, with a 0 for each digit. The fraction may be shorter, or missing. */
    private static final String TIME = "0000-00-00T00:00:00.000000000";

    private static final int FRACTION = TIME.indexOf('.');

    private HoldJson() {}

    /** @param others writes any other value as JSON */
    static String text(HoldRequest request, Function<Object, String> others) {
        var json = new StringBuilder(128).append('{');
        addText("session", request.session(), json);
        addText("ttl", request.ttl(), json);
        addText("process", request.process(), json);
        addText("mode", request.mode(), json);
        request.permits().ifPresent(permits -> name("permits", json).append(permits));
        addText("lockDelay", request.lockDelay(), json);
        addText("wait", request.waitAtMost(), json);
        addText("keepFor", request.keepFor(), json);
        request.queue().ifPresent(queue -> name("queue", json).append(queue));
        request.open().ifPresent(open -> name("open", json).append(others.apply(open)));
        return json.append('}').toString();
    }

    private static void addText(String name, Optional<String> text, StringBuilder json) {
        if (text.isPresent()) {
            JsonStringEncoder.getInstance().quoteAsString(text.get(), name(name, json).append('"'));
            json.append('"');
        }
    }

    private static StringBuilder name(String name, StringBuilder json) {
        return json.append(json.length() > 1 ? ",\"" : "\"").append(name).append("\":");
    }

    /** @throws RuntimeException if the JSON is not a hold. Its message may quote the JSON */
    static Hold read(JsonParser in) {
        var fields = new Fields();
        in.nextToken();
        for (var name = in.nextName(); name != null; name = in.nextName()) {
            if (in.nextToken() != JsonToken.VALUE_NULL) {
                fields.read(name, in);
            }
            in.skipChildren();
        }
        return fields.hold();
    }

    /** The fields that have been read. */
    private static final class Fields {

        private @Nullable String lock;
        private @Nullable String hold;
        private @Nullable String session;
        private @Nullable String mode;
        private Hold.@Nullable State state;
        private Optional<Long> fencingToken = Optional.empty();
        private Optional<Long> grantedPosition = Optional.empty();
        private Optional<Instant> grantedAt = Optional.empty();
        private Optional<Integer> queuePosition = Optional.empty();
        private Optional<CausalContext> context = Optional.empty();
        private Optional<Instant> keptUntil = Optional.empty();
        private Optional<Boolean> released = Optional.empty();

        void read(String name, JsonParser in) {
            switch (name) {
                case "lock" -> lock = in.getString();
                case "hold" -> hold = in.getString();
                case "session" -> session = in.getString();
                case "mode" -> mode = in.getString();
                case "state" -> state = Hold.State.valueOf(in.getString());
                case "fencingToken" -> fencingToken = Optional.of(in.getLongValue());
                case "grantedPosition" -> grantedPosition = Optional.of(in.getLongValue());
                case "grantedAt" -> grantedAt = Optional.of(instant(in.getString()));
                case "queuePosition" -> queuePosition = Optional.of(in.getIntValue());
                case "context" -> context = Optional.of(CausalContext.parse(in.getString()));
                case "keptUntil" -> keptUntil = Optional.of(instant(in.getString()));
                case "released" -> released = Optional.of(in.getBooleanValue());
                default -> {} // a field of a newer server
            }
        }

        Hold hold() {
            return new Hold(
                    Objects.requireNonNull(lock),
                    Objects.requireNonNull(hold),
                    Objects.requireNonNull(session),
                    Objects.requireNonNull(mode),
                    Objects.requireNonNull(state),
                    fencingToken,
                    grantedPosition,
                    grantedAt,
                    queuePosition,
                    context,
                    keptUntil,
                    released);
        }
    }

    /** As {@link Instant#parse}, which is left the unusual times. */
    private static Instant instant(String text) {
        int end = text.length() - 1;
        boolean isUsual = end >= FRACTION && end <= TIME.length() && text.charAt(end) == 'Z';
        for (int i = 0; isUsual && i < end; i++) {
            char found = text.charAt(i);
            isUsual = TIME.charAt(i) == (found >= '0' && found <= '9' ? '0' : found);
        }
        if (!isUsual) {
            return Instant.parse(text);
        }
        int nanos = 0;
        for (int i = FRACTION + 1; i < TIME.length(); i++) {
            nanos = 10 * nanos + (i < end ? text.charAt(i) - '0' : 0);
        }
        long day = LocalDate.of(100 * pair(text, 0) + pair(text, 2), pair(text, 5), pair(text, 8)).toEpochDay();
        int second = LocalTime.of(pair(text, 11), pair(text, 14), pair(text, 17)).toSecondOfDay();
        return Instant.ofEpochSecond(86_400 * day + second, nanos);
    }

    private static int pair(String digits, int at) {
        return 10 * (digits.charAt(at) - '0') + (digits.charAt(at + 1) - '0');
    }
}
