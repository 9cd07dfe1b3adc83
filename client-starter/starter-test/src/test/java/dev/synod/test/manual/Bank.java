package dev.synod.test.manual;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.PropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;

/** The application of the examples. */
@SpringBootApplication
@EnableScheduling
@PropertySource("classpath:dev/synod/test/manual/bank.properties")
class Bank {}
