package dev.synod.spring.fence;

import dev.synod.spring.Fenced;
import dev.synod.spring.Jobs;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodFenceAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A job that adds a row to the table {@code settlement}, and an application that has it. */
class Settlement {

    /** The exit code of a process that has halted after its commit. */
    static final int HALTED = 37;

    private static final String HALTS = "settlement.halts";

    private final JdbcTemplate jdbc;

    Settlement(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /** With the database's and the coordinator's address: runs the job, and halts between its commit and its report. */
    public static void main(String[] arguments) {
        System.setProperty(HALTS, "true");
        start(arguments[0], arguments[1]).getBean(Jobs.class).runNow("settlement");
    }

    @Scheduled(cron = Scheduled.CRON_DISABLED)
    @OncePerCluster("settlement")
    @Transactional
    @Fenced
    public void settle() {
        jdbc.update("insert into settlement values (?)", CurrentLease.run().firing().toString());
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                if (Boolean.getBoolean(HALTS)) {
                    Runtime.getRuntime().halt(HALTED);
                }
            }
        });
    }

    static ConfigurableApplicationContext start(String database, String coordinator) {
        return new SpringApplicationBuilder(Application.class)
                .properties(
                        "spring.main.web-application-type=none",
                        "spring.datasource.url=" + database,
                        "spring.datasource.username=postgres",
                        "synod.client.endpoints=" + coordinator,
                        "synod.client.start=required",
                        "synod.client.ttl=3s",
                        "synod.client.fence.initialize=always")
                .run();
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        AopAutoConfiguration.class,
        DataSourceAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        TransactionAutoConfiguration.class,
        SynodFenceAutoConfiguration.class,
        SynodAutoConfiguration.class
    })
    @Import(Settlement.class)
    static class Application {}
}
