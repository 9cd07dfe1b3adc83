package dev.synod.spring.database;

import dev.synod.client.Locks;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.CausalListener;
import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** An instance of a small bank that has the starter and a database, and no setting of Synod's. */
record Branch(ConfigurableApplicationContext context) implements AutoCloseable {

    /** Creates the bank's own tables. */
    static JdbcTemplate books(String url) {
        var jdbc = Databases.jdbc(url);
        jdbc.execute("create table account (cents bigint not null)");
        jdbc.execute("insert into account values (0)");
        jdbc.execute("create table credit (balance bigint not null, token bigint not null)");
        jdbc.execute("create table report (firing bigint not null)");
        jdbc.execute("create table heard (balance bigint not null)");
        return jdbc;
    }

    /** @param more components such as {@link Teller} */
    static Branch start(String url, List<Class<?>> more, String... settings) {
        var all = new ArrayList<>(List.of("spring.flyway.enabled=false", "spring.datasource.url=" + url));
        if (url.startsWith("jdbc:h2:") && !url.startsWith("jdbc:h2:mem:")) {
            all.add("synod.client.instances=one"); // the build may run in a container
        }
        all.addAll(List.of(settings));
        return new Branch(new SpringApplicationBuilder(Application.class)
                .sources(more.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties(all.toArray(String[]::new))
                .run());
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    Locks locks() {
        return bean(Locks.class);
    }

    @Override
    public void close() {
        context.close();
    }

    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {}

    record Credited(long balance) {}

    static class Teller {

        private final JdbcTemplate jdbc;

        Teller(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        /** Loses an update if two calls overlap. */
        @DistributedLock(name = "account", waitAtMost = "60s")
        @Transactional
        @Fenced
        @CausalEvent(topic = "credits", type = "credited")
        public Credited credit() {
            long balance = Databases.number(jdbc, "select cents from account") + 1;
            jdbc.update("insert into credit values (?, ?)", balance, CurrentLease.fencingToken());
            jdbc.update("update account set cents = ?", balance);
            return new Credited(balance);
        }

        @ClusterConcurrencyLimit(name = "counter", limit = 1)
        public void serve(Runnable customer) {
            customer.run();
        }

        @LeaderOnly("manager")
        public @Nullable Long term() {
            return CurrentLease.fencingToken();
        }
    }

    static class Reports {

        static final long RATE = 250;

        private final JdbcTemplate jdbc;

        Reports(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @Scheduled(fixedRate = RATE)
        @OncePerCluster("report")
        @Transactional
        @Fenced
        public void write() {
            jdbc.update("insert into report values (?)", CurrentLease.run().firing().toEpochMilli());
        }
    }

    static class Audit {

        private final JdbcTemplate jdbc;

        Audit(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @CausalListener(topic = "credits", name = "audit", types = "credited")
        @Transactional
        public void hear(Credited credited) {
            jdbc.update("insert into heard values (?)", credited.balance());
        }
    }
}
