package dev.synod.bench.shop;

import dev.synod.spring.DistributedLock;
import java.lang.management.ManagementFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** A web application with a database. Without the starter on the class path, the JVM ignores Synod's annotation. */
@SpringBootApplication
public class TimedShop {

    /** The application's only bean. */
    @Service
    public static class Till {

        private final JdbcTemplate jdbc;

        Till(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @DistributedLock("account:#{#id}")
        @Transactional
        public void deposit(int id) {
            jdbc.update("update account set balance = balance + 1 where id = ?", id);
        }
    }

    /** Prints the ms until it is ready, and until its first call has ended; its ms of processor time; its classes. */
    public static void main(String[] arguments) {
        var jvm = ManagementFactory.getRuntimeMXBean();
        try (var context = SpringApplication.run(TimedShop.class, arguments)) {
            long ready = jvm.getUptime();
            context.getBean(Till.class).deposit(0);
            long called = jvm.getUptime();
            long used = ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
            int classes = ManagementFactory.getClassLoadingMXBean().getLoadedClassCount();
            System.out.println(ready + " " + called + " " + used + " " + classes);
        }
    }
}
