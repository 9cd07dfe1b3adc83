package dev.synod.spring.outbox;

import static java.util.Objects.requireNonNull;

import dev.synod.spring.CausalEvent;
import dev.synod.spring.CausalListener;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** An application that books on accounts, or listens to the bookings. */
@EnableAutoConfiguration
final class Bank {

    static final String TOPIC = "bookings";
    static final String STARTED = "the bank is open";
    static final int ACCOUNTS = 50;

    private static final int THREADS = 3;

    private Bank() {}

    /** @param version of the account. The booking with the version before is its cause */
    record Booked(long id, int account, int version) {}

    /** With the role, the database's URL, and the coordinators' addresses. */
    public static void main(String[] arguments) {
        boolean publishes = arguments[0].equals("publisher");
        var context = start(publishes ? Teller.class : Auditor.class, arguments[1], arguments[2]);
        for (int i = 0; publishes && i < THREADS; i++) {
            new Thread(() -> work(context)).start();
        }
        System.out.println(STARTED);
    }

    static ConfigurableApplicationContext start(Class<?> role, String database, String coordinators) {
        return new SpringApplicationBuilder(Bank.class, role)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.main.keep-alive=true",
                        "spring.datasource.url=" + database,
                        "spring.datasource.username=postgres",
                        "spring.datasource.password=postgres",
                        "spring.datasource.hikari.maximum-pool-size=" + THREADS,
                        "synod.client.endpoints=" + coordinators,
                        "synod.client.ttl=5s",
                        "synod.client.listener.cursor=database",
                        "synod.client.cursor.initialize=always",
                        "synod.client.outbox.initialize=always")
                .run();
    }

    /** Takes numbers for as long as the test allows. Any other failure than the intended one ends the process. */
    private static void work(ConfigurableApplicationContext context) {
        var jdbc = context.getBean(JdbcTemplate.class);
        while (context.isActive()) {
            List<Long> next = jdbc.query(
                    "update quota set taken = taken + 1 where taken < allowed returning taken",
                    (row, number) -> row.getLong(1));
            try {
                next.forEach(context.getBean(Teller.class)::book);
            } catch (Declined intended) {
                continue;
            } catch (RuntimeException failed) {
                System.out.println("a booking failed: " + failed);
                Runtime.getRuntime().halt(1);
            }
            LockSupport.parkNanos(next.isEmpty() ? TimeUnit.MILLISECONDS.toNanos(100) : 0);
        }
    }

    static class Teller {

        private final JdbcTemplate jdbc;

        Teller(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        /** Each tenth is rolled back when its event is in the outbox. */
        @Transactional
        @CausalEvent(topic = TOPIC, type = "booked")
        public Booked book(long id) {
            int account = Math.floorMod(Long.hashCode(id * 0x9E3779B97F4A7C15L), ACCOUNTS);
            var update = "update account set version = version + 1 where id = ? returning version";
            int version = requireNonNull(jdbc.queryForObject(update, Integer.class, account));
            jdbc.update("insert into booking values (?)", id);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    if (id % 10 == 0) {
                        throw new Declined();
                    }
                }
            });
            return new Booked(id, account, version);
        }
    }

    static class Auditor {

        private final JdbcTemplate jdbc;

        Auditor(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @CausalListener(topic = TOPIC, name = "ledger")
        public void post(Booked booked) {
            apply("ledger", booked);
        }

        @CausalListener(topic = TOPIC, name = "statements")
        public void print(Booked booked) {
            apply("statements", booked);
        }

        private void apply(String listener, Booked booked) {
            jdbc.update("insert into applied (listener, id) values (?, ?)", listener, booked.id());
        }
    }

    private static final class Declined extends RuntimeException {

        private static final long serialVersionUID = 1;
    }
}
