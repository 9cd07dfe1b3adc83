package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.SynodClient;
import dev.synod.spring.boot.SynodAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class EmbeddedInCloudTest {

    /** The jobs of a CI often run in pods. */
    @Test
    void withTheTestKitEmbeddedModeStartsOnACloudPlatform() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class, AopAutoConfiguration.class))
                .withPropertyValues("synod.client.mode=embedded", "spring.main.cloud-platform=kubernetes")
                .run(context -> assertThat(context).hasSingleBean(SynodClient.class));
    }
}
