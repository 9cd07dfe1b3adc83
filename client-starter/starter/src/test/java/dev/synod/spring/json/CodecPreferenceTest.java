package dev.synod.spring.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.http.codec.autoconfigure.CodecsAutoConfiguration;
import org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Does an application keep its own mapper for HTTP, although Synod's client brings Jackson 3? */
class CodecPreferenceTest {

    private final ApplicationContextRunner withJackson2 = new ApplicationContextRunner()
            .withBean(ObjectMapper.class)
            .withConfiguration(
                    AutoConfigurations.of(CodecsAutoConfiguration.class, HttpMessageConvertersAutoConfiguration.class));

    @Test
    void oneWithJackson2KeepsIt() {
        var application = withJackson2.withClassLoader(new FilteredClassLoader(JacksonAutoConfiguration.class));

        application.run(context -> assertThat(context).doesNotHaveBean("jackson2CodecCustomizer"));
        application.withInitializer(new CodecPreference()).run(context -> assertThat(context)
                .hasBean("jackson2CodecCustomizer")
                .hasBean("jackson2HttpMessageConvertersCustomizer"));
    }

    @Test
    void oneWithBothKeepsJackson3() {
        withJackson2
                .withConfiguration(AutoConfigurations.of(JacksonAutoConfiguration.class))
                .withInitializer(new CodecPreference())
                .run(context -> assertThat(context)
                        .hasBean("jacksonCodecCustomizer")
                        .doesNotHaveBean("jackson2CodecCustomizer"));
    }
}
