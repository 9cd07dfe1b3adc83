package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The starter's Jackson 3 does not displace the application's JSON library unnoticed. */
class JsonMapperCheckTest {

    /** Boot's module for Gson is not on the class path: it would stop every other application of these tests. */
    private final ApplicationContextRunner withGson = new ApplicationContextRunner()
            .withPropertyValues("synod.client.start=lazy", "synod.client.endpoints=http://localhost:1")
            .withBean("org.springframework.boot.gson.autoconfigure.GsonAutoConfiguration", Object.class)
            .withConfiguration(AutoConfigurations.of(JacksonAutoConfiguration.class, SynodAutoConfiguration.class));

    @Test
    void anApplicationWithAnotherLibraryMustChoose() {
        withGson.run(context -> assertThat(context).getFailure()
                .isInstanceOfSatisfying(InvalidSettingException.class, refused -> assertThat(refused.remedy())
                        .contains("spring.http.converters.preferred-json-mapper")));
    }

    @Test
    void oneThatHasChosenStarts() {
        withGson.withPropertyValues("spring.http.converters.preferred-json-mapper=gson")
                .run(context -> assertThat(context).hasNotFailed());
    }
}
