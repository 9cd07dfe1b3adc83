package dev.synod.spring.json;

import java.lang.reflect.Type;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes and reads the data of events. By default it does so with the application's mapper, of Jackson 2 or 3. Define a
 * bean of this type to use another mapper or library.
 */
public interface ApplicationJson {

    /**
     * The data as one JSON value.
     *
     * @throws IllegalArgumentException if it cannot be written
     */
    String write(Object data);

    /**
     * Converts the data of an event, which consists of maps, lists, texts, numbers and booleans.
     *
     * @throws IllegalArgumentException if it does not fit the type
     */
    @Nullable Object convert(@Nullable Object data, Type type);

    /** As {@link #convert}, but a field that the type lacks does not fit either. */
    @Nullable Object convertStrictly(@Nullable Object data, Type type);

    /** Uses this mapper of Jackson 3. */
    static ApplicationJson of(JsonMapper mapper) {
        return new Jackson3Json(mapper);
    }

    /**
     * The application's bean of this type, or else its mapper. Of two mappers it takes the one that Spring Boot takes
     * for HTTP. Without any, it takes Jackson 3 with its defaults.
     *
     * @throws IllegalStateException if there is none, and Jackson 3 does not run in this application
     */
    static ApplicationJson in(BeanFactory beans) {
        return beans.getBeanProvider(ApplicationJson.class).getIfAvailable(() -> {
            var settings = beans.getBeanProvider(Environment.class).getIfUnique(StandardEnvironment::new);
            boolean prefersSecond = Stream.of("converters", "codecs")
                    .map(kind -> settings.getProperty("spring.http." + kind + ".preferred-json-mapper"))
                    .anyMatch("jackson2"::equalsIgnoreCase);
            return (prefersSecond ? second(beans) : Optional.<ApplicationJson>empty())
                    .or(() -> Optional.ofNullable(beans.getBeanProvider(JsonMapper.class).getIfAvailable())
                            .map(ApplicationJson::of))
                    .or(() -> second(beans))
                    .orElseGet(Jackson3Json::withDefaults);
        });
    }

    private static Optional<ApplicationJson> second(BeanFactory beans) {
        var loader = ApplicationJson.class.getClassLoader();
        return ClassUtils.isPresent("com.fasterxml.jackson.databind.ObjectMapper", loader)
                ? Jackson2Json.in(beans)
                : Optional.empty();
    }
}
