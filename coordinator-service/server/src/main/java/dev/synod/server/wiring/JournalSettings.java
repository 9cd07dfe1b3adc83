package dev.synod.server.wiring;

import dev.synod.server.journal.jpa.DatabaseSettings;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads where the journal is from the settings. */
final class JournalSettings {

    private static final String URL = "synod.journal.url";
    private static final String EXAMPLE = "as in " + DatabaseSettings.POSTGRESQL + "//host:5432/synod";

    private JournalSettings() {}

    /** The journal's database; empty if the journal is in files. */
    static Optional<DatabaseSettings> database(SynodServerProperties.Journal journal) {
        return switch (journal.type()) {
            case "file" -> {
                refuseWhatFilesDoNotNeed(journal);
                yield Optional.empty();
            }
            case "jpa" -> Optional.of(settings(journal));
            default ->
                throw new InvalidServerSettingException("synod.journal.type is '" + journal.type()
                        + "'. Set it to file or jpa, or leave it out for file");
        };
    }

    private static DatabaseSettings settings(SynodServerProperties.Journal journal) {
        var url = journal.url();
        if (url == null || url.isBlank()) {
            throw new InvalidServerSettingException(
                    "synod.journal.type is 'jpa', but " + URL + " is not set. Set it to the database, "
                    + EXAMPLE + ", or leave out the type for a journal in files");
        }
        if (!url.startsWith(DatabaseSettings.POSTGRESQL)) {
            throw new InvalidServerSettingException(
                    URL + " is '" + withoutSecrets(url) + "', but the journal needs PostgreSQL. Set it " + EXAMPLE);
        }
        var onFailover = switch (journal.onFailover()) {
            case "stop" -> DatabaseSettings.OnFailover.STOP;
            case "continue" -> DatabaseSettings.OnFailover.CONTINUE;
            default ->
                throw new InvalidServerSettingException("synod.journal.on-failover is '" + journal.onFailover()
                        + "'. Set it to stop or continue, or leave it out for stop");
        };
        return new DatabaseSettings(
                url, Optional.ofNullable(journal.username()), Optional.ofNullable(journal.password()), onFailover);
    }

    /**
     * Refuses database settings for a journal in files: the operator would notice too late that they have no effect.
     */
    private static void refuseWhatFilesDoNotNeed(SynodServerProperties.Journal journal) {
        if (Stream.of(Optional.ofNullable(journal.url()), Optional.ofNullable(journal.username()))
                .anyMatch(Optional::isPresent)) {
            throw new InvalidServerSettingException(
                    "a database for the journal is set, but synod.journal.type is 'file'."
                    + " Set it to jpa, or leave out " + URL + " and synod.journal.username");
        }
    }

    /** A database's URL without user and parameters, which may contain a password. */
    static String withoutSecrets(String url) {
        return url.split("[?;]", 2)[0].replaceFirst("//.*@", "//");
    }
}
