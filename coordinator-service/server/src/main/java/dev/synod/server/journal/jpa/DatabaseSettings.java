package dev.synod.server.journal.jpa;

import java.util.Optional;

/**
 * The database that holds a journal.
 *
 * @param url {@code synod.journal.url}, as in {@code jdbc:postgresql://host:5432/synod}
 * @param username {@code synod.journal.username}
 * @param password {@code synod.journal.password}
 * @param onFailover {@code synod.journal.on-failover}
 */
public record DatabaseSettings(
        String url, Optional<String> username, Optional<String> password, OnFailover onFailover) {

    /** Prefix of every URL that this journal can use. */
    public static final String POSTGRESQL = "jdbc:postgresql:";

    public DatabaseSettings {
        if (!url.startsWith(POSTGRESQL)) {
            throw new IllegalArgumentException("the URL of a journal's database begins with " + POSTGRESQL);
        }
    }

    /** Creates the settings of a node that does not start after a failover. */
    public DatabaseSettings(String url, Optional<String> username, Optional<String> password) {
        this(url, username, password, OnFailover.STOP);
    }

    /** What a node does at its start if a standby was promoted since the last one. */
    public enum OnFailover {
        STOP,
        CONTINUE
    }

    /** The URL without parameters, which may contain a password. */
    public String shownUrl() {
        int parameters = url.indexOf('?');
        return parameters < 0 ? url : url.substring(0, parameters);
    }

    @Override
    public String toString() {
        return shownUrl();
    }
}
