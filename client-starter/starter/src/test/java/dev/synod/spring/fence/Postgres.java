package dev.synod.spring.fence;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.synod.testreport.PostgresServer;
import dev.synod.testreport.PostgresServer.Durability;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The PostgreSQL that all tests of a JVM share. */
public final class Postgres {

    static {
        // They tell at length what nobody asked; what matters they throw.
        ((Logger) LoggerFactory.getLogger("org.testcontainers")).setLevel(Level.OFF);
        ((Logger) LoggerFactory.getLogger("io.zonky")).setLevel(Level.OFF);
    }

    private static final PostgresServer SERVER = PostgresServer.start(Durability.NONE);

    private Postgres() {}

    public static String url() {
        return SERVER.url();
    }

    public static DataSource shared() {
        return new DriverManagerDataSource(url(), "postgres", "postgres");
    }
}
