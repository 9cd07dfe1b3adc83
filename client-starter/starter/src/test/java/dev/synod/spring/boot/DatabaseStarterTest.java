package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Does an application that cannot have the mode {@code database} learn why? */
class DatabaseStarterTest {

    @Test
    void theModeNeedsItsStarter() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(SynodAutoConfiguration.class))
                .withPropertyValues("synod.client.mode=database")
                .run(context -> assertThat(context).getFailure().rootCause().isInstanceOfSatisfying(
                        InvalidSettingException.class,
                        invalid -> assertThat(invalid.remedy()).contains("synod-spring-boot-starter-database")));
    }

    @Test
    void thatStarterNeedsJava21() {
        DatabaseStarter.require(21);

        assertThatThrownBy(() -> DatabaseStarter.require(17)).hasMessageContaining("Java 21, but this is Java 17");
    }
}
