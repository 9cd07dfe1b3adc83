package dev.synod.spring.json;

import java.util.Map;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Keeps WebFlux on the application's Jackson 2. Spring Boot drops it as soon as the classes of Jackson 3 are there, and
 * Synod's client brings those. For Spring MVC it looks at the beans, of which the starter adds none.
 */
final class CodecPreference implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        var loader = context.getClassLoader();
        if (ClassUtils.isPresent("com.fasterxml.jackson.databind.ObjectMapper", loader)
                && !ClassUtils.isPresent(
                        "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration", loader)) {
            context.getEnvironment().getPropertySources().addLast(new MapPropertySource(
                    "synod-codecs", Map.of("spring.http.codecs.preferred-json-mapper", "jackson2")));
        }
    }
}
