package dev.synod.api;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an instant as people type it: any date and time of day that, with its offset or zone, names exactly one. */
public final class InstantText {

    private static final String EXAMPLE = "such as 2026-01-01T12:00:00Z or 2026-01-01 13:00+01:00";

    /** In a query, the plus of an offset arrives as a space unless it is encoded. */
    private static final Pattern FORM = Pattern.compile(
            "(?<year>\\d{4})-?(?<month>\\d\\d)-?(?<day>\\d\\d)"
                    + "(?:[T ](?<hour>\\d\\d|\\d(?=:))"
                    + "(?::?(?<minute>\\d\\d)(?::?(?<second>\\d\\d)(?:[.,](?<part>\\d{1,9}))?)?)?"
                    + "(?: ?(?<utc>Z|UTC|GMT))?"
                    + "(?: ?(?<sign>[-+]| (?=\\d\\d:?\\d\\d))(?<hours>\\d\\d?)(?::?(?<minutes>\\d\\d))?)?"
                    + "(?: ?\\[(?<zone>[^\\]]{1,50})]| (?<region>[A-Z]{1,20}/\\S{1,40}))?)?",
            Pattern.CASE_INSENSITIVE);

    private InstantText() {}

    /**
     * Returns the instant that a text names.
     *
     * @throws IllegalArgumentException if it names none, or several; the message says why
     */
    public static Instant parse(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException otherForm) {
            var parts = FORM.matcher(text.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException("must be a date and a time with an offset, " + EXAMPLE, otherForm);
            }
            try {
                return of(parts);
            } catch (DateTimeException outOfRange) {
                throw new IllegalArgumentException("is no time: " + outOfRange.getMessage(), outOfRange);
            }
        }
    }

    private static Instant of(Matcher parts) {
        if (parts.group("hour") == null) {
            throw new IllegalArgumentException("has no time of day. Add it with an offset, " + EXAMPLE);
        }
        var nanos = (Objects.requireNonNullElse(parts.group("part"), "") + "000000000").substring(0, 9);
        var local = LocalDate.of(number(parts, "year"), number(parts, "month"), number(parts, "day"))
                .atTime(number(parts, "hour"), number(parts, "minute"), number(parts, "second"))
                .withNano(Integer.parseInt(nanos));
        var offset = offset(parts);
        var zone = Optional.ofNullable(parts.group("zone"))
                .or(() -> Optional.ofNullable(parts.group("region")))
                .map(InstantText::zone);
        if (zone.isPresent()) {
            return in(zone.get(), local, offset);
        }
        return local.toInstant(offset.orElseThrow(() -> new IllegalArgumentException(
                "has no offset, so it is another instant in each zone. Add Z for UTC, or an offset such as +01:00")));
    }

    private static Optional<ZoneOffset> offset(Matcher parts) {
        if (parts.group("sign") == null) {
            return Optional.ofNullable(parts.group("utc")).map(any -> ZoneOffset.UTC);
        }
        int sign = parts.group("sign").equals("-") ? -1 : 1;
        return Optional.of(ZoneOffset.ofHoursMinutes(sign * number(parts, "hours"), sign * number(parts, "minutes")));
    }

    private static ZoneId zone(String name) {
        return ZoneId.of(ZoneId.getAvailableZoneIds().stream().filter(name::equalsIgnoreCase).findAny().orElse(name));
    }

    /** UTC with a zone is the instant in UTC: the zone then only says how to show it. */
    private static Instant in(ZoneId zone, LocalDateTime local, Optional<ZoneOffset> offset) {
        var valid = zone.getRules().getValidOffsets(local);
        if (offset.isPresent() && !valid.contains(offset.get()) && !offset.get().equals(ZoneOffset.UTC)) {
            throw new IllegalArgumentException("has an offset that " + zone + " does not have at that time");
        }
        if (offset.isEmpty() && valid.size() != 1) {
            throw new IllegalArgumentException("is a time that the clocks of " + zone
                    + (valid.isEmpty() ? " skip" : " show twice") + ". Give an offset instead of the zone");
        }
        return local.toInstant(offset.orElseGet(() -> valid.get(0)));
    }

    private static int number(Matcher parts, String name) {
        return Integer.parseInt(Objects.requireNonNullElse(parts.group(name), "0"));
    }
}
