package dev.synod.service;

import dev.synod.api.DurationText;
import dev.synod.api.HoldRequest;
import dev.synod.api.InstantText;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.Problem.FieldError;
import dev.synod.api.SessionInRequest;
import dev.synod.coordination.Command.OpenSession;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.Texts;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.service.RequestValidation.DurationLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the errors of one request, field by field, so that one answer lists them all.
 *
 * <p>Each reading method returns a value, or records an error. Call {@link #check} before you use the values: it throws
 * if there was any error. Until then an empty Optional can mean an absent field or a wrong one.
 */
public final class RequestValidation {

    private static final String ANONYMOUS = "anonymous";
    private static final int MOST_PERMITS = 1_000_000;
    private static final int LONGEST_KEY = 200;
    private static final Pattern IDEMPOTENCY_KEY = Pattern.compile("[!-~]{1," + LONGEST_KEY + "}");
    private static final Instant FIRST_INSTANT = Instant.parse("0000-01-01T00:00:00Z");
    private static final Instant AFTER_LAST_INSTANT = Instant.parse("+10000-01-01T00:00:00Z");

    private static final String RESERVED = "synod.";

    /** One answer lists at most this many errors. A body may have 300,000 of them. */
    private static final int MAX_ERRORS = 20;

    private final List<FieldError> errors = new ArrayList<>(0);

    /** Records an error, unless {@value #MAX_ERRORS} are recorded already. */
    public void reject(String field, String message) {
        if (errors.size() < MAX_ERRORS) {
            errors.add(new FieldError(field, message));
        }
    }

    /** Returns whether no error has been recorded so far. */
    public boolean isValid() {
        return errors.isEmpty();
    }

    /**
     * Rejects the request if any error was recorded.
     *
     * @throws InvalidRequestException with all recorded errors
     */
    public void check() {
        if (!errors.isEmpty()) {
            throw new InvalidRequestException(errors);
        }
    }

    /** Parses a field. The parser must throw {@link IllegalArgumentException} with a message that helps the user. */
    public <T> Optional<T> read(String field, String text, Function<String, T> reader) {
        try {
            return Optional.of(reader.apply(text));
        } catch (IllegalArgumentException unreadable) {
            reject(field, String.valueOf(unreadable.getMessage()));
            return Optional.empty();
        }
    }

    /** As {@link #read}, for a name that the request may create. Names that begin with "synod." are rejected. */
    public <T> Optional<T> readNew(String field, String text, Function<String, T> reader) {
        if (text.startsWith(RESERVED)) {
            reject(field, "must not begin with \"synod.\", which is reserved for the cluster itself");
            return Optional.empty();
        }
        return read(field, text, reader);
    }

    /** Parses a required field. */
    public <T> Optional<T> readRequired(String field, Optional<String> text, Function<String, T> reader) {
        if (text.isEmpty()) {
            reject(field, "is required");
            return Optional.empty();
        }
        return read(field, text.get(), reader);
    }

    /** Reads a required list. The reader gets each entry with the path to its fields, such as {@code uses[0].}. */
    <T, R> List<R> list(
            String field, Optional<List<@Nullable T>> given, int most, BiFunction<String, T, Optional<R>> reader) {
        var entries = given.orElse(List.of());
        if (given.isEmpty()) {
            reject(field, "is required");
        } else if (entries.size() > most) {
            reject(field, "must have at most " + most + " entries");
        }
        var read = new ArrayList<R>();
        for (int i = 0; i < entries.size(); i++) {
            var entry = entries.get(i);
            if (entry == null) {
                reject(field + "[" + i + "]", "must be an object");
            } else {
                reader.apply(field + "[" + i + "].", entry).ifPresent(read::add);
            }
        }
        return read;
    }

    /** Parses a duration. Returns the default of {@code range} if the field is absent or wrong. */
    public Duration duration(String field, Optional<String> text, DurationLimits range) {
        return text.flatMap(given -> read(field, given, range::read)).orElse(range.normal());
    }

    /** Parses a whole number of at least {@code least}. */
    public Optional<Long> number(String field, Optional<String> text, long least) {
        return text.flatMap(given -> read(field, given, digits -> wholeNumber(digits, least)));
    }

    /** Checks that a number is between 1 and {@code most}. */
    public Optional<Integer> number(String field, int number, int most) {
        if (number < 1 || number > most) {
            reject(field, "must be 1 to " + most);
            return Optional.empty();
        }
        return Optional.of(number);
    }

    /** Records an error if a text is too long or cannot be encoded in UTF-8. */
    public void text(String field, String text, int most) {
        if (text.length() > most && text.codePointCount(0, text.length()) > most) {
            reject(field, "must be at most " + most + " characters");
        } else if (Texts.hasUnpairedSurrogate(text)) {
            reject(field, "must not contain an unpaired surrogate");
        }
    }

    /** As {@link #text}, for a limit that counts UTF-16 code units. */
    void utf16Text(String field, String text, int most) {
        if (text.length() > most) {
            reject(field, "must be at most " + most + " characters; one above U+FFFF, such as an emoji, counts as two");
        } else {
            text(field, text, most);
        }
    }

    private static Long wholeNumber(String digits, long least) {
        if (digits.isEmpty() || digits.length() > 18 || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
            throw new IllegalArgumentException("must be a whole number, with digits only");
        }
        long number = Long.parseLong(digits);
        if (number < least) {
            throw new IllegalArgumentException("must be " + least + " or more");
        }
        return number;
    }

    /**
     * The allowed range of a duration in a request.
     *
     * @param normal the default if the request does not set the duration
     */
    public record DurationLimits(Duration least, Duration most, Duration normal) {

        /** How long a session stays open without a keep-alive. */
        public static final DurationLimits TTL =
                new DurationLimits(Duration.ofSeconds(1), Duration.ofHours(24), Duration.ofSeconds(10));

        /** How long a request waits for a change. */
        public static final DurationLimits WAIT =
                new DurationLimits(Duration.ZERO, Duration.ofSeconds(60), Duration.ZERO);

        /** How long nobody gets a lock after its holder's session has expired. */
        public static final DurationLimits LOCK_DELAY = WAIT;

        /** How long a hold with an end time lasts. */
        public static final DurationLimits KEEP_FOR =
                new DurationLimits(Duration.ZERO, HoldRequest.LONGEST_KEPT, Duration.ZERO);

        Duration read(String text) {
            Duration duration = DurationText.parse(text);
            if (duration.compareTo(least) < 0 || duration.compareTo(most) > 0) {
                throw new IllegalArgumentException("must be " + DurationText.format(least) + " to "
                        + DurationText.format(most) + ", not " + DurationText.format(duration));
            }
            return duration;
        }
    }

    /**
     * Reads the session that a hold or candidate belongs to. A request has exactly one of {@code session}, for an open
     * session, {@code ttl}, for a new session that ends together with the hold or candidate, and {@code open}, for a
     * new session that does not.
     *
     * @param process the process name for the session of {@code ttl}
     */
    Optional<SessionChoice> session(
            Optional<String> session, Optional<String> ttl, Optional<String> process, Optional<SessionInRequest> open) {
        int given = (session.isPresent() ? 1 : 0) + (ttl.isPresent() ? 1 : 0) + (open.isPresent() ? 1 : 0);
        if (given != 1) {
            String message = (given == 0 ? "one" : "only one") + " of session, ttl and open is required";
            Stream.of("session", "ttl", "open").forEach(field -> reject(field, message));
            return Optional.empty();
        }
        if (ttl.isEmpty()) {
            process.ifPresent(name -> reject("process", "is allowed only with ttl"));
        }
        if (open.isPresent()) {
            return open(open.get()).map(opened ->
                    new SessionChoice(new Owner.OwnSession(opened.process(), opened.ttl()), Optional.of(opened)));
        }
        if (session.isPresent()) {
            return read("session", session.get(), SessionId::parse)
                    .map(known -> new SessionChoice(new Owner.InSession(known), Optional.empty()));
        }
        var name = readNew("process", process.orElse(ANONYMOUS), ProcessName::new);
        var lifetime = duration("ttl", ttl, DurationLimits.TTL);
        return name.map(known -> new SessionChoice(new Owner.OwnSession(known, lifetime), Optional.empty()));
    }

    /** Reads a session that a request opens for what it creates. */
    Optional<OpenSession> open(SessionInRequest asked) {
        var key = readRequired("open.key", asked.key(), RequestValidation::idempotencyKey);
        var body = new OpenSessionRequest(asked.process(), asked.ttl(), asked.metadata());
        return SessionService.read("open.", body, key, this);
    }

    /**
     * Reads the mode in which a hold shares its lock.
     *
     * @param place the path to the fields if they are not at the top of the body, such as {@code locks[0].}
     */
    Optional<LockMode> mode(String place, Optional<String> mode, Optional<Integer> permits) {
        String given = mode.orElse("exclusive");
        if (permits.isPresent() != given.equals("permit")) {
            reject(place + "permits", permits.isPresent()
                    ? "is allowed only with mode permit"
                    : "is required with mode permit");
            return Optional.empty();
        }
        return switch (given) {
            case "exclusive" -> Optional.of(LockMode.EXCLUSIVE);
            case "shared" -> Optional.of(LockMode.SHARED);
            case "permit" -> number(place + "permits", permits.orElseThrow(), MOST_PERMITS)
                    .map(LockMode.Permit::new);
            default -> {
                reject(place + "mode", "must be exclusive, shared or permit");
                yield Optional.empty();
            }
        };
    }

    Optional<FencingToken> fencingToken(Optional<String> token) {
        return number("fencingToken", token, 1).map(FencingToken::new);
    }

    /** As {@link #fencingToken}, but records an error if there is no token. */
    Optional<FencingToken> requiredToken(Optional<String> token) {
        if (token.isEmpty()) {
            reject("fencingToken", "is required");
        }
        return fencingToken(token);
    }

    /** Rejects a key that could not be sent in the header {@code Idempotency-Key}. */
    static void checkIdempotencyKey(Optional<String> key) {
        try {
            key.ifPresent(RequestValidation::idempotencyKey);
        } catch (IllegalArgumentException invalid) {
            throw InvalidRequestException.because("Idempotency-Key", String.valueOf(invalid.getMessage()));
        }
    }

    private static String idempotencyKey(String key) {
        if (!IDEMPOTENCY_KEY.matcher(key).matches()) {
            throw new IllegalArgumentException("must be 1 to " + LONGEST_KEY + " visible ASCII characters");
        }
        return key;
    }

    /** @throws IllegalArgumentException if the text is not an instant in the years 0 to 9999 */
    static Instant instant(String text) {
        var instant = InstantText.parse(text);
        if (instant.isBefore(FIRST_INSTANT) || !instant.isBefore(AFTER_LAST_INSTANT)) {
            throw new IllegalArgumentException("must be in the years 0 to 9999");
        }
        return instant;
    }
}
