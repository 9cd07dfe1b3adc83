package dev.synod.spring.database;

import dev.synod.paxos.FeatureLevel;
import dev.synod.sharedlog.ReplicaSettings;
import dev.synod.spring.boot.InvalidSettingException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.stream.IntStream;
import org.springframework.boot.context.properties.bind.Binder;

/** Reads the settings of the log: how to log in, its feature level, and that it was restored. */
final class LogSettings {

    private static final String LEVEL = "synod.client.database.level";
    private static final String RESTORED = "synod.client.database.restored-at";

    private LogSettings() {}

    static ReplicaSettings read(Binder binder, ReplicaSettings standard) {
        var raising = text(binder, LEVEL).map(LogSettings::level).map(standard::withLevel).orElse(standard);
        return text(binder, RESTORED).map(LogSettings::time).map(raising::restoredAt).orElse(raising);
    }

    /** A password may be empty, or have spaces at its ends. */
    static OwnConnections.Login login(Binder binder) {
        return new OwnConnections.Login(
                text(binder, "synod.client.database.url"),
                text(binder, "synod.client.database.username"),
                Optional.ofNullable(binder.bind("synod.client.database.password", String.class).orElse(null)));
    }

    private static Optional<String> text(Binder binder, String name) {
        return Optional.ofNullable(binder.bind(name, String.class).orElse(null))
                .map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    private static int level(String text) {
        return IntStream.rangeClosed(FeatureLevel.LEVEL_12, FeatureLevel.NEWEST)
                .filter(level -> text.equals(String.valueOf(level)))
                .findFirst()
                .orElseThrow(() -> new InvalidSettingException(
                        LEVEL + " is " + text + ", which is no feature level of this release",
                        "Set it to " + FeatureLevel.NEWEST + ", or remove it."));
    }

    /** A time to come would act at each start until then. */
    private static Instant time(String text) {
        var remedy = "Set it to a time after the backup was taken, with its zone, such as " + Instant.now() + ".";
        try {
            var time = OffsetDateTime.parse(text.replaceFirst(" ", "T").replace(" ", "")).toInstant();
            if (time.isAfter(Instant.now()) || time.getEpochSecond() < 0) {
                throw new InvalidSettingException(
                        RESTORED + " is " + text + ", which is in the future or before 1970", remedy);
            }
            return time;
        } catch (DateTimeParseException noInstant) {
            throw new InvalidSettingException(RESTORED + " is " + text + ", which names no instant", remedy);
        }
    }
}
