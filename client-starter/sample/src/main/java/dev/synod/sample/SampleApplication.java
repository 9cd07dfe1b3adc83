package dev.synod.sample;

import java.io.IOException;
import java.security.Security;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import org.h2.tools.Server;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A shop with several instances: it takes orders, pays sellers, sends reminders and writes reports. */
@SpringBootApplication
@EnableScheduling
public class SampleApplication {

    /**
     * Runs the application. With the arguments {@code database PORT}, runs a database for several instances instead.
     */
    public static void main(String[] arguments) throws Exception {
        // A coordinator that is replaced gets a new address. Java would keep the old one for longer than a session.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        ParentWatch.startIfAsked();
        if (arguments.length == 2 && arguments[0].equals("database")) {
            SharedDatabase.run(arguments[1]);
        } else {
            SpringApplication.run(SampleApplication.class, arguments);
        }
    }

    /** Ends this process when its standard input is closed, if the parent process has requested that. */
    static final class ParentWatch {

        private ParentWatch() {}

        static void startIfAsked() {
            if (Boolean.getBoolean("dev.synod.end-with-standard-input")) {
                var watch = new Thread(ParentWatch::watch, "parent");
                watch.setDaemon(true);
                watch.start();
            }
        }

        private static void watch() {
            try {
                while (System.in.read() >= 0) {
                    // Ignore the input; only its end matters.
                }
            } catch (IOException gone) {
                // Same as the end of the input.
            }
            System.exit(0);
        }
    }

    /** An H2 database in memory for several instances on one machine. It lives as long as this process. */
    static final class SharedDatabase {

        private SharedDatabase() {}

        static void run(String port) throws SQLException, InterruptedException {
            System.setProperty("h2.bindAddress", "127.0.0.1"); // it has no password
            var server = Server.createTcpServer("-tcpPort", port, "-ifNotExists").start();
            System.out.println("database: jdbc:h2:tcp://localhost:" + server.getPort() + "/mem:shop;DB_CLOSE_DELAY=-1");
            new CountDownLatch(1).await();
        }
    }
}
