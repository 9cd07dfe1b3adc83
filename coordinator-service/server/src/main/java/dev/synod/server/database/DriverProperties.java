package dev.synod.server.database;

import java.time.Duration;
import java.util.Properties;

/** What the journal and the archive both set in PostgreSQL's driver. */
public final class DriverProperties {

    static final String PREPARE_THRESHOLD = "prepareThreshold";

    private DriverProperties() {}

    /** Returns new properties, to which the caller may add. The driver counts both timeouts in whole seconds. */
    public static Properties of(Duration connectTimeout, Duration answerTimeout) {
        var properties = new Properties();
        properties.setProperty("connectTimeout", Long.toString(connectTimeout.toSeconds()));
        properties.setProperty("loginTimeout", Long.toString(connectTimeout.toSeconds()));
        properties.setProperty("socketTimeout", Long.toString(answerTimeout.toSeconds()));
        properties.setProperty("tcpKeepAlive", "true");
        properties.setProperty("logServerErrorDetail", "false"); // keeps the data of events out of the log
        properties.setProperty(PREPARE_THRESHOLD, "0"); // there may be a pooler: see PostgresSettings
        return properties;
    }
}
