package dev.synod.test.manual;

import dev.synod.client.Elections;
import dev.synod.spring.adapter.SynodLeaderInitiator;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.PropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;

/** The application of the examples. */
@SpringBootApplication
@EnableScheduling
@PropertySource("classpath:dev/synod/test/manual/bank.properties")
class Bank {

    @Bean
    SynodLeaderInitiator pollers(Elections elections, ApplicationEventPublisher events) {
        return new SynodLeaderInitiator(elections, "pollers", events);
    }
}
