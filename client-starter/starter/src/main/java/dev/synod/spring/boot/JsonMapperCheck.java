package dev.synod.spring.boot;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;

/**
 * Stops the start if the starter's Jackson 3 may have displaced the application's JSON library. Spring Boot prefers it
 * for HTTP, so a field that a serializer for Jackson 2 or Gson hides would be sent.
 */
record JsonMapperCheck(ApplicationContext context) implements SmartInitializingSingleton {

    private static final String BOOT = "org.springframework.boot.";
    private static final String SETTING = "spring.http.converters.preferred-json-mapper";
    private static final String OF_WEBFLUX = "spring.http.codecs.preferred-json-mapper";

    /** An auto-configuration that is in use is a bean with the name of its class. */
    private static final List<String> OTHERS = List.of(
            BOOT + "jackson2.autoconfigure.Jackson2AutoConfiguration",
            BOOT + "gson.autoconfigure.GsonAutoConfiguration",
            BOOT + "jsonb.autoconfigure.JsonbAutoConfiguration");

    @Override
    public void afterSingletonsInstantiated() {
        if (context.containsBean(BOOT + "jackson.autoconfigure.JacksonAutoConfiguration")
                && OTHERS.stream().anyMatch(context::containsBean)
                && Stream.of(SETTING, OF_WEBFLUX).noneMatch(context.getEnvironment()::containsProperty)) {
            throw new InvalidSettingException(
                    "Synod's starter brings Jackson 3, which Spring Boot would prefer for HTTP to the application's"
                            + " other JSON library, and to its serializers",
                    "Set " + SETTING + " (with WebFlux: " + OF_WEBFLUX + ") to jackson2, gson or jsonb to keep that"
                            + " library, or to jackson for Jackson 3.");
        }
    }
}
