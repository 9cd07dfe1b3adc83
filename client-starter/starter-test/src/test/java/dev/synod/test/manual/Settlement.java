package dev.synod.test.manual;

import dev.synod.spring.Fenced;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class Settlement {

    private final JdbcClient jdbc;

    Settlement(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Scheduled(cron = "0 30 1 * * *", zone = "UTC")
    @OncePerCluster(value = "settlement", catchUp = "3d", retries = 5)
    @Transactional
    @Fenced
    public void settle() {
        LocalDate day = LocalDate.ofInstant(CurrentLease.run().firing(), ZoneOffset.UTC).minusDays(1);
        jdbc.sql("insert into settlement (settled_day) values (?)").param(day).update();
    }
}
